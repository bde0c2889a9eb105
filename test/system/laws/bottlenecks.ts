const HEAD = `
version: 1
name: a bottleneck
defaults: neutral
run: {from: 2026-01-01 09:00, to: 3min, scale: 1/1}
access: {servers: 10}
sets: {count: 2, logic: {overload: {kind: none}}}
carriers: {entries: [{id: internet, wifi: 100%, cellular: 100%}]}
budgets:
  - {id: answered, figure: availability, min: 99%}
  - {id: fast, figure: latency, step: order, max: 3s}
`;
const ONE_REGION = "regions: [{id: main, users: 100%, campuses: [main-1]}]";
const orders = (perS: number, does: string, more = "") => `${HEAD}
traffic: {order: {background: [{from: 0s, to: 3min, rate: ${perS}/s}]}}
requests: {order: {does: [${does}]${more}}}
`;

/** Small systems, each with another part that is full first; it is busy for some 60 % of the time. */
export const BOTTLENECKS: [part: string, text: string, set?: string[]][] = [
  [
    "access cluster",
    `${orders(215, "read: 1")}${ONE_REGION}`,
    ["access={servers: 1, workers: 4, serviceTime: {exponential: 10ms}, overload: {kind: none}}"],
  ],
  ["logic servers", `${orders(120, "logic: {exponential: 20ms}")}${ONE_REGION}`, ["sets.logic.servers=2"]],
  ["commits", `${orders(120, "write: 1")}${ONE_REGION}`, ["sets.storage.commits=100/s"]],
  [
    "reads of the database",
    `${orders(120, "read: 1")}${ONE_REGION}
faults: [{kind: loseCache, sets: all, at: 1min, for: 1min}]`,
    ["sets.storage.reads=100/s"],
  ],
  [
    "item counter",
    `${orders(60, "write: counter")}${ONE_REGION}
items: {counter: {count: 1, turn: {exponential: 10ms}}}`,
  ],
  [
    "provider",
    `${orders(60, "call: provider")}${ONE_REGION}
partners: {provider: {serviceTime: {exponential: 200ms}, connections: 20}}`,
  ],
  [
    "calls a second",
    `${orders(60, "call: provider")}${ONE_REGION}
partners: {provider: {serviceTime: 50ms, limit: 100/s}}`,
  ],
  [
    "queue mails",
    `${orders(60, "write: 1, publish: mails".replace(", ", "}, {").replace(/^/, "{").concat("}"))}${ONE_REGION}
queues: {mails: {consumers: 5, serviceTime: {exponential: 100ms}, allowedLag: 5s}}`,
    ["budgets=[{id: soon, figure: lateRecords, of: mails, max: 1%}]"],
  ],
  [
    "line cable",
    `${orders(600, "read: goods")}
regions: [{id: here, users: 50%, campuses: [here-1]}, {id: there, users: 50%, campuses: [there-1]}]
lines: [{id: cable, between: [here, there], bandwidth: 2.2Mbps, delay: 20ms}]
items: {goods: {count: 1000}}`,
  ],
  [
    "downlink",
    `${orders(60, "read: 1", ", bytes: {up: 1kB, down: 100kB}")}${ONE_REGION}`,
    ["carriers.downlink.bandwidth=80Mbps"],
  ],
  [
    "bank",
    `
version: 1
name: a bank
run: {from: 2015-02-18 22:00, to: 2min, scale: 1/200}
traffic: {shake: {}, send: {background: [{from: 0s, to: 2min, rate: 6k/s}]}}
bank: {payments: 10k/s}
budgets: [{id: answered, figure: availability, steps: [send], min: 99%}]`,
  ],
];
