#!/usr/bin/env node
// Testee for stompit 1: carries out the orders of Assay with the library, see spec/testee.md.
// It reads each body as a string, as the library's README does. With --binary it reads the bytes.
'use strict';
const modules = require('../control.js').modulesWith('stompit');
const { address, Events, content, given, serve, within } = require('../control.js');
const stompit = require(modules + 'stompit');

const can = ('receipt nack transaction transaction-ack beats headers disconnect-receipt ack-mode error-event closed-event ' +
  'choose-version choose-id react react-receipt throw unread habit forward 1.0 1.1 1.2').split(' ');
const binary = process.argv.includes('--binary');
if (binary) can.push('binary');

let subject, events, messages, subscriptions, transactions, unread;
const bodies = new WeakMap(); // by message, which is a stream that can be read only once

// A message is a stream, and the next frame is read only after its end.
function read(message, done) {
  if (!binary) return message.readString('utf-8', (error, text) => error || done(Buffer.from(text))); // the client tells of an error as well
  const chunks = [];
  message.on('data', chunk => chunks.push(chunk));
  message.on('end', () => done(Buffer.concat(chunks)));
}

function onMessage(mine, error, message) {
  if (error) return; // the client tells of it as well
  const take = () => read(message, body => {
    bodies.set(message, body);
    mine.put({ event: 'message', message: messages.push(message), ...content(message.headers, body) });
  });
  if (unread?.asked === false) unread.takes.push(take);
  else take();
  if (unread) unread.asked = false;
}

function connect(order) {
  const mine = events = new Events();
  messages = []; subscriptions = {}; transactions = {}; unread = undefined;
  const connectHeaders = { host: 'assay', login: order.login, passcode: order.passcode };
  if (order.version !== 'default') connectHeaders['accept-version'] = order.version;
  if (order.beats) connectHeaders['heart-beat'] = order.beats.join();
  return within(order.wait, new Promise((resolve, reject) => {
    const over = reason => mine.put({ event: 'closed', reason: String(reason) });
    subject = stompit.connect({ ...address, connectHeaders }, (error, client) => {
      error ? reject(error) : resolve({ version: client.headers.version });
    });
    subject.on('error', error => {
      // Of an ERROR frame the library shows the message and, of a short text, the body.
      if (!error.isApplicationError?.()) return over(error);
      mine.put({ event: 'error', ...content({ message: error.message }, error.longMessage ?? '') });
    });
    subject.on('end', () => over('end'));
    // What the library throws outside of any call of ours ends nothing but the subject.
    process.removeAllListeners('uncaughtException').on('uncaughtException', error => {
      mine.put({ event: 'closed', reason: 'uncaught exception: ' + error, panics: true });
      reject(error);
    });
  }));
}

function send(order) {
  const body = given(order), mine = events;
  // The library's examples give text its type, and bodies that are not text their length.
  const more = order.text ? { 'content-type': 'text/plain' } : { 'content-length': body.length };
  const headers = { destination: order.destination, ...more, ...order.headers };
  const options = order.receipt ? { onReceipt: () => mine.put({ event: 'receipt', id: String(frame.headers.receipt) }) } : undefined;
  const frame = (order.transaction ? transactions[order.transaction] : subject).send(headers, options);
  return within(order.wait, new Promise((resolve, reject) => {
    frame.on('error', reject);
    frame.end(order.text ? body.toString() : body, error => error ? reject(error) : resolve());
  }));
}

async function carryOut(order) {
  const tx = order.transaction, inTx = tx ? { transaction: transactions[tx]?.id } : {};
  switch (order.do) {
    case 'hello': {
      const { version } = require(modules + 'stompit/package.json');
      return { library: 'stompit', version, language: 'JavaScript', can, settings: binary ? 'bodies read as streams' : '' };
    }
    case 'connect': return connect(order);
    case 'react': return events.react(order, carryOut);
    case 'habit': return events.keepHabit(order, carryOut);
    case 'send': return send(order);
    case 'forward': {
      const message = messages[order.message - 1], headers = { ...message.headers, destination: order.destination };
      return send({ body: bodies.get(message).toString('base64'), ...order, headers });
    }
    case 'subscribe':
      if (order.receipt) return { unsupported: 'a RECEIPT that the library did not ask for itself ends the connection' };
      unread = order.unread ? { asked: false, takes: [] } : undefined;
      subscriptions[order.id] = subject.subscribe({ id: order.id, destination: order.destination, ack: order.ack ?? 'auto' }, onMessage.bind(null, events));
      return { id: String(subscriptions[order.id].getId()) };
    case 'unsubscribe': return subscriptions[order.id].unsubscribe();
    case 'receive':
      if (unread?.takes.length) unread.takes.shift()();
      else if (unread) unread.asked = true;
      return events.next(order.wait);
    case 'ack': return subject.ack(messages[order.message - 1], inTx);
    case 'nack': return subject.nack(messages[order.message - 1], inTx);
    case 'begin': transactions[tx] = subject.begin({ transaction: tx }); break;
    case 'commit': return transactions[tx].commit();
    case 'abort': return transactions[tx].abort();
    case 'disconnect':
      return within(order.wait, new Promise((resolve, reject) => subject.disconnect(error => error ? reject(error) : resolve())));
    default: return { unsupported: 'the testee does not know ' + order.do };
  }
}

serve(carryOut);
