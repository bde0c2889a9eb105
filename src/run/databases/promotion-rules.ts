import type { Result } from "../../result/result.ts";
import type { Scenario } from "../../scenario/scenario.ts";

/** Patroni's default for `maximum_lag_on_failover` [bytes]. */
const USUAL_LAG_MAX = 2 ** 20;

interface DoubtfulPromotion {
  /** The database, the rule that forbids the promotion, and the rule's key. */
  readonly name: string;
  readonly rule: "candidates" | "lagMax";
  readonly key: string;
  /** Whether the file has that rule. Otherwise it does not say whether its database has. */
  readonly isStated: boolean;
}

/** The promotions of a run that a common rule forbids, unless the file says that its database lacks this rule. */
export const doubtfulPromotions = (
  { databases = {} }: Scenario,
  result: Pick<Result, "databases">,
): DoubtfulPromotion[] =>
  Object.entries(databases).flatMap(([name, { promotion = {} }]) => {
    const { isOutOfSync = false, lackedBytes = 0 } = result.databases?.[name] ?? {};
    const isForbidden = {
      candidates: isOutOfSync && promotion.candidates !== "any",
      lagMax: lackedBytes > (promotion.lagMax ?? USUAL_LAG_MAX),
    };
    return (["candidates", "lagMax"] as const)
      .filter((rule) => isForbidden[rule])
      .map((rule) => ({
        name,
        rule,
        key: `databases.${name}.promotion.${rule}`,
        isStated: promotion[rule] !== undefined,
      }));
  });
