import { hasTrait } from "../fault-traits.ts";
import { countText, durationText } from "../number-text.ts";
import { scenarioValue } from "../resolved.ts";
import type { Result } from "../result.ts";
import {
  constant,
  joined,
  msg,
  type Sentence,
  type SourcedNumber,
  sumAt,
  withText,
} from "../text/message.ts";
import { units } from "./kinds.ts";
import type { Need } from "./need.ts";

/** Words for a need: "the database handles 900 writes a second", "it would have to handle 90,000 writes a second". */
interface Words {
  /** `*` is the part's name. */
  readonly who: string;
  readonly has: string;
  readonly would: string;
  readonly unit: string;
}

const OF_DATABASE: Words = {
  who: "database",
  has: "handles",
  would: "would have to handle",
  unit: " a second",
};
const having = (who: string): Words => ({ who, has: "has", would: "would need", unit: "" });
const promoting = (replica: string): Words => ({
  who: "*",
  has: `promotes ${replica}`,
  would: `would have to promote ${replica}`,
  unit: "",
});

/** Whether a need is that of a promotion which a common rule forbids. Without that promotion, the database stays down. */
export const isOfPromotion = ({ key }: Need): boolean => /^databases\..+\.promotion\./.test(key);

/**
 * Limits that a scenario may leave open. Needs up to `any` are met by any machine and not reported. From `few` on, hardly any machine meets
 * them: then there is no verdict until the scenario sets the number.
 */
const KINDS = [
  // A laptop has 4 cores; the usual sizes of rented machines end at 64.
  {
    key: /^(?:services|databases)\.(.+)\.cores$/,
    any: 4,
    few: 64,
    ...units("core"),
    ...having("each server of *"),
  },
  // Published databases do 200,000 reading and 40,000 writing transactions a second on 32 cores; small ones a hundredth.
  { key: /^sets\.storage\.reads$/, any: 5000, few: 200_000, ...units("read"), ...OF_DATABASE },
  { key: /^sets\.storage\.commits$/, any: 500, few: 50_000, ...units("write"), ...OF_DATABASE },
  // Four small servers, and the site of a large company.
  { key: /^sets\.logic\.servers$/, any: 16, few: 1000, ...units("core"), ...having("the request logic") },
  // One process runs 64; a scenario allows at most 10,000.
  { key: /^queues\.(.+)\.consumers$/, any: 64, few: 10_000, ...units("consumer"), ...having("the queue *") },
  // Nearly all services have these protections, so they matter only if they helped.
  {
    key: /^services\.(.+)\.health$/,
    any: 0,
    few: Number.POSITIVE_INFINITY,
    what: "",
    one: "",
    who: "the health checks of *",
    has: "remove failed servers",
    would: "would have to remove failed servers",
    unit: "",
  },
  {
    key: /^services\.(.+)\.queue$/,
    any: 0,
    few: Number.POSITIVE_INFINITY,
    ...units("call"),
    who: "each server of *",
    has: "lets at most",
    would: "would let at most",
    unit: " wait",
  },
  {
    key: /^sets\.cache\.hit$/,
    any: 0,
    few: Number.POSITIVE_INFINITY,
    ...units("% of the read"),
    who: "the cache",
    has: "serves",
    would: "would have to serve",
    unit: "",
  },
  // A service keeps its cache while its servers restart only if the cache is not in their memory.
  {
    key: /^services\.(.+)\.calls\..+\.cache\.location$/,
    any: 0,
    few: Number.POSITIVE_INFINITY,
    what: "",
    one: "",
    who: "the cache of *",
    has: "outlives its servers",
    would: "would have to outlive its servers",
    unit: "",
  },
  {
    key: /^services\.(.+)\.start\.takes$/,
    any: 0,
    few: Number.POSITIVE_INFINITY,
    what: "",
    one: "",
    who: "new servers of *",
    has: "are ready at once",
    would: "would have to be ready at once",
    unit: "",
  },
  // Patroni refuses the first with `synchronous_mode`, and the second by default.
  {
    key: /^databases\.(.+)\.promotion\.candidates$/,
    any: 0,
    few: Number.POSITIVE_INFINITY,
    what: "",
    one: "",
    ...promoting("a replica that was not synchronous"),
  },
  {
    key: /^databases\.(.+)\.promotion\.lagMax$/,
    any: 0,
    few: Number.POSITIVE_INFINITY,
    what: "",
    one: "",
    ...promoting("a replica that lacks over 1 MB of its log"),
  },
  // Users of slow requests wait longer than for a page.
  {
    key: /^client\.timeout$/,
    any: 0,
    few: Number.POSITIVE_INFINITY,
    what: "s",
    one: "",
    who: "clients",
    has: "wait up to",
    would: "would have to wait up to",
    unit: " for each response",
  },
  // The capacity of partners is unknown.
  {
    key: /^partners\.(.+)\.limit$/,
    any: 50,
    few: Number.POSITIVE_INFINITY,
    ...units("call"),
    who: "*",
    has: "can take",
    would: "would have to take",
    unit: " in the busiest second",
  },
];

/** Maximum number of needs in a message. */
const NEEDS_MAX = 3;

/** Rounds a need up to two digits. */
export function roundedUp(most: number): number {
  const whole = Math.ceil(most - 1e-9);
  const step = 10 ** Math.max(0, Math.floor(Math.log10(Math.max(1, whole))) - 1);
  return Math.ceil(whole / step) * step;
}

const kindOf = ({ key }: Need) => KINDS.find((kind) => kind.key.test(key));

/** A need as a share of what few machines have: from 1 on there is no verdict. */
const shareOfRareNeed = (need: Need): number =>
  Math.max(need.aboveMeasured ? 1 : 0, need.most / (kindOf(need)?.few ?? Number.POSITIVE_INFINITY));

/** Needs that hardly any machine meets, the rarest first. */
export const rareNeeds = (needs: readonly Need[]): Need[] =>
  chosen(needs, (need) => shareOfRareNeed(need) >= 1);

/** Needs that not every machine meets, the rarest first. */
export const conditionsOf = (needs: readonly Need[]): Need[] =>
  chosen(needs, (need) => need.aboveMeasured === true || need.most > (kindOf(need)?.any ?? 0));

function chosen(needs: readonly Need[], isRelevant: (need: Need) => boolean): Need[] {
  return needs
    .filter(isRelevant)
    .sort(
      (a, b) =>
        Number(isOfPromotion(b)) - Number(isOfPromotion(a)) || shareOfRareNeed(b) - shareOfRareNeed(a),
    )
    .slice(0, NEEDS_MAX);
}

/**
 * "each server of app has 5 cores", "each of 12 databases would have to do 90,000 reads and 60,000 writes a second".
 *
 * @param figureOf the figure with its place in a result
 */
export function needsSentence(
  needs: readonly Need[],
  how: "has" | "would",
  figureOf: (need: Need) => SourcedNumber = ({ most }) => constant(most),
): Sentence {
  const owners = new Map<
    string,
    { who: string; verb: string; unit: string; parts: number; what: Sentence[] }
  >();
  for (const need of needs) {
    const kind = kindOf(need);
    if (kind === undefined) continue;
    const who = kind.who.replace("*", () => kind.key.exec(need.key)?.[1] ?? "");
    const verb = kind[how];
    const owner = owners.get(who + verb) ?? { who, verb, unit: kind.unit, parts: need.parts ?? 1, what: [] };
    const what = need.most === 1 ? kind.one : kind.what;
    if (need.aboveMeasured) owner.what.push(msg`more cores than were measured`);
    else if (what !== "")
      owner.what.push(msg`${withText(figureOf(need), (count) => countText(count))} ${what}`);
    owners.set(who + verb, owner);
  }
  const clauses = Array.from(owners.values(), ({ who, verb, unit, parts, what }) => {
    const owner: Sentence =
      who !== OF_DATABASE.who
        ? [{ name: who }]
        : parts === 1
          ? ["the database"]
          : msg`each of ${withText(constant(parts), countText)} databases`;
    return what.length === 0 ? msg`${owner} ${verb}` : msg`${owner} ${verb} ${joined(what, " and ")}${unit}`;
  });
  return joined(clauses, ", and ");
}

/** Needs of parts without a limit in the scenario: "database" and "needs 900 writes a second". A slowed part needs more than it gets. */
export function usedWithoutLimit(result: Result): { who: string; used: Sentence }[] {
  const { needs = [] } = result;
  return needs.flatMap((need, place) => {
    const kind = kindOf(need);
    if (kind === undefined || kind.any === 0 || need.most === 0) return [];
    const name = kind.key.exec(need.key)?.[1] ?? "";
    const figure = withText(sumAt(result, "needs", place, "most"), (count) => countText(count));
    const what = need.most === 1 ? kind.one : kind.what;
    return [
      {
        who: name || kind.who,
        used: isSlowed(result, need)
          ? msg`needs a capacity of ${figure} ${what}${kind.unit} to keep up when it is slowed`
          : msg`needs ${figure} ${what}${kind.unit}`,
      },
    ];
  });
}

const isSlowed = ({ incidents = [] }: Result, need: Need): boolean =>
  kindOf(need)?.who === OF_DATABASE.who && incidents.some((one) => hasTrait(one, "slows setDatabase"));

/** Follows needs that are far above the traffic, because a fault slows a database. */
export const whenSlowedText = (result: Result, needs: readonly Need[]): string =>
  needs.some((need) => isSlowed(result, need))
    ? ". A database needs that much to keep up when a fault slows it"
    : "";

/** "Not set in the file: `services.app.cores`" */
export const keysSentence = (needs: readonly Need[]): Sentence =>
  msg`Not set in the file: ${{ name: needs.map(({ key }) => `\`${key}\``).join(", ") }}`;

/** `needsSentence` with the places of the figures in a result. */
export const needsTold = (result: Result, needs: readonly Need[], how: "has" | "would"): Sentence =>
  needsSentence(needs, how, (need) => sumAt(result, "needs", result.needs?.indexOf(need) ?? 0, "most"));

/** Limits that the file does not set, if requests failed because of them. */
export const defaultLimits = (result: Result): Sentence =>
  joined(
    [defaultQueues(result), defaultTimeout(result)].filter((sentence) => sentence.length > 0),
    " ",
  );

/** A default that decides a budget has a line of its own. */
const isDeciding = ({ goals = [] }: Result, key: string): boolean =>
  goals.some(({ defaults }) => !defaults?.isLimited && defaults?.keys.some((one) => one.key === key));

/** "The timeout of 1 s for calls to databases is a default (network.callTimeout)." */
function defaultTimeout(result: Result): Sentence {
  const key = "network.callTimeout";
  const silent = scenarioValue(result, "silent");
  const isDefault = Array.isArray(silent) && silent.includes(key);
  if (!isDefault || isDeciding(result, key) || sumAt(result, "totals", "*", "failed", "call").value === 0)
    return [];
  const timeout = sumAt(result, "scenario", "resolved", "network", "callTimeout");
  return msg`The timeout of ${withText(timeout, (ms) => durationText(ms))} for calls to databases is a default (${{ name: key }}).`;
}

/** "A server refuses further calls when 100 are waiting. This limit is a default (services.web.queue)", if calls were refused. */
function defaultQueues(result: Result): Sentence {
  const { needs = [] } = result;
  const queues = needs
    .filter(({ key }) => /^services\..+\.queue$/.test(key) && !isDeciding(result, key))
    .slice(0, NEEDS_MAX);
  const [first] = queues;
  if (first === undefined) return [];
  const most = withText(sumAt(result, "needs", needs.indexOf(first), "most"), (count) => countText(count));
  return msg`A server refuses further calls when ${most} are waiting. This limit is a default (${{ name: queues.map(({ key }) => key).join(", ") }}).`;
}
