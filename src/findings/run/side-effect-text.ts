import { least } from "d3-array";
import { unansweredRequests } from "../../result/derived/unanswered.ts";
import { hasTrait } from "../../result/fault-traits.ts";
import { allDigitsText } from "../../result/number-text.ts";
import { overridesAt } from "../../result/override-path.ts";
import { scenarioList, scenarioValue, shardsIn } from "../../result/resolved.ts";
import type { Result, Step } from "../../result/result.ts";
import { stepsOf } from "../../result/steps.ts";
import { listText } from "../../result/text/listed.ts";
import { constant, msg, type Sentence, withText } from "../../result/text/message.ts";
import { regionName } from "../first-screen/words.ts";
import { neverReturn } from "./blocked-threads.ts";
import { kinds } from "./count-text.ts";

/** The smallest of the pools that shrink because their service gets more servers. No sentence if none does. */
export function smallerPoolsText(result: Result, all: readonly string[]): Sentence[] {
  const sizes = overridesAt(all, "services.*.calls.*.pool").flatMap(([from = "", to = "", size]) => {
    const isSmaller =
      all.some((other) => other.startsWith(`services.${from}.servers=`)) &&
      scenarioValue(result, "services", to, "maxConnections") !== undefined &&
      Number(size) < Number(scenarioValue(result, "services", from, "calls", to, "pool"));
    return isSmaller ? [{ from, to, size: Number(size) }] : [];
  });
  const pool = least(sizes, ({ size }) => size);
  const [min, max] = ["min", "max"].map((end) => overridesAt(all, `services.*.scaling.${end}`)[0]?.[1]);
  const isFixed = min !== undefined && min === max;
  return pool === undefined
    ? []
    : [
        msg`the connection pool of each server shrinks to ${withText(constant(pool.size), String)}, to stay within the connection limit of ${{ name: pool.to }}${scenarioValue(result, "services", pool.from, "scaling") === undefined || isFixed ? "" : " when the autoscaler adds servers"}`,
      ];
}

/** More rows of an item share its stock, and a remainder is left over. */
export const smallerStockText = (result: Result, all: readonly string[]): Sentence[] =>
  overridesAt(all, "items.*.stock").flatMap(([item = "", each]) => {
    const [, rows] = overridesAt(all, "items.*.count").find(([other]) => other === item) ?? [];
    const own = (key: string) => Number(scenarioValue(result, "items", item, key));
    const now = Number(rows) * Number(each);
    const before = own("count") * own("stock");
    if (!(now < before)) return [];
    const [is, was] = [now, before].map((units) => withText(constant(units), allDigitsText));
    return [
      msg`the stock does not divide evenly among the rows, so this run has only ${is ?? ""} of the ${was ?? ""} ${{ name: item }}`,
    ];
  });

/** The calls whose timeouts these overrides set. */
const timedCalls = (all: readonly string[]) =>
  overridesAt(all, "services.*.calls.*.timeout").map(([from = "", to = "", time = ""]) => {
    const ms = Number.parseFloat(time) * (time.endsWith("ms") ? 1 : time.includes("min") ? 60_000 : 1000);
    return { from, to, ms };
  });

/** Beside a change of another part, a timeout would seem to have nothing to do with the impact. */
export function whyTimeoutText(result: Result, all: readonly string[]): Sentence[] {
  const call = timedCalls(all).find(({ from, to }) => neverReturn(result, from, to));
  return call === undefined || all.every((change) => change.includes(`.calls.${call.to}.`))
    ? []
    : [
        msg`the timeout frees the threads of ${{ name: call.from }} that would otherwise wait forever for a response`,
      ];
}

/** A partner goes on with a call that its caller has given up. With a retry or a fallback, a customer may then pay twice. */
export function doneTwiceText(result: Result, all: readonly string[]): Sentence[] {
  const [partner] = timedCalls(all).flatMap(({ from, to, ms }) => {
    const term = (...path: string[]) => scenarioValue(result, "services", from, "calls", to, ...path);
    const isRetried = Number(term("retries")) > 0 && !all.includes(`services.${from}.calls.${to}.retries=0`);
    const isRepeated = isRetried || term("whenFailed", "call") !== undefined;
    // With a longer timeout, fewer calls are repeated than before.
    const isLonger = ms > Number(term("timeout") ?? Number.POSITIVE_INFINITY);
    return isRepeated && !isLonger && scenarioValue(result, "partners", to) !== undefined ? to : [];
  });
  return partner === undefined
    ? []
    : [msg`if ${{ name: partner }} completes a call that has timed out, its work is done twice`];
}

/** More consumers make more calls, and a partner without a limit in the file takes them all. */
export const partnerLoadText = (result: Result, all: readonly string[]): Sentence[] =>
  overridesAt(all, "queues.*.consumers").flatMap(([queue = "", consumers = ""]) => {
    const [count] = /\d+/.exec(consumers) ?? [];
    const partner = String(scenarioValue(result, "queues", queue, "calls"));
    const isUnlimited =
      scenarioValue(result, "partners", partner) !== undefined &&
      ["limit", "connections"].every(
        (key) => !Number.isFinite(scenarioValue(result, "partners", partner, key)),
      );
    return isUnlimited && Number(count) > Number(scenarioValue(result, "queues", queue, "consumers"))
      ? [
          msg`check that ${{ name: partner }} can take that many concurrent calls: the file sets no limit for it`,
        ]
      : [];
  });

/** Servers stand in the data centres in turn. If they do not spread evenly, a lost one with fewer of them is the easier case. */
export const unevenServersText = (result: Result, all: readonly string[]): Sentence[] =>
  overridesAt(all, "services.*.servers").flatMap(([service = "", servers]) => {
    const [lost = ""] = (result.incidents ?? []).flatMap(({ kind, part }) =>
      hasTrait({ kind }, "stops dataCentre") ? part : [],
    );
    const [region, ...others] = scenarioList(result, "regions");
    const campuses = others.length === 0 && Array.isArray(region?.campuses) ? region.campuses : [];
    // Each shard begins in another data centre.
    const isSharded = shardsIn(result, service) > 1;
    const spare = isSharded ? 0 : Number(servers) % campuses.length;
    return spare > 0 && campuses.indexOf(lost) >= spare
      ? [
          msg`an outage of data centre ${{ name: String(campuses[0]) }} may be worse, because more servers of ${{ name: service }} run there`,
        ]
      : [];
  });

/** A rate limit may be there to keep some requests out. */
export function admittedText(result: Result, all: readonly string[]): Sentence[] {
  const covered = scenarioList(result, "budgets").flatMap(({ step, steps = step }) => [steps].flat());
  const isOfSomeKinds = covered.length > 0 && covered.every((step) => stepsOf(result).includes(step as Step));
  const others = stepsOf(result).filter(
    (step) => !covered.includes(step) && unansweredRequests(result, step).value > 0,
  );
  return isOfSomeKinds && others.length > 0 && all.some((change) => /\.overload\.rate=/.test(change))
    ? [msg`the higher limit also admits the ${kinds(result, others)}, which no budget covers`]
    : [];
}

/** A total of servers does not say where they have to be. */
export const regionsText = (result: Result, all: readonly string[]): Sentence[] =>
  overridesAt(all, "services.*.servers").flatMap(([service = "", regions = ""]) => {
    const each = [...regions.matchAll(/([^\s,{]+): (\d+)/g)].map(
      ([, region = "", count]) => `${count} in ${regionName(result, region)}`,
    );
    return each.length < 2
      ? []
      : [msg`servers of ${{ name: service }} by region: ${{ name: listText(each, each.length) }}`];
  });
