"""Celery on Redis with acks_late. A Celery worker needs a process to itself, so each receiver is a child of the driver.

    pip install "celery[redis]"
    assay test delivery tcp://127.0.0.1:6379 --expect at-least-once --redelivery 10s --parallel 4 --receivers 3 -- python3 celery_tasks.py
"""

import multiprocessing
import time
from collections.abc import Callable
from multiprocessing.connection import Connection
from typing import Any

from celery import Celery, signals

from serve import Side, serve, spawn

# By default a dead worker's task returns after an hour, and workers look for such tasks every 100 s.
LEASE = {"visibility_timeout": 5, "unacked_restore_interval": 1, "unacked_restore_throttle": 1, "unacked_mutex_expire": 2}


def app_of(run: str, host: str, port: int) -> Any:
    app = Celery(run, broker=f"redis://{host}:{port}", set_as_current=False)
    app.conf.update(
        task_acks_late=True,
        task_reject_on_worker_lost=True,
        worker_prefetch_multiplier=1,
        worker_enable_remote_control=False,
        broker_connection_max_retries=None,
        # Unacknowledged tasks of all queues share one key unless they have a prefix.
        broker_transport_options={"global_keyprefix": run, "socket_timeout": 3, **LEASE},
    )
    return app


def sender(side: Side) -> Callable[[str], None]:
    app = app_of(side.run, side.host, side.port)
    with app.producer_or_acquire() as producer:
        producer.channel.client.ping()
    side.on_close = app.close

    def send(text: str) -> None:
        app.send_task("message", [text], ignore_result=True)
        side.emit("acked", text)

    return send


def work(run: str, host: str, port: int, work_ms: int | None, parent: Connection) -> None:
    def report(event: str, text: str = "") -> None:
        parent.send((event, text))
        parent.recv()  # so that no task is acknowledged before Assay can know of it

    def message(text: str) -> None:
        if work_ms is None:
            report("got", text)
            return
        report("started", text)
        time.sleep(work_ms / 1000)
        report("finished", text)

    app = app_of(run, host, port)
    app.task(name="message", ignore_result=True)(message)
    signals.worker_ready.connect(lambda **_: report("ready"), weak=False)
    app.Worker(pool="solo", quiet=True, without_mingle=True, without_gossip=True, without_heartbeat=True, loglevel="CRITICAL").start()


def receiver(side: Side) -> None:
    own, theirs = context.Pipe()
    child = context.Process(target=work, args=(side.run, side.host, side.port, side.work_ms if side.worker else None, theirs))
    child.start()
    theirs.close()

    def stop() -> None:
        child.terminate()  # a warm shutdown
        child.join()

    def pass_on() -> None:
        try:
            while True:
                event, text = own.recv()
                if event != "ready":
                    side.emit(event, text)
                own.send(None)
        except (EOFError, OSError):
            child.join()

    side.on_stop, side.on_close = stop, child.kill
    own.poll(None)
    spawn(pass_on)


context = multiprocessing.get_context("forkserver")
if __name__ == "__main__":
    context.set_forkserver_preload(["celery.apps.worker", "celery.worker.consumer", "celery.app.amqp", "kombu.transport.redis"])
    serve(sender, receiver)
