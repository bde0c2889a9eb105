import { ownerOf, withoutPlace } from "../../result/component-id.ts";
import { pathOf } from "../../result/override-path.ts";
import { bottlenecks, fullShards } from "../../result/parts/bottlenecks.ts";
import { sizeAt, withName, wordsOfSize } from "../../result/parts/kinds.ts";
import { UTILISATION_BUSY } from "../../result/parts/part-loads.ts";
import { scenarioValue } from "../../result/resolved.ts";
import type { Result } from "../../result/result.ts";
import { hasPackets } from "../../result/steps.ts";
import { loadLabel, partLabel, shardWord } from "../first-screen/words.ts";

/** Whether a queue has more consumers than partitions, so that further consumers would have nothing to read. */
function hasIdleConsumers(result: Result, queue: string): boolean {
  const setting = (...keys: string[]) => scenarioValue(result, "queues", queue, ...keys);
  return Number(setting("consumers", "all") ?? setting("consumers")) > Number(setting("partitions"));
}

/**
 * Whether a size is one that a fault or burst runs into where a reader would not look: the quota of a partner, a rate limiter, the length of
 * a queue, or any size of a standby.
 */
export function isHiddenLimit(result: Result, key: string): boolean {
  if (/^(partners\..+\.(limit|connections)|services\..+\.overload\.rate|queues\..+\.depthMax)$/.test(key))
    return true;
  const [, name] = key.split(".");
  return (result.incidents ?? []).some(({ part }) =>
    Object.keys(result.services ?? {}).some((from) => {
      const standby = scenarioValue(
        result,
        "services",
        from,
        "calls",
        withoutPlace(part),
        "whenFailed",
        "call",
      );
      return typeof standby === "string" && ownerOf(standby) === name;
    }),
  );
}

/** What was too small, by the override that enlarged it: "too few servers of rows", "a saturated shard of store". */
export function shortageText(result: Result, override: string): string | undefined {
  const path = pathOf(override);
  const more = sizeAt(path);
  if (more === undefined) return undefined;
  const { size, name } = more;
  if (/\.(consumers|partitions)$/.test(path) && hasIdleConsumers(result, name))
    return `too few partitions of ${partLabel(result, name)}`;
  const { what } = wordsOfSize(size, !hasPackets(result) && scenarioValue(result, "sets", "count") === 1);
  // "Too few servers" is vague: the saturated part says what the servers lack.
  const bottleneck = bottlenecks(result).find(
    ({ load }) => load.kind.larger.includes(size) && (name === "" || load.name === name),
  );
  const withPart = (words: string) =>
    withName(words, name, (part) =>
      bottleneck?.load.busiest ? loadLabel(result, bottleneck.load) : partLabel(result, part),
    );
  const shards = bottleneck && fullShards(result, bottleneck.load);
  if (shards !== undefined) {
    const unit = shardWord(result, name);
    const full = shards.full === 1 ? `a saturated ${unit}` : `${shards.full} saturated ${unit}s`;
    return `${full} of ${partLabel(result, name)}`;
  }
  // A part that rejects a burst may be idle on average. More cores are no use without more threads.
  const setting = (key: string) => Number(scenarioValue(result, "services", name, key));
  const lacksBoth = bottleneck?.load.metric === "coresUtilisation" && setting("threads") <= setting("cores");
  const isBlamed = bottleneck !== undefined && bottleneck.full.value >= UTILISATION_BUSY && !lacksBoth;
  const blamed = (isBlamed ? bottleneck.load.kind.blamed : undefined) ?? size.blamed;
  if (blamed !== undefined) return withPart(blamed);
  return `${size.isCounted ? "too few" : "not enough"} ${withPart(what)}`;
}
