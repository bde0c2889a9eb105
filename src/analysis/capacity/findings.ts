import { aloneText, partlyMet } from "../../findings/first-screen/alone-text.ts";
import { goalWords } from "../../findings/first-screen/budget-words.ts";
import { partLabel } from "../../findings/first-screen/words.ts";
import { warningText } from "../../findings/run/caveat.ts";
import type { SystemPart } from "../../result/capacity/system.ts";
import type { Caveat, Replication } from "../../result/figures/figure.ts";
import { countText } from "../../result/number-text.ts";
import { headroomByPart } from "../../result/parts/headroom.ts";
import { mapWords, type SizeWords, units, withName, wordsOfSize } from "../../result/parts/kinds.ts";
import type { PartLoad } from "../../result/parts/part-loads.ts";
import type { Result } from "../../result/result.ts";
import { plainText } from "../../result/text/message.ts";
import { roundFigure } from "../../result/text/round-figure.ts";
import { queuesByName } from "../../scenario/parts/queues.ts";
import { requestsInBusiestSecond } from "../../scenario/reasoning/flow/rates.ts";
import {
  enlarges,
  extraCost,
  type SizeParameter,
  sizeParametersOf,
} from "../../scenario/reasoning/parameters/levers.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { hasOnlyCustomRequests } from "../../scenario/steps.ts";
import { resizeOverrides } from "../changes/lacking.ts";
import { busyByLoad, utilisationByComponent, utilisationsByName } from "./parts-full.ts";
import type { SystemFindings } from "./seen.ts";
import { unlimitedParts } from "./unlimited-parts.ts";

/**
 * The findings about the parts of an architecture.
 *
 * @param results a result for each tested value
 * @param isOfLoad whether the load was varied
 * @param last index of the last value that meets all goals; -1 if there is none
 */
export function findingsOf(
  scenario: Scenario,
  values: readonly number[],
  results: readonly [Result, ...Result[]],
  last: number,
  isOfLoad: boolean,
): SystemFindings {
  const [first] = results;
  // If a size was varied, windows with faults count, too, because the size must suffice during faults.
  const parts = isOfLoad
    ? busyByLoad(results, last)
    : results.map((result) => utilisationByComponent(result, () => true));
  const atLimit = results[last] ?? first;
  const levers = sizeParametersOf(scenario, headroomByPart(atLimit));
  return {
    own: {
      load: scenario.traffic.load ?? 1,
      perSecond: roundFigure(requestsInBusiestSecond(scenario), "figure"),
    },
    goals: goalsOf(first),
    needs: atLimit.needs ?? [],
    unlimited: unlimitedParts(scenario),
    tried: values.map((load, place) => ({
      load,
      parts: parts[place] ?? new Map(),
      utilisations: utilisationsByName(results[place] ?? first),
    })),
    sizeOf: (name) => {
      const deciding = parts.findLast((part) => part.has(name))?.get(name)?.load;
      return deciding === undefined ? null : sizeOf(scenario, levers, first, deciding);
    },
    resized: (key, count) => {
      const lever = levers.find((lever) => lever.key === key);
      return lever === undefined ? [] : resizeOverrides(scenario, lever, count);
    },
    atLimit,
  };
}

/** The warnings that a check would print about the runs at a value, as a clause. @param omitted a kind that the caller reports itself */
export function caveatAt(
  scenario: Scenario,
  result: Result | undefined,
  runs: readonly Replication[],
  omitted?: Caveat["kind"],
): string | undefined {
  const alone = result && partlyMet(result);
  if (alone) return plainText(aloneText(result, alone));
  // The gala degrades answers by design.
  const warned = hasOnlyCustomRequests(scenario)
    ? runs.flatMap(({ caveats }) => warningText(caveats?.filter(({ kind }) => kind !== omitted)) ?? [])
    : [];
  const [text] = warned;
  return (
    text && (warned.length < runs.length ? `${text} (in ${warned.length} of ${runs.length} runs)` : text)
  );
}

/** Texts of the goals, by the ids of their budgets. */
export const goalsOf = (result: Result): Record<string, string> =>
  Object.fromEntries((result.goals ?? []).map(({ id }, i) => [id, plainText(goalWords(result, i).text)]));

function sizeOf(
  scenario: Scenario,
  levers: readonly SizeParameter[],
  result: Result,
  load: PartLoad,
): SystemPart["size"] {
  // A queue that fills up under more load needs more consumers: more places would only fill up later.
  const isEnlarged = (lever: SizeParameter) =>
    load.kind.family === "queues"
      ? lever.name === load.name && lever.kinds.some(({ mayLag }) => mayLag !== undefined)
      : enlarges(lever, load);
  const all = levers
    .filter(isEnlarged)
    .map((lever) => ({ lever, cost: extraCost(scenario, lever, 2 * lever.count) ?? 0 }));
  // If several sizes enlarge the part, the cheapest priced one is named, otherwise the first.
  const [cheapest = all[0]] = all.filter(({ cost }) => cost > 0).sort((a, b) => a.cost - b.cost);
  if (cheapest === undefined || !(cheapest.lever.count > 0)) return null;
  const { cost, lever } = cheapest;
  const { key, count, name } = lever;
  // A fraction of a core would be a CPU limit, which makes servers stand still.
  const isCounted =
    lever.isCounted || (/^(?:services|databases)\..+\.cores$/.test(key) && Number.isInteger(count));
  const partitions = key.endsWith(".consumers")
    ? queuesByName(scenario.queues).get(name ?? "")?.consumersMax
    : undefined;
  return {
    key,
    count,
    isCounted,
    ...(partitions !== undefined && {
      most: {
        count: partitions,
        why: `only one consumer can work for each of the ${partitions} partitions of ${name}`,
      },
    }),
    ...wordsOfLever(scenario, result, lever),
    ...(key === "sets.count" && { holds: setText(scenario) }),
    each: cost <= 0 ? null : roundFigure(cost / count, "figure"),
  };
}

function wordsOfLever(scenario: Scenario, result: Result, lever: SizeParameter): Required<SizeWords> {
  const { name, size, what, one = what } = lever;
  if (name === undefined) return { what, one };
  if (size.keys[0] === "services.*.servers") return serversOfLabel(partLabel(result, name));
  const words = wordsOfSize(size, hasOnlyCustomRequests(scenario) && scenario.sets.count === 1);
  return mapWords(words, (text) => withName(text, name, (part) => partLabel(result, part)));
}

/** "servers of shop", or the scenario's own word for the service if that is "web servers". */
export function serversOfLabel(label: string): Required<SizeWords> {
  return label.endsWith("servers")
    ? { what: label, one: label.replace(/\bservers$/, "server") }
    : units("server", ` of ${label}`);
}

/** "a database with 12 logic servers" */
const setText = ({ sets, silent = [] }: Scenario): string =>
  silent.includes("sets.logic.servers")
    ? "a database"
    : `a database with ${countText(sets.logic.servers)} logic servers`;
