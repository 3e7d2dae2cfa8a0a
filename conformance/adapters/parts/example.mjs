// One small part of each role. Keep the one that you need, and have its methods call your own code.
//
//   assay test parts -- node example.mjs

import { serveParts } from './assay-parts.mjs';

class ReplayBuffer {
  /** @type {{id: string, data: string, at: number}[]} */
  events = [];
  last = 0;
  now = 0;

  /** @param {string} data */
  append(data) {
    const id = `event-${++this.last}`;
    this.events = [...this.events.slice(-15), { id, data, at: this.now }];
    return id;
  }

  /** @param {string} id */
  after(id) {
    const kept = this.events.filter((event) => this.now - event.at < 60_000);
    const index = kept.findIndex((event) => event.id === id);
    return { events: kept.slice(index + 1).map((event) => ({ ...event })), gap: index < 0 };
  }

  /** @param {number} ms */
  advance(ms) {
    this.now += ms;
  }
}

class Queues {
  /** @type {Set<string[]>} */
  queues = new Set();

  subscribe() {
    /** @type {string[]} */
    const queue = [];
    this.queues.add(queue);
    return {
      poll: () => (queue.length > 0 ? { data: queue.shift() } : { ended: !this.queues.has(queue) }),
      close: () => this.queues.delete(queue),
    };
  }

  /** @param {string} data */
  publish(data) {
    for (const queue of this.queues) {
      if (queue.length < 4) queue.push(data);
      else this.queues.delete(queue);
    }
  }
}

class Sequencer {
  /** @type {Map<number, string>} */
  held = new Map();
  expected = 65_530;

  /**
   * @param {number} number
   * @param {string} data
   */
  push(number, data) {
    if (((number - this.expected) & 0xffff) < 8 && !this.held.has(number)) this.held.set(number, data);
    const released = [];
    while (this.held.has(this.expected)) {
      released.push(this.held.get(this.expected));
      this.held.delete(this.expected);
      this.expected = (this.expected + 1) & 0xffff;
    }
    return released;
  }
}

class DedupeTable {
  /** @type {Set<string>} */
  keys = new Set();

  /**
   * @param {string} scope
   * @param {string} id
   * @returns {Promise<boolean>} whether the id is new in its scope
   */
  async claim(scope, id) {
    const key = JSON.stringify([scope, id]);
    if (this.keys.has(key)) return false;
    this.keys.add(key);
    const [oldest] = this.keys;
    if (this.keys.size > 100) this.keys.delete(oldest);
    return true;
  }
}

await serveParts('example parts in JavaScript', {
  'replay-buffer': [() => new ReplayBuffer(), { count: 16, ageMs: 60_000, signalsGaps: true, ownedResults: true }],
  queues: [() => new Queues(), { cap: 4, policy: 'evict' }],
  sequencer: [() => new Sequencer(), { window: 8, first: 65_530, wrapAfter: 65_535, ownedResults: true }],
  'dedupe-table': [() => new DedupeTable(), { capacity: 100, concurrent: true }],
});
