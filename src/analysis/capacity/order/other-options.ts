/** The options of a plan besides the recommended one. */
import { type FoundRedesign, isDegraded } from "../../../result/capacity/order.ts";
import { awaitAll } from "../../../run/await-all.ts";
import { FAILURE, PLANNED } from "./cases.ts";
import { areEqual, covers, type Layout, TODAY } from "./layout.ts";
import type { PlanProgress } from "./progress.ts";
import { isFound, type Purchase, type Purchases } from "./purchases.ts";
import type { Recommendation } from "./recommend.ts";
import { needsRedesign, redesignOf } from "./redesign.ts";

/** The purchase for each purpose, the smallest first, whether it was found or not. If none survives a lost data centre, perhaps a change of design. */
export async function searchOtherOptions(
  recommendation: Recommendation,
  hasRedesign: boolean,
  progress: PlanProgress,
): Promise<{ tried: Purchase[]; redesign: FoundRedesign | undefined }> {
  const { chosen, unmet } = recommendation;
  const searchSurviving = async () => {
    const surviving = await progress.stage("survives", () => searchSurvivingOption(recommendation, progress));
    const isWanted = hasRedesign && needsRedesign(recommendation, [...unmet, ...surviving]);
    return {
      surviving,
      redesign: isWanted ? await progress.stage("redesign", () => redesignOf(recommendation)) : undefined,
    };
  };
  const [smaller, { surviving, redesign }, undegraded] = await awaitAll([
    progress.stage("minimum", () => searchSmallerOptions(recommendation)),
    searchSurviving(),
    progress.stage("fullAnswers", () => searchUndegradedOption(recommendation, progress)),
  ]);
  return {
    tried: [...smaller, ...(chosen ? [chosen] : []), ...unmet, ...surviving, ...undegraded],
    redesign,
  };
}

/** "Just enough", and "with headroom" if the recommended option is larger for a failure. They are trims of that option. */
async function searchSmallerOptions({ purchases, chosen, today, more }: Recommendation): Promise<Purchase[]> {
  if (chosen === undefined || chosen.purpose === "minimum") return [];
  // They need the limits that the recommended option needs.
  const floor: Layout = new Map([...chosen.layout].filter(([{ isLimit }]) => isLimit));
  const hasBoth = chosen.aim.cases.includes(FAILURE) && chosen.aim.cases.includes(more);
  const reserve = hasBoth
    ? [await purchases.find("reserve", { cases: [more] }, { floor, cap: chosen.layout })]
    : [];
  const withHeadroom = reserve.filter(isFound);
  const { layout: cap } = withHeadroom[0] ?? chosen;
  const minimum = today.isEnough ? [] : [await searchMinimum(purchases, floor, cap)];
  return [...minimum.filter(isFound), ...withHeadroom];
}

/** It gets a whole check only if that is cheap. */
async function searchMinimum(purchases: Purchases, floor: Layout, cap: Layout): Promise<Purchase> {
  const { simulator, layouts } = purchases;
  const found = await purchases.find("minimum", { cases: [PLANNED] }, { floor, cap });
  // Today's system has had its check, and did not pass it.
  const isToday = areEqual(found.layout, TODAY);
  const isCheap = purchases.isCheap && !simulator.isCoarserThanCheck(layouts.overridesOf(found.layout));
  if (!isCheap && !isToday) return found;
  const checked = await purchases.checked(found, PLANNED, "check");
  const isSmaller = isFound(checked) && covers(cap, checked.layout);
  return isSmaller ? checked : { ...found, layout: cap, outcome: await purchases.outcome(cap, PLANNED) };
}

/** The purchase that survives a failure which the file does not require. */
async function searchSurvivingOption(
  { purchases, mustSurvive, chosen }: Recommendation,
  progress: PlanProgress,
): Promise<Purchase[]> {
  if (!chosen || mustSurvive || purchases.simulator.failuresWith([]).length === 0) return [];
  return [told(progress, purchases, await purchases.findSurviving(chosen.layout))];
}

async function searchUndegradedOption(
  { purchases, chosen }: Recommendation,
  progress: PlanProgress,
): Promise<Purchase[]> {
  if (!chosen || !isDegraded(chosen.outcome.caseResult)) return [];
  return [told(progress, purchases, await purchases.findFullAnswers(chosen))];
}

/** Adds an option to the page that is shown while the search goes on. */
function told(progress: PlanProgress, { layouts }: Purchases, purchase: Purchase): Purchase {
  const { purpose, layout, outcome } = purchase;
  if (outcome.caseResult.verdict === "met" && outcome.isEnough)
    progress.tell(({ others = [] }) => ({
      others: [...others, { purpose, items: layouts.itemsOf(layout) }],
    }));
  return purchase;
}
