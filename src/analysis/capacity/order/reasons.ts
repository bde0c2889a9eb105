/** Why each purchase of the recommended option is needed. */
import { groups, least, sort, sum } from "d3-array";
import type { CaseResult, Choice, OrderItem, Shortfall } from "../../../result/capacity/order.ts";
import { awaitAll } from "../../../run/await-all.ts";
import type { Case } from "./cases.ts";
import { countIn, covers, type Layout, withCounts } from "./layout.ts";
import type { Purchase, Purchases } from "./purchases.ts";
import type { Size } from "./sizes.ts";

/**
 * The purchases of a layout, each with its items and with the result of a system that lacks it. It takes at most one run for each purchase.
 *
 * @param steps the options that the search has found on its way to the layout, the smallest first
 */
export async function purchasesIn(
  purchases: Purchases,
  layout: Layout,
  steps: readonly Purchase[],
): Promise<NonNullable<Choice["purchases"]>> {
  const { layouts } = purchases;
  const items = layouts.itemsOf(layout);
  // Stages have added these side by side, so their order is chance.
  const refuted = sort(purchases.refuted, (one) =>
    JSON.stringify([layouts.overridesOf(one.layout), one.caseResult]),
  );
  // The maximum of a scaling rule rises with its minimum, so both are one purchase.
  const separable = groups(
    layouts.grownIn(layout),
    (size) => size.scales ?? size.follows ?? (layouts.isFollowed(size) ? size.key : size),
  )
    .map(([, sizes]) => ({ sizes, rest: withCounts(layout, sizes, ({ today }) => today) }))
    .filter(({ rest }) => layouts.isValid(rest));
  const remaining = separable.map(({ rest }) => layouts.itemsOf(rest));
  const owners = items.map((item) => remaining.findIndex((some) => !hasItem(some, item)));
  return awaitAll(
    separable.flatMap(({ sizes, rest }, index) => {
      const owned = owners.flatMap((owner, item) => (owner === index ? item : []));
      if (owned.length === 0) return [];
      return shortfallOf(purchases, { layout, sizes, rest }, steps, refuted).then((without) => ({
        items: owned,
        without,
      }));
    }),
  );
}

const hasItem = (items: readonly OrderItem[], { key, region, campus }: OrderItem): boolean =>
  items.some((item) => item.key === key && item.region === region && item.campus === campus);

/** A layout, one of its purchases, and the layout without that purchase. */
interface Omission {
  readonly layout: Layout;
  readonly sizes: readonly Size[];
  readonly rest: Layout;
}

/** The result without a purchase, preferably in the case for which the search first made it. */
async function shortfallOf(
  purchases: Purchases,
  omission: Omission,
  steps: readonly Purchase[],
  refuted: Purchases["refuted"],
): Promise<Shortfall | undefined> {
  const cases = steps
    .filter((step) => omission.sizes.some((size) => countIn(step.layout, size) > size.today))
    .map(({ column }) => column);
  const [first] = cases;
  if (first === undefined) return undefined;
  const known = refutationsIn(refuted, first, omission);
  const knownMiss = known.find(({ verdict }) => verdict === "missed");
  if (knownMiss) return knownMiss;
  // The verdict after a failure may take several runs, and the search has tried to leave out each purchase that it made for a failure.
  const run = first.kind === "failure" ? undefined : await purchases.finding(omission.rest, first, "run");
  const all = [
    ...(run ? [shortfallIn(run.caseResult)] : []),
    ...cases.flatMap((column) => refutationsIn(refuted, column, omission)),
  ];
  return least(all, ({ verdict }) => CLEAREST_FIRST.indexOf(verdict));
}

const CLEAREST_FIRST: readonly Shortfall["verdict"][] = ["missed", "overloaded", "undecided", "met"];

/** The search's results for systems that were not enough, although they had all the other purchases. The smallest system comes first. */
function refutationsIn(
  refuted: Purchases["refuted"],
  column: Case,
  { layout, sizes, rest }: Omission,
): Shortfall[] {
  const amountIn = (some: Layout) => sum(sizes, (size) => countIn(some, size));
  return refuted
    .filter(
      (one) => one.caseResult.case === column.kind && covers(one.layout, rest) && !covers(one.layout, layout),
    )
    .sort((a, b) => amountIn(a.layout) - amountIn(b.layout))
    .map(({ caseResult }) => shortfallIn(caseResult));
}

const shortfallIn = ({ case: kind, verdict, goals, failure }: CaseResult): Shortfall => ({
  case: kind,
  verdict,
  goals,
  failure,
});
