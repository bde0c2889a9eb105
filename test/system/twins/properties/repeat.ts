import { EVENT_START, isFault, RECOVERED_BY, timed } from "../events.ts";
import { examplesOf, FAULT_KINDS } from "../examples.ts";
import { type Property, titleOf } from "../property.ts";
import { SYSTEMS } from "../systems.ts";

/** The first fault is as long before the second as a system gets to recover. */
const delay = RECOVERED_BY - EVENT_START;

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
          // The exceptions leave little to compare when other systems lose a place.
          isAlwaysRun: system.name === "gala" && (fault.kind === "loseIdc" || fault.kind === "loseRegion"),
          twins: [
            { system, delay, events: [timed(fault)] },
            { system, delay, events: [timed(fault, EVENT_START - delay), timed(fault)] },
          ],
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
    {
      why: "A database does not fail back, so the second fault hits a replica.",
      pairs: /^shop: (loseRegion|.* idc=eu-a|.* service=db servers=1)/,
      metrics: /^(run|event)-|latency/i,
    },
    {
      why: "A queue stays with the broker that took it over.",
      pairs: /^pods: loseBroker/,
      metrics: /^(run|event)-.*-(cart|jobs|undegraded)/,
    },
    {
      why: "Replaced pods, the queue and the set's primary stay in the data centres that took them over.",
      pairs: /^pods: (loseIdc|isolateCampus)/,
      metrics: /^(run|event)-/,
    },
  ],
};
