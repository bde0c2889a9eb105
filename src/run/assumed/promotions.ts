import { isOn } from "../../result/figures/budget-figures.ts";
import { OF_REPLICAS } from "../../result/figures/figure-groups.ts";
import type { Budget } from "../../scenario/scenario.ts";
import { doubtfulPromotions } from "../databases/promotion-rules.ts";
import type { AssumptionSource } from "./source.ts";

/** Patroni refuses the first promotion with `synchronous_mode`, and the second by default. */
const RULES = {
  candidates: { replica: "was not synchronous", usual: "sync", lenient: "any" },
  lagMax: { replica: "lacks over 1 MB of its log", usual: "1MB", lenient: "none" },
};

const isOnReplication = (budget: Budget): boolean => isOn(budget, [...OF_REPLICAS, "lost writes"]);

/** Without a rule in `promotion`, any replica is promoted. With the usual rule, the database would stay down. */
export const unrestrictedPromotion: AssumptionSource = (budget, _figure, { world, result }) =>
  doubtfulPromotions(world.params.scenario, result).flatMap(({ name, rule, key, isStated }) => {
    // A database that stays down loses no more writes, and has no more lag.
    if (isStated || isOnReplication(budget)) return [];
    const { replica, usual, lenient } = RULES[rule];
    return {
      key,
      text: `${name} promotes a replica that ${replica}`,
      advice: `Patroni can refuse that. If your database does, set ${key}=${usual}, and otherwise ${lenient}.`,
      usual: [`${key}=${usual}`],
    };
  });
