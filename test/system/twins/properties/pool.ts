/** Compares a queue in a scaled run, whose messages come from a flow, with the same queue at 1/1. */
import { coarsestScale } from "../../../../src/scenario/reasoning/scale/scale-notes.ts";
import { type Event, isFault, timed } from "../events.ts";
import { examplesOf } from "../examples.ts";
import { type Pair, type Property, titleOf } from "../property.ts";
import { NEUTRAL, type System, steady } from "../systems.ts";
import { scenarioOf } from "../twin.ts";

const CONSUMERS = 12;
/** At coarser scales, chance moves the counts of messages by more than their tolerance. */
const COMPARED_MAX = 20;

/** Each system has one choice from each row. */
const CHOICES = [
  ["", `partitions: ${CONSUMERS}`],
  ["serviceTime: {exponential: 20ms}", "calls: mailer"],
];

const SYSTEMS = CHOICES.reduce<string[][]>(
  (combinations, row) => combinations.flatMap((keys) => row.map((key) => [...keys, key])),
  [[]],
).map((keys) => systemWith(keys.filter((key) => key !== "").join(", ")));

function systemWith(keys: string): System {
  const hasCalls = keys.includes("calls");
  return {
    name: `{${keys}}`,
    yaml: `${NEUTRAL}
traffic: {order: ${steady(80)}}
requests: {order: {does: [publish: jobs]}}
${hasCalls ? "partners: {mailer: {serviceTime: {exponential: 20ms}, timeout: 2s}}" : ""}
queues: {jobs: {consumers: ${CONSUMERS}, allowedLag: 10s, ${keys}}}`,
    steps: ["order"],
    targets: { queues: [{ queue: "jobs", consumers: CONSUMERS }], partners: hasCalls ? ["mailer"] : [] },
  };
}

/** The examples, and milder faults that still overload the consumers. */
const eventsOf = ({ targets }: System): Event[] => [
  ...examplesOf(targets).filter((event) => isFault(event) && (event.queue ?? event.partner) !== undefined),
  { kind: "stopConsumers", queue: "jobs", slower: 12 },
  ...(targets.partners ?? []).flatMap((partner): Event[] => [
    { kind: "grayPartner", partner, delay: "220ms" },
    { kind: "grayPartner", partner, silent: "10%" },
    { kind: "grayPartner", partner, silent: "50%" },
  ]),
];

/** A pair without a fault and one for each fault, unless a verdict needs 1/1. One load of the file serves all pairs. */
function pairsOf(system: System): Pair[] {
  const events = eventsOf(system).map((event) => timed(event));
  const scenario = scenarioOf({ system, events });
  const choices = [
    { events: [], faults: [] },
    ...events.map((event, i) => ({ events: [event], faults: scenario.faults.slice(i, i + 1) })),
  ];
  return choices.flatMap(({ events, faults }): Pair[] => {
    const k = Math.min(COMPARED_MAX, coarsestScale({ ...scenario, faults }));
    const title = `${titleOf(system, ...events.map(({ event }) => event))} at 1/${k}`;
    const single = { system, events };
    return k === 1 ? [] : [{ title, twins: [single, { ...single, set: [`run.scale=1/${k}`] }] }];
  });
}

export const pool: Property = {
  name: "pool",
  rule: "a queue in a scaled run agrees with 1/1",
  kinds: ["stopConsumers", "loseBroker", "loseMessages", "duplicateMessages", "grayPartner"],
  sampleSize: 3,
  metrics: /-jobs$/,
  exceptions: [
    {
      pairs: /slower=12/,
      metrics: /late/,
      why: "the backlog reaches 9 s of the allowed 10 s, so chance decides how many messages are late; their age is compared instead",
    },
    {
      pairs: /loseMessages|grayPartner/,
      metrics: /missing/,
      why: "the number of missing messages is random; those that are lost or dead are compared instead",
    },
  ],
  pairs: () => SYSTEMS.flatMap(pairsOf),
};
