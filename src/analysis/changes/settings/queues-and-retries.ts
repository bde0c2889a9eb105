import { allDigitsText, durationText } from "../../../result/number-text.ts";
import { hasNoHeadroom, headroomByPart } from "../../../result/parts/headroom.ts";
import type { Result } from "../../../result/result.ts";
import { sumAt } from "../../../result/text/message.ts";
import { type QueueSpec, queuesByName } from "../../../scenario/parts/queues.ts";
import { retriesOf, usualCallTimeout } from "../../../scenario/patience.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { serviceOf } from "../../../scenario/services/work.ts";
import { hasOnlyCustomRequests } from "../../../scenario/steps.ts";
import { duration } from "../../../scenario/units/unit.ts";
import { onlyIf } from "../condition.ts";
import { partsWithoutHeadroom } from "../lacking.ts";
import type { SettingChange } from "./change.ts";
import { conditionOfRepeats } from "./partial-failures.ts";
import { queueSizes } from "./queue-sizes.ts";

/** From this many attempts for each request on, retries and hedged calls are a load of their own. */
export const COSTLY_ATTEMPTS = 1.1;
/** Metrics of the database's read capacity. */
const READS = new Set(["readsUtilisation", "workersUtilisation"]);

/** Queues and admission before saturated parts. */
export function queueAndRetryChanges(scenario: Scenario, result: Result): SettingChange[] {
  return [
    ...queueSizes(scenario, result),
    ...ofAccess(scenario, result),
    ...ofMessages(scenario, result),
    ...ofReads(scenario, result),
  ];
}

/** Fewer retries by users, if there were many: one, or none. */
export function userRetryChanges(scenario: Scenario, result: Result): SettingChange[] {
  const { client, requests = {} } = scenario;
  const total = (name: "attempts" | "offered") => sumAt(result, "totals", "*", name).value;
  if (total("attempts") <= COSTLY_ATTEMPTS * total("offered")) return [];
  const own = Object.keys(requests).filter((step) => requests[step]?.retries !== undefined);
  const isUsual = own.length < Object.keys(requests).length || !hasOnlyCustomRequests(scenario);
  const most = Math.max(
    isUsual ? client.retries : 0,
    ...own.map((step) => retriesOf(scenario, step).retries),
  );
  return [1, 0]
    .filter((tries) => tries < most)
    .map((tries) => ({
      condition: onlyIf("controlsApp"),
      what: `${tries === 0 ? "no retries" : "1 retry"} by clients instead of ${most}`,
      overrides: [
        ...(isUsual && client.retries > tries ? [`client.retries=${tries}`] : []),
        ...own.flatMap((step) =>
          retriesOf(scenario, step).retries > tries ? [`requests.${step}.retries=${tries}`] : [],
        ),
      ],
    }));
}

/** A short timeout for calls of saturated access servers whose workers wait for the answers, and overload control if they have none. */
function ofAccess(scenario: Scenario, result: Result): SettingChange[] {
  const { access, network } = scenario;
  if (partsWithoutHeadroom(result, "clusters").size === 0) return [];
  const timeout = duration.print(usualCallTimeout(scenario));
  return [
    ...(access.blocking && network.callTimeout > usualCallTimeout(scenario)
      ? [
          {
            what: `a timeout of ${durationText(usualCallTimeout(scenario))} for calls from access servers instead of ${durationText(network.callTimeout)}`,
            overrides: [`network.callTimeout=${timeout}`],
          },
        ]
      : []),
    ...(access.overload.kind === "none"
      ? [
          {
            what: "load shedding at the access servers (they refuse requests that would wait too long)",
            overrides: ["access.overload={kind: codel}"],
          },
        ]
      : []),
  ];
}

/** Queues with messages that always fail, if other messages were late. */
export const queuesWithPoison = ({ queues }: Scenario, { books = {} }: Result): [string, QueueSpec][] =>
  [...queuesByName(queues)].filter(([name, { poison }]) => {
    const { late = 0, missing = 0 } = books[name] ?? {};
    return poison > 0 && late + missing > 0;
  });

/** Retries after which messages that always fail are given up; the last is the least that can be allowed. */
const GIVEN_UP = [2, 0];

const REPLAY_MS = 30_000;

/** Fewer retries of messages that always fail, consumers that go on in a full queue, and a replay of dead letters. */
const ofMessages = (scenario: Scenario, result: Result): SettingChange[] => {
  const full = partsWithoutHeadroom(result, "queues");
  const poisoned = queuesWithPoison(scenario, result).flatMap(([name, { retries }]) =>
    GIVEN_UP.filter((fewer) => fewer < retries).map((fewer) => ({
      what: `giving up on a message in the queue ${name} after ${fewer === 0 ? "1 attempt" : `${fewer + 1} attempts`} instead of ${allDigitsText(retries + 1)}`,
      overrides: [`queues.${name}.retries=${fewer}`],
    })),
  );
  const stopped = [...queuesByName(scenario.queues)].flatMap(([name, { whenFull }]) =>
    whenFull === "stop" && full.has(name)
      ? [
          {
            what: `consumers that keep working while the queue ${name} is full`,
            overrides: [`queues.${name}.whenFull=refuse`],
          },
        ]
      : [],
  );
  const givenUp = [...queuesByName(scenario.queues)].flatMap(([name, { poison, replayAfter, calls = "" }]) =>
    poison === 0 && replayAfter === undefined && (result.books?.[name]?.dead ?? 0) > 0
      ? [
          {
            what: `putting the dead letters of ${name} back into the queue after ${durationText(REPLAY_MS)}`,
            overrides: [`queues.${name}.replayAfter=${duration.print(REPLAY_MS)}`],
            ...conditionOfRepeats(scenario, serviceOf(calls)),
          },
        ]
      : [],
  );
  return [...poisoned, ...stopped, ...givenUp];
};

/** Single-flight reads, if databases had too many. Without a cache, any of its keys would add one. */
const ofReads = ({ sets }: Scenario, result: Result): SettingChange[] =>
  !sets.cache.singleFlight &&
  sets.cache.hit > 0 &&
  headroomByPart(result).some((room) => hasNoHeadroom(room) && READS.has(room.load.kind.metric))
    ? [
        {
          what: "a single database read for all requests that wait for the same record",
          overrides: ["sets.cache.singleFlight=true"],
        },
      ]
    : [];
