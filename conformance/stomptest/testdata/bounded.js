// A STOMP 1.2 client with limits, and its testee. It shares no code with Assay's own client.
// Arguments: its limits as JSON, by the keys of a profile, and the name of a fault to plant.
/* global require, process, Buffer, setTimeout, clearTimeout */
'use strict';
const net = require('net');
const { address, Events, content, given, serve, within } = require('../../testees/control.js');

const limits = JSON.parse(process.argv[2]), fault = process.argv[3];
const over = (name, size) => size > (limits[name] ?? Infinity);
const ESCAPES = { '\\r': '\r', '\\n': '\n', '\\c': ':', '\\\\': '\\' };
const escape = text => text.replace(/[\r\n:\\]/g, c => Object.keys(ESCAPES).find(key => ESCAPES[key] === c));
const unescape = text => text.replace(/\\./g, pair => ESCAPES[pair]);

// Takes the first frame of a buffer, if it is whole. `broken` names the limit that it is over.
function parse(buffer) {
  if (fault === 'checks-whole-frames' && !buffer.includes(0)) return undefined;
  const frame = { headers: [] };
  let at = 0;
  const check = (name, size) => {
    if (over(name, size)) frame.broken ??= name;
  };
  const unfinished = () => {
    check('frame', buffer.length);
    return frame.broken && fault !== 'skips' ? frame : undefined;
  };
  for (;;) {
    const end = buffer.indexOf('\n', at), raw = buffer.subarray(at, end < 0 ? buffer.length : end);
    const line = raw.toString().replace(/\r$/, '');
    check('line', { 'counts-characters': line.length, 'ignores-cr': Buffer.byteLength(line) }[fault] ?? raw.length);
    if (end < 0) return unfinished();
    at = end + 1;
    if (line === '' && frame.command) break;
    if (line === '') return { size: at };
    if (frame.command) frame.headers.push(line.split(/:(.*)/s, 2).map(unescape));
    frame.command ??= line;
    check('headers', frame.headers.length);
  }
  const declared = frame.headers.find(([name]) => name === 'content-length');
  const end = declared ? at + Number(declared[1]) : buffer.indexOf(0, at);
  if (declared && fault === 'reserves') parse.kept = Buffer.allocUnsafe(end - at);
  if (declared && fault === 'waits-for-declared' && end >= buffer.length) return undefined;
  if (declared || fault !== 'needs-length') check('body', (end < 0 ? buffer.length : end) - at);
  if (end < 0 || end >= buffer.length) return unfinished();
  check('frame', end + 1);
  return { ...frame, body: buffer.subarray(at, end), size: end + 1 };
}

class Client {
  constructor(events) {
    this.events = events;
    this.buffer = Buffer.alloc(0);
    this.slots = { subscriptions: new Set(), transactions: new Set(), receipts: new Set(), unacknowledged: new Set() };
    this.queue = [];
    this.waiters = [];
    this.socket = net.connect({ ...address, noDelay: true });
    this.socket.on('data', chunk => this.feed(chunk)).on('error', () => {}).on('close', () => this.fail('closed'));
  }

  fail(reason) {
    if (this.failure) return;
    this.failure = reason;
    this.socket.destroy();
    this.queue = [];
    if (fault !== 'forgets-waiters') this.waiters.splice(0).forEach(waiter => waiter.reject(new Error(reason)));
    if (fault !== 'tells-nobody') this.events.put({ event: 'closed', reason });
  }

  feed(chunk) {
    this.buffer = Buffer.concat([this.buffer, chunk]);
    for (let frame; (!this.failure || fault === 'reads-on') && (frame = parse(this.buffer));) {
      this.buffer = this.buffer.subarray(frame.size ?? this.buffer.length);
      if (frame.broken && fault === 'throws') throw new RangeError(frame.broken);
      if (frame.broken && fault === 'truncates' && frame.body) this.dispatch({ ...frame, body: frame.body.subarray(0, limits.body) });
      else if (frame.broken && fault !== 'skips') this.fail('over the limit ' + frame.broken);
      else if (!frame.broken && frame.command) this.dispatch(frame);
    }
  }

  dispatch(frame) {
    const headers = Object.fromEntries(frame.headers.toReversed());
    if (frame.command === 'CONNECTED') return this.connected();
    if (frame.command === 'RECEIPT') {
      if (fault !== 'leaks-slots') this.slots.receipts.delete(headers['receipt-id']);
      return this.events.put({ event: 'receipt', id: headers['receipt-id'] });
    }
    if (frame.command === 'ERROR') return this.fail('ERROR');
    if (headers.ack && over('unacknowledged', this.slots.unacknowledged.add(headers.ack).size)) return this.fail('too many deliveries');
    const message = { headers, body: frame.body }, waiter = this.waiters.findIndex(w => w.forMessage);
    if (this.failure) return this.events.put({ event: 'message', message: 1, ...content(headers, frame.body) });
    if (waiter >= 0) return this.waiters.splice(waiter, 1)[0].resolve(message);
    this.queue.push({ ...message, cost: JSON.stringify({ headers, body: [...frame.body] }).length });
    if (over('queue', this.queue.length) || (limits['queue-bytes'] && over('queue-bytes', this.queue.reduce((sum, m) => sum + m.cost, 0)))) this.fail('the queue is full');
  }

  // Throws if there is no room for a waiter. The promise gives nothing after the timeout.
  waitFor(forMessage, timeout) {
    if (forMessage && this.queue.length) return Promise.resolve(this.queue.shift());
    if (this.failure) return Promise.reject(new Error(this.failure));
    if (over('waiters', this.waiters.length + 1)) throw new Error('too many waiters');
    const waiter = { forMessage };
    waiter.promise = new Promise((resolve, reject) => Object.assign(waiter, { resolve, reject }));
    const timer = setTimeout(() => {
      this.waiters = this.waiters.filter(other => other !== waiter);
      waiter.resolve();
    }, timeout);
    this.waiters.push(waiter);
    return waiter.promise.finally(() => clearTimeout(timer));
  }

  // `takes` is the kind and the id of the slot that the frame needs.
  send(command, headers, body = Buffer.alloc(0), takes = undefined) {
    if (this.failure) throw new Error(this.failure);
    const all = Object.entries(body.length ? { ...headers, 'content-length': String(body.length) } : headers).filter(([, value]) => value !== undefined);
    const head = [command, ...all.map(pair => pair.map(escape).join(':')), '', ''].join('\n');
    const slots = this.slots[takes?.[0]];
    if (fault === 'takes-slot-first') slots?.add(takes[1]);
    const refusal = over('send-body', body.length) || over('send-headers', all.length) ||
      all.some(pair => over('send-line', Buffer.byteLength(pair.join(':')))) || (slots && over(takes[0], new Set(slots).add(takes[1]).size));
    if (refusal && fault === 'writes-head') this.socket.write(head);
    if (refusal && fault === 'closes-at-refusal') this.fail('refused');
    if (refusal && fault === 'drops-calls') return;
    if (refusal) throw new Error('over a limit');
    slots?.add(takes[1]);
    const bytes = Buffer.concat([Buffer.from(head), body, Buffer.of(0)]);
    if (over('write-buffer', this.socket.writableLength + bytes.length)) {
      this.fail('the write buffer is full');
      throw new Error(this.failure);
    }
    this.socket.write(bytes);
  }

  free(command, headers, kind, id) {
    this.send(command, headers);
    if (fault !== 'leaks-slots') this.slots[kind].delete(id);
  }
}

const can = 'receipt transaction binary headers ack-mode closed-event choose-id unread wait 1.2'.split(' ');
let client, events, messages;

// Every subscription is unread: the library is asked for a message only here.
async function receive(wait) {
  const mine = events, library = client;
  if (!mine.queue.length && !library.failure && !library.waiters.some(waiter => waiter.forMessage)) {
    const tell = m => m && mine.put({ event: 'message', message: messages.push(m), ...content(m.headers, m.body) });
    library.waitFor(true, wait).then(tell, () => {});
  }
  return mine.next(wait);
}

serve(async order => {
  const { id, transaction, destination } = order;
  switch (order.do) {
    case 'hello': return { library: 'bounded', version: '1', language: 'JavaScript', can };
    case 'connect':
      client?.socket.destroy();
      messages = [];
      client = new Client(events = new Events());
      client.socket.write(`CONNECT\naccept-version:1.2\nhost:assay\n${order.login ? `login:${order.login}\npasscode:${order.passcode}\n` : ''}\n\0`);
      return within(order.wait, new Promise(resolve => { client.connected = resolve; }));
    case 'receive': return receive(order.wait);
    case 'wait': {
      const mine = events, tell = reason => mine.put({ event: 'waited', reason: String(reason) });
      client.waitFor(false, order.timeout).then(tell, tell);
      return {};
    }
    case 'send': {
      const receipt = order.receipt ? `r${order.n}` : undefined;
      return client.send('SEND', { destination, transaction, receipt, ...order.headers }, given(order), receipt && ['receipts', receipt]);
    }
    case 'subscribe': return client.send('SUBSCRIBE', { id, destination, ack: order.ack }, undefined, ['subscriptions', id]);
    case 'unsubscribe': return client.free('UNSUBSCRIBE', { id }, 'subscriptions', id);
    case 'begin': return client.send('BEGIN', { transaction }, undefined, ['transactions', transaction]);
    case 'commit': case 'abort': return client.free(order.do.toUpperCase(), { transaction }, 'transactions', transaction);
    case 'ack': {
      const { ack } = messages[order.message - 1].headers;
      return client.free('ACK', { id: ack }, 'unacknowledged', ack);
    }
    default: return { unsupported: 'no order ' + order.do };
  }
});
