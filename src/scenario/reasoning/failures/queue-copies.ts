import { maxIndex, sum } from "d3-array";
import type { QueueSpec } from "../../parts/queues.ts";
import { allSets } from "../../places/sets.ts";
import type { Scenario } from "../../scenario.ts";
import { operationsOf } from "../../services/operations.ts";
import { begunIn } from "../flow/rates.ts";
import type { WrittenFault } from "./modes.ts";
import type { Part } from "./part.ts";
import { queueName, reachOfSteps } from "./reach.ts";

/** The brokers and consumers that a queue has in one set, or those that all sets share. */
interface QueueCopy extends Pick<Part, "part" | "set" | "region" | "likeness" | "isLaterShard"> {
  /** "credits in set-01" */
  readonly name: string;
  readonly target: WrittenFault;
}

/** The copy that gets most messages comes first, has the plain name, and stands for the others in a survey. */
export function queueCopies(scenario: Scenario, queue: string, { isShared }: QueueSpec): QueueCopy[] {
  const sets = allSets(scenario);
  if (isShared || sets.length <= 1) return [{ part: queue, name: queue, target: { queue } }];
  const rates = begunIn(scenario, undefined).requests;
  const publishers = [...reachOfSteps(scenario)].flatMap(([step, { loads }]) =>
    loads.has(queueName(queue))
      ? {
          rate: rates.get(step) ?? 1,
          shares: sets.map(({ share }, i) => rowShare(scenario, step, i) ?? share),
        }
      : [],
  );
  const busiest = maxIndex(sets, (_, i) => sum(publishers, ({ rate, shares }) => rate * (shares[i] ?? 0)));
  return sets
    .map(({ set, region }, i) => ({
      part: i === busiest ? queue : `${queue}.${set}`,
      name: `${queue} in ${set}`,
      set,
      region: scenario.regions[region]?.id,
      likeness: queue,
      isLaterShard: i !== busiest,
      target: { queue, sets: [set] },
    }))
    .sort((a, b) => Number(a.isLaterShard) - Number(b.isLaterShard));
}

/** The share of a request type that a set serves because it has the rows; undefined if the type names no item. `planItems` places the rows. */
function rowShare({ requests, items = {}, sets }: Scenario, step: string, set: number): number | undefined {
  const named = operationsOf(requests?.[step]?.does ?? []).map(
    ({ operation: { read, write, take, keep } }) => read ?? write ?? take ?? keep,
  );
  const number = Object.keys(items).findIndex((name) => named.includes(name));
  const item = Object.values(items)[number];
  if (item === undefined) return undefined;
  if (set >= sets.count) return 0;
  const place = (set + sets.count - (number % sets.count)) % sets.count;
  const ofFirst = (rows: number) => Math.ceil((rows - place) / sets.count) / rows;
  const { count, hot = { count, share: 0 } } = item;
  return hot.share * ofFirst(hot.count) + (1 - hot.share) * ofFirst(count);
}
