import { ownerOf, withoutPlace } from "../../result/component-id.ts";
import { pathOf } from "../../result/override-path.ts";
import { bottlenecks, fullShards } from "../../result/parts/bottlenecks.ts";
import { sizeAt, withName, wordsOfSize } from "../../result/parts/kinds.ts";
import { UTILISATION_BUSY } from "../../result/parts/part-loads.ts";
import { scenarioValue } from "../../result/resolved.ts";
import type { Result } from "../../result/result.ts";
import { hasPackets } from "../../result/steps.ts";
import { loadLabel, partLabel, shardWord } from "../first-screen/words.ts";

/** What was too small, by the override that enlarged it: "too few servers of rows". Undefined if the override sets no size. */
export function shortageText(result: Result, override: string): string | undefined {
  const path = pathOf(override);
  const enlarged = sizeAt(path);
  if (enlarged === undefined) return undefined;
  const { size, name: component } = enlarged;
  if (/\.(consumers|partitions)$/.test(path) && hasIdleConsumers(result, component))
    return `too few partitions of ${partLabel(result, component)}`;

  // "Too few servers" is vague. The bottleneck that this size relieves may tell which shard or resource ran out.
  const bottleneck = bottlenecks(result).find(
    ({ load }) => load.kind.larger.includes(size) && (component === "" || load.name === component),
  );
  const shards = bottleneck && fullShards(result, bottleneck.load);
  if (shards !== undefined) {
    const shard = shardWord(result, component);
    const saturated = shards.full === 1 ? `a saturated ${shard}` : `${shards.full} saturated ${shard}s`;
    return `${saturated} of ${partLabel(result, component)}`;
  }
  const labelOf = (name: string) =>
    bottleneck?.load.busiest ? loadLabel(result, bottleneck.load) : partLabel(result, name);
  const lack = lackOf(result, component, bottleneck) ?? size.blamed;
  if (lack !== undefined) return withName(lack, component, labelOf);
  const hasOneSet = !hasPackets(result) && scenarioValue(result, "sets", "count") === 1;
  const sizeText = withName(wordsOfSize(size, hasOneSet).what, component, labelOf);
  return `${size.isCounted ? "too few" : "not enough"} ${sizeText}`;
}

/** The words for the resource that a bottleneck lacks; undefined unless that resource alone is clearly to blame. */
function lackOf(
  result: Result,
  component: string,
  bottleneck: ReturnType<typeof bottlenecks>[number] | undefined,
): string | undefined {
  // A component that refuses a burst may be idle on average.
  if (bottleneck === undefined || bottleneck.full.value < UTILISATION_BUSY) return undefined;
  // More cores are no use without more threads.
  const setting = (key: string) => Number(scenarioValue(result, "services", component, key));
  const lacksThreadsToo =
    bottleneck.load.kind.metric === "coresUtilisation" && setting("threads") <= setting("cores");
  return lacksThreadsToo ? undefined : bottleneck.load.kind.blamed;
}

/** Whether a queue has more consumers than partitions, so that further consumers would have nothing to read. */
function hasIdleConsumers(result: Result, queue: string): boolean {
  const setting = (...keys: string[]) => scenarioValue(result, "queues", queue, ...keys);
  return Number(setting("consumers", "all") ?? setting("consumers")) > Number(setting("partitions"));
}

/** The quota of an external service, a rate limiter, and the length of a queue. */
const HIDDEN_LIMITS =
  /^(partners\..+\.(limit|connections)|services\..+\.overload\.rate|queues\..+\.depthMax)$/;

/** Whether the size at a path is one that readers would not suspect: one of `HIDDEN_LIMITS`, or any size of a standby. */
export function isHiddenLimit(result: Result, path: string): boolean {
  if (HIDDEN_LIMITS.test(path)) return true;
  const [, component] = path.split(".");
  return (result.incidents ?? []).some(({ part: faulty }) =>
    standbysOf(result, withoutPlace(faulty)).some((standby) => ownerOf(standby) === component),
  );
}

/** What services call instead if their call to a component fails. */
const standbysOf = (result: Result, callee: string): string[] =>
  Object.keys(result.services ?? {})
    .map((caller) => scenarioValue(result, "services", caller, "calls", callee, "whenFailed", "call"))
    .filter((standby) => typeof standby === "string");
