import type { Result } from "../../result/result.ts";
import type { Scenario } from "../../scenario/scenario.ts";

/** Patroni's default for `maximum_lag_on_failover` [bytes]. */
const USUAL_LAG_MAX = 2 ** 20;

interface DoubtfulPromotion {
  /** The key of the rule that forbids it. */
  readonly key: string;
  /** Whether the file has that rule. Otherwise it does not say whether its database has. */
  readonly isStated: boolean;
}

/** The promotions of a run that a common rule forbids, unless the file says that its database lacks this rule. */
export const doubtfulPromotions = (
  { databases = {} }: Scenario,
  result: Pick<Result, "databases">,
): DoubtfulPromotion[] =>
  Object.entries(databases).flatMap(([name, { promotion: { candidates, lagMax } = {} }]) => {
    const { isOutOfSync = false, lackedBytes = 0 } = result.databases?.[name] ?? {};
    const key = `databases.${name}.promotion`;
    return [
      ...(isOutOfSync && candidates !== "any"
        ? [{ key: `${key}.candidates`, isStated: candidates !== undefined }]
        : []),
      ...(lackedBytes > (lagMax ?? USUAL_LAG_MAX)
        ? [{ key: `${key}.lagMax`, isStated: lagMax !== undefined }]
        : []),
    ];
  });
