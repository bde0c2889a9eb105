const { port1, port2 } = new MessageChannel();
const waiting: (() => void)[] = [];
Object.assign(port1, { onmessage: () => waiting.shift()?.() });

/** Between two slices of a run, the engine lets messages in by this function of Node.js. A message has no minimum delay, unlike `setTimeout`. */
function letMessagesIn(work: () => void): void {
  waiting.push(work);
  port2.postMessage(0);
}

Object.assign(globalThis, { setImmediate: letMessagesIn });
