/** Calls that failed from the fault on, and the median and p99 of the others [ms]. */
export type Figures = readonly [failed: number, p50: number, p99: number];

export interface Experiment {
  name: string;
  /** Changes to `RIG`. */
  set: string[];
  /** Measured with BIRD 2.0.12 and Linux' TCP (CUBIC): medians of three runs. */
  real: Figures;
  /** Calls from the fault on in the measurement, and how long they came [s]. */
  calls: number;
  seconds: number;
  /** The goal for the p99 [ms]. The other goal is that 99 % of the calls are answered. */
  p99Max: number;
  /** What the simulation gets wrong: a verdict, or a figure beyond 25 %, 5 calls and 50 ms. */
  misses?: ("answered" | "quick" | "failed" | "p50" | "p99")[];
}

/** A service calls another over two routers. The faults begin after 10 s. */
export const RIG = `version: 1
defaults: neutral
name: rig
run: {from: 2026-11-27 20:00, to: 70s}
client: {retries: 0}
access: {serviceTime: 0.1ms}
carriers:
  mix: {wifi: 100%, 4g: 0%}
  entries: [{id: one, wifi: 100%, cellular: 100%}]
  access: {wifi: {rtt: 0.1ms, loss: 0%}}
  cityRtt: 0.1ms
traffic: {page: {background: [{from: 0s, to: 50s, rate: 40/s}]}}
regions: [{id: west, users: 100%, campuses: [w]}, {id: east, users: 0%, campuses: [e]}]
lines:
  - {id: main, between: [west, east], bandwidth: 1000Mbps, delay: 15ms}
  - {id: backup, between: [west, east], bandwidth: 1000Mbps, delay: 19ms}
routes: [{id: r, between: [west, east], lines: [main, backup], switchTime: 0s, holdDown: 0s, holdDownMax: 0s}]
requests: {page: {does: [call: edge], timeout: 15s}}
services:
  edge: {servers: {west: 1}, threads: 2000, does: [call: app], calls: {app: {timeout: 10s, bytes: {up: 130B, down: 986B}}}}
  app: {servers: {east: 1}, threads: 2000, does: [wait: {constant: 20ms}]}
`;

const CUT = "faults=[{kind: cutLine, line: main, at: 10s}]";
const QUICK = "routes.r.hello.every=250ms";
const timeout = (time: string) => `services.edge.calls.app.timeout=${time}`;
const loss = (share: string) => `faults=[{kind: degradeLine, line: main, loss: ${share}, at: 10s}]`;
const alone = (lasts: string) => [
  "lines=[{id: main, between: [west, east], bandwidth: 1000Mbps, delay: 15ms}]",
  "routes.r.lines=[main]",
  "routes.r.hello.dead=6",
  `faults=[{kind: cutLine, line: main, at: 10s, for: ${lasts}}]`,
];
const thin = (bandwidth: string) => [CUT, QUICK, timeout("2s"), `lines.backup.bandwidth=${bandwidth}`];
const LARGE = "services.edge.calls.app.bytes.down=10582B";
const carrier = (share: string, bytes: string, rate: string) => [
  "carriers.access.wifi.rtt=30ms",
  `traffic.page.background.0.rate=${rate}`,
  `requests.page={does: [call: app], timeout: 10s, bytes: {up: 130B, down: ${bytes}}}`,
  "services.app.servers={west: 1}",
  `faults=[{kind: congestCarrier, region: west, carrier: one, capacity: 100%, loss: ${share}, at: 10s}]`,
];
const LOG = [
  "traffic.save={background: [{from: 0s, to: 50s, rate: 30/s}]}",
  "requests.save={does: [call: writer]}",
  "services.writer={servers: {west: 1}, threads: 200, does: [call: db/put], calls: {db: {pool: 10, whenFull: wait}}}",
  "databases={db: {primary: w, replicas: [{in: e}], logBytes: 26308B, writes: {put: [wait: 1ms]}}}",
];

const SHORT = { seconds: 20, p99Max: 500 };
const LONG = { seconds: 40, p99Max: 500 };
const OF_CARRIER = { seconds: 40, p99Max: 2000 };

export const EXPERIMENTS: Experiment[] = [
  {
    name: "failover of 1 s, timeout of 1 s",
    set: [CUT, QUICK, timeout("1s")],
    real: [34, 60, 98],
    calls: 804,
    ...SHORT,
  },
  { name: "failover of 1 s", set: [CUT, QUICK], real: [0, 60, 1129], calls: 838, ...SHORT },
  {
    name: "failover of 4 s, timeout of 1 s",
    set: [CUT, timeout("1s")],
    real: [150, 60, 101],
    calls: 789,
    ...SHORT,
  },
  { name: "failover of 4 s", set: [CUT], real: [0, 61, 4196], calls: 800, ...SHORT },
  { name: "cut of 3 s, no backup", set: alone("3s"), real: [0, 52, 3167], calls: 815, ...SHORT },
  {
    name: "cut of 20 s, no backup",
    set: alone("20s"),
    real: [541, 53, 7228],
    calls: 1577,
    ...LONG,
  },
  { name: "loss of 1 %", set: [loss("1%")], real: [0, 52, 307], calls: 1590, ...LONG },
  {
    name: "loss of 5 %, timeout of 1 s",
    set: [loss("5%"), timeout("1s")],
    real: [1, 52, 360],
    calls: 1593,
    ...LONG,
  },
  { name: "loss of 20 %", set: [loss("20%")], real: [1, 53, 2272], calls: 1614, ...LONG, misses: ["p99"] },
  {
    name: "a carrier loses 2 %, answers of 100 kB",
    set: carrier("2%", "104740B", "20/s"),
    real: [0, 299, 723],
    calls: 816,
    ...OF_CARRIER,
  },
  {
    name: "a carrier loses 10 %, answers of 500 kB",
    set: carrier("10%", "522956B", "4/s"),
    real: [7, 5496, 9169],
    calls: 159,
    ...OF_CARRIER,
    misses: ["answered", "failed"],
  },
  {
    name: "backup at 120 %",
    set: [...thin("2.82Mbps"), LARGE],
    real: [727, 1032, 1979],
    calls: 1648,
    ...LONG,
    misses: ["failed", "p50"],
  },
  {
    name: "backup at 200 %",
    set: [...thin("1.69Mbps"), LARGE],
    real: [1180, 1081, 1962],
    calls: 1564,
    ...LONG,
    misses: ["failed", "p50"],
  },
  {
    name: "a log fills the backup",
    set: [...thin("4Mbps"), ...LOG],
    real: [0, 101, 1215],
    calls: 1573,
    ...LONG,
  },
  {
    name: "down for 2 s, up for 6 s",
    set: ["faults=[{kind: flapLine, line: main, down: 2s, up: 6s, at: 10s}]"],
    real: [0, 52, 2212],
    calls: 1638,
    ...LONG,
  },
];
