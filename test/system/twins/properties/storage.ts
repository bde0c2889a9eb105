import { EVENT_START, type Event, type TimedEvent, timed } from "../events.ts";
import { type Pair, type Property, titleOf } from "../property.ts";
import { NEUTRAL, type System, steady } from "../systems.ts";

/** The spare line carries a quarter of the writes. The log of a set does not wait for TCP's retransmissions, so neither twin has them. */
const PLACES = `${NEUTRAL}
regions: [{id: eu, users: 100%, campuses: [a, b]}, {id: us, users: 0%, campuses: [c]}]
lines:
  - {id: main, between: [eu, us], bandwidth: 1Gbps, delay: 200ms}
  - {id: spare, between: [eu, us], bandwidth: 40kbps, delay: 200ms}
access: {elsewhere: 15s}
network: {resend: none}
bytes: {service: 1kB}
traffic: {buy: ${steady(20)}}`;

/** Lag is measured at the distant replica, because only a set counts the lag of a replica that is down. */
const WITH_SET: System = {
  name: "set",
  yaml: `${PLACES}
requests: {buy: {does: [write: 1]}}
sets:
  count: 2
  elsewhere: 15s
  storage:
    write: 1
    placement: [0, 1, 0]
    regions: [0, 0, 1]
    asyncLag: 0ms
    recovery: 0s
    failover: {detection: 15s, election: 0s, decidedBy: outside}`,
  steps: ["buy"],
  targets: {},
  storage: { of: "set-00", except: ["set-00/0", "set-00/1"] },
};

const WITH_DATABASE: System = {
  name: "database",
  yaml: `${PLACES}
requests: {buy: {does: [call: db/put]}}
databases:
  db:
    primary: a
    replicas: [{in: b}, {in: c}]
    failover: 15s
    logBytes: 1kB
    start: {takes: 0s}
    writes: {put: [wait: 2ms]}`,
  steps: ["buy"],
  targets: {},
  storage: { of: "db", except: ["db/a", "db/b"] },
};

const THIN_LINE: Event = { kind: "cutLine", line: "main" };
const PARTITION: Event = { kind: "partitionRegions", between: ["eu", "us"] };
const LOST_REGION: Event = { kind: "loseRegion", region: "eu" };

const FAULTS: readonly Event[] = [
  THIN_LINE,
  PARTITION,
  { kind: "degradeLine", line: "main", bandwidth: "0.004%" },
  { kind: "degradeLine", line: "main", extraDelay: "150ms" },
  { kind: "flapLine", line: "main", down: "3s", up: "3s" },
  { kind: "cutOffCampus", idc: "a" },
  { kind: "cutCampuses", between: ["a", "b"] },
  { kind: "loseIdc", idc: "a" },
  { kind: "loseIdc", idc: "b" },
  { kind: "isolateCampus", idc: "a" },
  { kind: "isolateCampus", idc: "c" },
  ...[0, 1, 2].map((replica): Event => ({ kind: "crashReplica", set: "set-00", replica })),
];

/** A fault of the set's replicas in the words of a database. Faults of places and lines are the same for both. */
function ofDatabase(event: Event): Event {
  const { kind, replica } = event;
  if (kind !== "crashReplica") return event;
  return { kind: "loseServers", service: "db", ...(replica === 0 ? { servers: 1 } : { replica }) };
}

const pairOf = (...events: TimedEvent[]): Pair => ({
  title: `${titleOf(WITH_SET, ...events.map(({ event }) => event))}, ${events[0]?.duration ?? "unlimited"} s`,
  twins: [
    { system: WITH_SET, events },
    { system: WITH_DATABASE, events: events.map((one) => ({ ...one, event: ofDatabase(one.event) })) },
  ],
  isAlwaysRun: events.length > 1 || events.some(({ event }) => event.replica === 0),
});

export const storage: Property = {
  name: "storage",
  rule: "a set's database and an entry of `databases` agree in lag, lost writes and outage",
  kinds: [
    "cutLine",
    "degradeLine",
    "partitionRegions",
    "loseIdc",
    "isolateCampus",
    "loseRegion",
    "crashReplica",
  ],
  sampleSize: 0,
  metrics: /-storage$/,
  exceptions: [
    {
      why: "A set moves only if its data centre is down or isolated. A database also fails over if its load balancers cannot reach it.",
      pairs: /cutOffCampus idc=a, 24 s/,
      metrics: /rto/,
    },
    {
      why: "A set's replica lags while it is down, and a database's replica does not.",
      pairs: /crashReplica set=set-00 replica=2/,
      metrics: /lag/,
    },
  ],
  pairs: () => [
    ...FAULTS.flatMap((event) => [pairOf(timed(event)), pairOf(timed(event, EVENT_START, 8))]),
    pairOf(timed(LOST_REGION, EVENT_START, 8)),
    ...[THIN_LINE, PARTITION].map((event) =>
      pairOf({ event, at: EVENT_START }, { event: LOST_REGION, at: 60 }),
    ),
  ],
};
