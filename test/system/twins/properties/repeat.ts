import type { Twins } from "../compare.ts";
import { EVENT_START, type Event, isFault, RECOVERED_BY, timed } from "../events.ts";
import { examplesOf, FAULT_KINDS } from "../examples.ts";
import { type Property, titleOf } from "../property.ts";
import { SYSTEMS, type System } from "../systems.ts";

/** The first fault is as long before the second as a system gets to recover. */
const delay = RECOVERED_BY - EVENT_START;

const PRIMARY_IN_EU_B = ["databases.db.primary=eu-b", "databases.db.replicas.0.in=eu-a"];
const PRIMARY_IN_US = [
  "databases.db.primary=us-a",
  "databases.db.replicas=[{in: eu-b, sync: true}, {in: eu-a}]",
];
const NOTHING_MOVES = [
  "queues.jobs.in=[b, c]",
  "services.front.scaling.replaceAfter=10min",
  "sets.elsewhere=10min",
];

export const repeat: Property = {
  name: "repeat",
  rule: "a second fault after full recovery acts like a first",
  kinds: FAULT_KINDS,
  kindsInCi: ["crashReplica", "loseServers", "setDatabaseDown", "stopConsumers"],
  sampleSize: 3,
  // Counts and RTOs cover the whole run, with the first fault.
  metrics: /^(event|end)-|^run-(availability|meanLatency|queueAge|lag|masked)-/,
  pairs: () =>
    SYSTEMS.flatMap((system) =>
      examplesOf(system.targets)
        .filter(isFault)
        .map((fault) => ({
          title: titleOf(system, fault),
          isAlwaysRun: system.name === "gala" && (fault.kind === "loseIdc" || fault.kind === "loseRegion"),
          twins: twinsOf(system, fault),
        })),
    ),
  exceptions: [
    {
      why: "Few packets are sent while the bank is silent, so single slow grabs dominate the mean.",
      pairs: /partner=bank silent/,
      metrics: /^event-meanLatency-grab/,
    },
    {
      why: "Whether a lossy line loses enough hellos for a switch is chance, which six seeds do not even out.",
      pairs: /degradeLine/,
      metrics: /^event-onBackupLine/,
    },
  ],
};

/** Primaries, queues and replaced pods do not fail back. So the twins are arranged for the measured fault to find the same system in both. */
function twinsOf(system: System, fault: Event): Twins {
  const title = titleOf(system, fault);
  const earlier = timed(fault, EVENT_START - delay);
  const once = { system, delay, events: [timed(fault)] };
  const twice = { system, delay, events: [earlier, timed(fault)] };
  if (/^shop: loseRegion/.test(title)) return [{ ...once, set: PRIMARY_IN_US }, twice];
  if (/^shop: .* idc=eu-a/.test(title)) return [{ ...once, set: PRIMARY_IN_EU_B }, twice];
  if (/^shop: .* service=db servers=1/.test(title))
    return [
      { ...once, set: PRIMARY_IN_EU_B, events: [timed({ ...fault, servers: undefined, replica: 1 })] },
      twice,
    ];
  if (/^pods: loseBroker/.test(title))
    return [once, { ...twice, events: [earlier, timed({ ...fault, broker: 1 })] }];
  const set = /^pods: (loseIdc|isolateCampus)/.test(title) ? NOTHING_MOVES : [];
  return [
    { ...once, set },
    { ...twice, set },
  ];
}
