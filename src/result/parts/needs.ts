/** Decides which needs of a run matter. A *need* is what a run took of something that its scenario does not set. `needs-text.ts` has the words. */
import { hasTrait } from "../fault-traits.ts";
import { scenarioValue } from "../resolved.ts";
import type { Result } from "../result.ts";
import { sumAt } from "../text/message.ts";
import type { Need } from "./need.ts";

interface Rule {
  /** Its group is the component's name. */
  readonly key: RegExp;
  /** For a capacity: any machine meets a need up to this, so it is not reported. Other needs are always reported. */
  readonly commonMax?: number;
  /** Hardly any machine meets a need of this or more. There is then no verdict until the scenario sets the key. */
  readonly rareMin?: number;
}

const RULES = {
  // A laptop has 4 cores; the usual sizes of rented machines end at 64.
  cores: { key: /^(?:services|databases)\.(.+)\.cores$/, commonMax: 4, rareMin: 64 },
  // Published databases do 200,000 reading and 40,000 writing transactions a second on 32 cores; small ones a hundredth.
  reads: { key: /^sets\.storage\.reads$/, commonMax: 5000, rareMin: 200_000 },
  writes: { key: /^sets\.storage\.commits$/, commonMax: 500, rareMin: 50_000 },
  // Four small servers, and the site of a large company.
  logic: { key: /^sets\.logic\.servers$/, commonMax: 16, rareMin: 1000 },
  // One process runs 64; a scenario allows at most 10,000.
  consumers: { key: /^queues\.(.+)\.consumers$/, commonMax: 64, rareMin: 10_000 },
  // The capacity of partners is unknown.
  partnerLimit: { key: /^partners\.(.+)\.limit$/, commonMax: 50 },
  // Nearly all services have these protections, so they matter only if they helped.
  healthChecks: { key: /^services\.(.+)\.health$/ },
  serverQueue: { key: /^services\.(.+)\.queue$/ },
  cacheHits: { key: /^sets\.cache\.hit$/ },
  // A service keeps its cache while its servers restart only if the cache is not in their memory.
  cacheLocation: { key: /^services\.(.+)\.calls\..+\.cache\.location$/ },
  startTime: { key: /^services\.(.+)\.start\.takes$/ },
  consumerStart: { key: /^queues\.(.+)\.start\.takes$/ },
  // Only older results have these two, which are assumptions of a pass now.
  asyncPromotion: { key: /^databases\.(.+)\.promotion\.candidates$/ },
  laggingPromotion: { key: /^databases\.(.+)\.promotion\.lagMax$/ },
  // Users of slow requests wait longer than for a page.
  clientTimeout: { key: /^client\.timeout$/ },
} satisfies Record<string, Rule>;

export type NeedKind = keyof typeof RULES;

/** Undefined for a key that this version does not know. */
export const kindOfNeed = ({ key }: Need): NeedKind | undefined =>
  (Object.keys(RULES) as NeedKind[]).find((kind) => RULES[kind].key.test(key));

const ruleOf = ({ key }: Need): Rule | undefined => Object.values(RULES).find((rule) => rule.key.test(key));

/** Undefined if the key names no component. */
export const componentOfNeed = (need: Need): string | undefined => ruleOf(need)?.key.exec(need.key)?.[1];

export const isOfSetDatabase = ({ key }: Need): boolean => key.startsWith("sets.storage.");

/** Maximum number of needs in a message. */
const NEEDS_MAX = 3;

/** Rounds a need up to two digits. */
export function roundedUp(most: number): number {
  const whole = Math.ceil(most - 1e-9);
  const step = 10 ** Math.max(0, Math.floor(Math.log10(Math.max(1, whole))) - 1);
  return Math.ceil(whole / step) * step;
}

/** A need as a share of what few machines have: from 1 on there is no verdict. */
const shareOfRareNeed = (need: Need): number =>
  Math.max(need.aboveMeasured ? 1 : 0, need.most / (ruleOf(need)?.rareMin ?? Number.POSITIVE_INFINITY));

/** Needs that hardly any machine meets, the rarest first. */
export const rareNeeds = (needs: readonly Need[]): Need[] =>
  chosen(needs, (need) => shareOfRareNeed(need) >= 1);

/** Needs that not every machine meets, the rarest first. */
export const conditionsOf = (needs: readonly Need[]): Need[] =>
  chosen(needs, (need) => need.aboveMeasured === true || need.most > (ruleOf(need)?.commonMax ?? 0));

function chosen(needs: readonly Need[], isRelevant: (need: Need) => boolean): Need[] {
  return needs
    .filter(isRelevant)
    .sort((a, b) => shareOfRareNeed(b) - shareOfRareNeed(a))
    .slice(0, NEEDS_MAX);
}

/** What a run used of the capacities that have no limit. */
export const capacityNeeds = ({ needs = [] }: Result): Need[] =>
  needs.filter((need) => ruleOf(need)?.commonMax !== undefined && need.most > 0);

/** Whether a need is far above the traffic, because a fault slows its database. */
export const isSlowed = ({ incidents = [] }: Result, need: Need): boolean =>
  isOfSetDatabase(need) && incidents.some((one) => hasTrait(one, "slows setDatabase"));

/** A default that decides a budget has a line of its own. */
const isDeciding = ({ goals = [] }: Result, key: string): boolean =>
  goals.some(({ defaults }) => !defaults?.isLimited && defaults?.keys.some((one) => one.key === key));

export const CALL_TIMEOUT_KEY = "network.callTimeout";

/** Whether calls to databases failed at a timeout that the file does not set. */
export function hasHitDefaultTimeout(result: Result): boolean {
  const silent = scenarioValue(result, "silent");
  const isDefault = Array.isArray(silent) && silent.includes(CALL_TIMEOUT_KEY);
  return (
    isDefault &&
    !isDeciding(result, CALL_TIMEOUT_KEY) &&
    sumAt(result, "totals", "*", "failed", "call").value > 0
  );
}

/** The queues of servers that refused calls at a length that the file does not set. */
export const fullDefaultQueues = (result: Result): Need[] =>
  chosen(result.needs ?? [], (need) => kindOfNeed(need) === "serverQueue" && !isDeciding(result, need.key));
