import { groups } from "d3-array";
import { allDigitsText, durationText, percentText } from "../../../result/number-text.ts";
import type { Overrides } from "../../../result/override-path.ts";
import type { Result } from "../../../result/result.ts";
import { serviceKey } from "../../../result/service-key.ts";
import { listText } from "../../../result/text/listed.ts";
import { generousTimeoutMs, hasTimeout } from "../../../scenario/patience.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { lentThreads } from "../../../scenario/services/lent-threads.ts";
import { shardNoun } from "../../../scenario/services/shards.ts";
import { callsOfService, type ServiceSpec } from "../../../scenario/services/work.ts";
import { duration, share } from "../../../scenario/units/unit.ts";
import { changeText, type Edit, timeoutEdit } from "../change.ts";
import { onlyIf } from "../condition.ts";
import { partsWithoutHeadroom } from "../lacking.ts";
import {
  type BlockingCalls,
  blockingCalls,
  callsTo,
  partsLosingCalls,
  shortTimeouts,
  timeoutFor,
  timeoutOfCallsTo,
  timeoutsBelowDelay,
} from "./blocking-calls.ts";
import { breakerChanges, USUAL_BREAKER } from "./breakers.ts";
import type { SettingChange } from "./change.ts";
import { partsHit } from "./disturbed-parts.ts";

/** Threads for each core of a service that only computes. */
const THREADS_OF_CORE = 2;

/** Pools, timeouts, circuit breakers and retries of services that wait for others. */
export function callChanges(scenario: Scenario, result: Result): SettingChange[] {
  const { services = {} } = scenario;
  const full = partsWithoutHeadroom(result, "services");
  const terms = blockingCalls(scenario, result).flatMap((calls) => {
    const blocked = calls.filter(({ from }) => full.has(from));
    return [
      ...together(blocked, (call) => limitOf(scenario, call)),
      ...shorterTimeouts(scenario, blocked),
      ...together(
        calls.filter(
          ({ from, to, terms }) => (full.has(from) || full.has(to)) && isLimited(services[to], terms?.pool),
        ),
        (call) => cancelledCalls(scenario, call),
      ),
      ...limitsOfCallee(
        scenario,
        calls.filter(({ to }) => full.has(to)),
      ),
    ];
  });
  const again = Object.entries(services).flatMap(([name, { calls }]) =>
    Object.entries(calls).flatMap(([to, of]) =>
      (of?.retries ?? 0) > 0 ? [{ to, set: `services.${name}.calls.${to}.retries=0` }] : [],
    ),
  );
  const longer = ({ from, to, timeout, enoughMs, set }: ReturnType<typeof shortTimeouts>[number]) => ({
    what: `a timeout of ${durationText(enoughMs)} instead of ${durationText(timeout)} for ${callsText({ from, to })}`,
    overrides: [set],
  });
  return [
    ...terms,
    ...breakerChanges(scenario, result),
    ...shortTimeouts(scenario, result).map(longer),
    ...(again.length === 0
      ? []
      : [
          {
            what: `no retries of calls to ${listText([...new Set(again.map(({ to }) => to))])}`,
            overrides: again.map(({ set }) => set),
          },
        ]),
    // Waiting longer holds more threads in a worse fault.
    ...timeoutsBelowDelay(scenario).map((call) => ({
      ...longer(call),
      condition: onlyIf("noSlower", call.to),
    })),
  ];
}

/** Callers that can do without a failing part still wait for its timeout in every call, unless a circuit breaker stops the calls. */
export const missingBreakers = (scenario: Scenario): SettingChange[] =>
  [...partsHit(scenario)].flatMap((part) =>
    together(callsTo(scenario, part), ({ from, to, terms }) =>
      terms?.breaker !== undefined || (terms?.whenFailed ?? "fail") === "fail"
        ? undefined
        : {
            what: (from) =>
              `a circuit breaker that stops ${callsText({ from, to })} while ${percentText(USUAL_BREAKER.failures)} of them fail`,
            overrides: [
              `services.${from}.calls.${to}.breaker={location: server, failures: ${share.print(USUAL_BREAKER.failures)}, minCalls: ${USUAL_BREAKER.minCalls}, open: ${duration.print(USUAL_BREAKER.openMs)}}`,
            ],
          },
    ),
  );

const callsText = ({ from, to }: Pick<BlockingCalls, "from" | "to">) => `calls from ${from} to ${to}`;

/** A change of one caller. Its words take the names of all callers with the same change. */
interface CallerChange {
  readonly what: (from: string) => Edit;
  readonly overrides: Overrides;
}

/** At most half of a server's threads for one callee. A call that is lost would keep its place for good, so it gets a timeout, too. */
function limitOf(scenario: Scenario, call: BlockingCalls): CallerChange | undefined {
  const { to, terms } = call;
  const { threads = "none" } = scenario.services?.[call.from] ?? {};
  const places = threads === "none" ? 0 : lentThreads(threads);
  const { pool, whenFull } = terms ?? {};
  const key = `services.${call.from}.calls.${to}`;
  // Unless calls get lost, a short timeout would only fail slow calls for which the pool has room.
  const ms = partsLosingCalls(scenario).has(to)
    ? timeoutFor(scenario, call).ms
    : generousTimeoutMs(scenario, to);
  const isEndless = !hasTimeout(scenario, call);
  const limits = isEndless ? [`${key}.timeout=${duration.print(ms)}`] : [];
  const within = (limit: string) =>
    isEndless ? timeoutEdit(ms, (time) => `${limit} and a timeout of ${time} for them`) : limit;
  if (places > 0 && (pool === undefined || pool > places))
    return {
      what: (from) =>
        within(
          `a limit of ${places} concurrent calls from each server of ${from} to ${(scenario.services?.[to]?.shards ?? 1) !== 1 ? `each ${shardNoun(scenario.services?.[to])} of ` : ""}${to}`,
        ),
      overrides: [`${key}.pool=${places}`, `${key}.whenFull=fail`, ...limits],
    };
  return pool === undefined || places === 0 || whenFull === "fail"
    ? undefined
    : {
        what: (from) => within(`${callsText({ from, to })} that fail at once when their pool is full`),
        overrides: [`${key}.whenFull=fail`, ...limits],
      };
}

export const shorterTimeouts = (scenario: Scenario, calls: readonly BlockingCalls[]): SettingChange[] =>
  together(calls, (call) => shorterTimeout(scenario, call));

function shorterTimeout(scenario: Scenario, call: BlockingCalls): CallerChange {
  const { ms, overrides } = timeoutFor(scenario, call);
  const { timeout } = call.terms ?? {};
  const instead = timeout === undefined ? "" : ` instead of ${durationText(timeout)}`;
  return {
    what: (from) =>
      timeoutEdit(ms, (time) => `a timeout of ${time}${instead} for ${callsText({ from, to: call.to })}`),
    overrides,
  };
}

/** Whether calls that their callers have given up still hold a thread of the service, or a connection to it. */
const isLimited = (service: ServiceSpec | undefined, pool: number | undefined): boolean =>
  service !== undefined && (service.threads !== "none" || pool !== undefined);

/** A timeout that ends the work of the called service, too, such as a database's statement timeout. */
function cancelledCalls(scenario: Scenario, call: BlockingCalls): CallerChange | undefined {
  const { ms, overrides } = timeoutFor(scenario, call);
  const { to, terms } = call;
  if (terms?.cancel === true) return undefined;
  return {
    what: (from) =>
      timeoutEdit(
        ms,
        (time) =>
          `a timeout of ${time} for ${callsText({ from, to })}, after which ${to} stops working on them`,
      ),
    overrides: [...overrides, `services.${call.from}.calls.${to}.cancel=true`],
  };
}

/** A timeout, and a slow service that takes up only what its cores can do in time: otherwise it works on what nobody waits for. */
function limitsOfCallee(scenario: Scenario, calls: readonly BlockingCalls[]): SettingChange[] {
  const [{ to = "" } = {}] = calls;
  const service = scenario.services?.[to];
  const { threads = "none", cores } = service ?? {};
  const places = Math.ceil(THREADS_OF_CORE * (cores ?? Number.POSITIVE_INFINITY));
  if (threads === "none" || places >= threads || callsOfService(service).length > 0) return [];
  const limits = calls.map((call) => timeoutFor(scenario, call));
  const changed = limits.find(({ overrides }) => overrides.length > 0);
  const sizes = `${places} concurrent ${places === 1 ? "call" : "calls"} instead of ${allDigitsText(threads)}, plus ${places} waiting`;
  const overrides = [
    `${serviceKey(to, scenario.services?.[to])}.threads=${places}`,
    `${serviceKey(to, scenario.services?.[to])}.queue=${places}`,
  ];
  const alone = { what: `load shedding at each server of ${to} (at most ${sizes})`, overrides };
  if (changed === undefined) return [alone];
  const what = [timeoutOfCallsTo(to, changed.ms), alone.what];
  // A shorter timeout may fail calls that the short queue lets through in time.
  return [alone, { what, overrides: [...limits.flatMap((limit) => limit.overrides), ...overrides] }];
}

/** One change of several callers; none if nothing is left to change. */
function together(
  calls: readonly BlockingCalls[],
  changeOf: (call: BlockingCalls) => CallerChange | undefined,
): SettingChange[] {
  const some = calls.flatMap((call) => {
    const change = changeOf(call);
    return change === undefined || change.overrides.length === 0 ? [] : [{ ...change, from: call.from }];
  });
  const edits = groups(some, ({ what }) => changeText({ what: what("") })).flatMap(
    ([, alike]) =>
      alike[0]?.what(
        listText(
          alike.map(({ from }) => from),
          alike.length,
        ),
      ) ?? [],
  );
  return some.length === 0 ? [] : [{ what: edits, overrides: some.flatMap(({ overrides }) => overrides) }];
}
