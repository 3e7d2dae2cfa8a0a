// The control connection of the testees in JavaScript, see spec/testee.md. It is written by hand and steers only: what a
// library gets wrong would break it too. What is judged is the subject, which each testee opens with its library.
'use strict';
const crypto = require('crypto');
const net = require('net');

exports.address = { host: process.env.ASSAY_HOST, port: Number(process.env.ASSAY_PORT) };

// What a callback throws when it is ordered to.
class ApplicationError extends Error {}

/**
 * Makes a socket treat the application's exceptions as a browser's WebSocket does, which logs them and delivers the next message.
 * In Node they would end the process, and hide what becomes of a library that is written for browsers.
 * @template {{onmessage: ((event: unknown) => void) | null}} Socket
 * @param {Socket} socket one whose onmessage the library has set
 */
exports.catchAsBrowsersDo = socket => {
  const handler = socket.onmessage;
  socket.onmessage = event => {
    try {
      handler?.call(socket, event);
    } catch (error) {
      if (!(error instanceof ApplicationError)) throw error;
    }
  };
};

/**
 * Holds up the only thread.
 * @param {number} ms
 */
const block = ms => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms);

// What a library tells is kept until it is asked for.
exports.Events = class {
  constructor() { this.queue = []; this.taker = undefined; }
  put(event) {
    this.queue.push(event);
    this.taker?.();
    if (this.reaction?.on === event.event) {
      const { action } = this.reaction;
      this.reaction = undefined;
      action();
    }
    if (event.event === 'message') this.follow?.(event.message);
  }

  /**
   * Carries out the order habit: the callback that puts a message does more, every time.
   * @param {{each: {do: string, wait: number}[]}} order
   * @param {(order: object) => Promise<unknown>} carryOut
   */
  keepHabit({ each }, carryOut) {
    this.follow = message => {
      for (const order of each) {
        if (order.do === 'block') block(order.wait);
        else carryOut({ ...order, message }).catch(error => this.put({ event: 'refused', reason: String(error) }));
      }
    };
  }

  /**
   * Carries out the order react: the callback that puts the next event of a kind does something more.
   * @param {{on: string, then: {do: string, wait: number}}} order
   * @param {(order: object) => Promise<unknown>} carryOut
   */
  react({ on, then }, carryOut) {
    const done = (reason = '') => this.put({ event: 'reacted', reason });
    const action = () => {
      if (then.do === 'throw') {
        done();
        throw new ApplicationError('thrown by the application');
      } else if (then.do === 'block') {
        block(then.wait);
        done();
      } else {
        carryOut(then).then(() => done(), error => done(String(error)));
      }
    };
    this.reaction = { on, action };
  }

  async next(wait) {
    if (!this.queue.length) await exports.within(wait, new Promise(resolve => { this.taker = resolve; })).catch(() => {});
    return this.queue.shift() ?? { event: 'none' };
  }
};

exports.within = (wait, promise) => {
  let timer;
  const late = new Promise((_, reject) => { timer = setTimeout(() => reject(new Error('nothing within the wait')), wait); });
  return Promise.race([promise, late]).finally(() => clearTimeout(timer));
};

exports.content = (headers, body) => {
  const octets = Buffer.from(body), text = Object.fromEntries(Object.entries(headers).map(([name, value]) => [name, String(value)]));
  if (octets.length <= 65536) return { headers: text, body: octets.toString('base64') };
  return { headers: text, size: octets.length, sha256: crypto.createHash('sha256').update(octets).digest('hex') };
};

exports.given = order => {
  const once = Buffer.from(order.body ?? '', 'base64');
  return order.size ? Buffer.alloc(order.size, once) : once;
};

// Opens the control connection and carries orders out until it ends, which ends the process.
exports.serve = carryOut => {
  const socket = net.connect(exports.address), frame = (...lines) => socket.write(lines.join('\n') + '\0');
  let kept = '';
  socket.setEncoding('latin1');
  socket.on('error', () => process.exit(0)).on('close', () => process.exit(0));
  frame('CONNECT', 'accept-version:1.2', 'host:assay', 'login:assay', 'passcode:assay', 'heart-beat:0,0', '', '');
  socket.on('data', async more => {
    // Orders are ASCII on one line, so that the first NUL ends a frame whatever it says of its length.
    const [...frames] = (kept += more).split('\0');
    kept = frames.pop();
    for (const [command, ...rest] of frames.map(f => f.trimStart().split('\n'))) {
      if (command === 'CONNECTED') frame('SUBSCRIBE', 'id:orders', 'destination:/assay/orders', 'ack:auto', '', '');
      if (command !== 'MESSAGE') continue;
      const order = JSON.parse(rest.pop());
      const report = await Promise.resolve(order).then(carryOut).catch(error => ({ error: String(error) }));
      const ascii = JSON.stringify({ ...report, n: order.n }).replace(/[\x7f-\uffff]/g, c => '\\u' + c.charCodeAt(0).toString(16).padStart(4, '0'));
      frame('SEND', 'destination:/assay/reports', '', ascii);
    }
  });
};

/**
 * Finds the node_modules folder that holds a package: one above this file, the working folder's, or the lab's.
 * The lab's own copy of this file takes the lab's package, whatever else is installed.
 * @param {string} name
 * @returns {string} the folder, with a trailing separator
 */
exports.modulesWith = (name) => {
  const path = require('path');
  const lab = path.resolve(process.env.ASSAY_LAB_DIR || path.join(require('os').homedir(), '.cache/assay/lab'));
  const own = path.dirname(__dirname) === lab ? [] : [...module.paths, path.resolve('node_modules')];
  const found = [...own, path.join(lab, 'npm/node_modules')].find((dir) => require('fs').existsSync(path.join(dir, name)));
  if (!found) throw new Error(`${name} is not installed: run npm install ${name}`);
  return found + path.sep;
};
