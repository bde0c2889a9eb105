import type { Overrides } from "../../result/override-path.ts";
import { queuesByName } from "../../scenario/parts/queues.ts";
import type { Budget, Scenario } from "../../scenario/scenario.ts";
import { duration, share } from "../../scenario/units/unit.ts";
import type { Runs } from "./runs.ts";

export const namesFault = (budget: Budget): boolean =>
  ("fault" in budget && budget.fault !== undefined) ||
  ("when" in budget && (budget.when?.during ?? budget.when?.after) !== undefined);

/** Removes a file's faults, the budgets that name them, and the actions that answer them. The system stays the same. */
export function withoutWrittenFaults(runs: Runs): Overrides {
  const written = runs.scenarioAt([]) as Scenario;
  if (written.faults.length === 0) return [];
  const others = [
    ...(written.published ? ["published=null"] : []),
    ...withoutAnswers(runs, written),
    "faults=[]",
  ];
  const some = [...written.budgets.filter(namesFault).map(({ id }) => `budgets.${id}=null`), ...others];
  // A reader that keeps only goals hides other budgets, which may name faults, too.
  return keepingSystem(runs, runs.isValid(some) ? some : ["budgets=[]", ...others]);
}

/** Overrides of faults or budgets, after those that keep the values which the file's own faults and budgets imply. */
export function keepingSystem(runs: Runs, overrides: Overrides): Overrides {
  const now = impliedValues(runs.scenarioAt(overrides) as Scenario);
  return [
    ...impliedValues(runs.scenarioAt([]) as Scenario).filter((value) => !now.includes(value)),
    ...overrides,
  ];
}

/** The values whose neutral defaults depend on faults and budgets. */
const impliedValues = ({ sets, queues }: Scenario): Overrides => [
  `sets.count=${sets.count}`,
  `sets.cache.hit=${share.print(sets.cache.hit)}`,
  ...[...queuesByName(queues)].flatMap(([name, { allowedLag }]) =>
    allowedLag === undefined ? [] : `queues.${name}.allowedLag=${duration.print(allowedLag)}`,
  ),
];

/** Turns off the actions from the first fault on. A switch with a time is an action, too, but has another key. */
function withoutAnswers(runs: Runs, { faults, actions, switches = [] }: Scenario): Overrides {
  const firstMs = Math.min(...faults.map(({ at }) => at));
  return actions.flatMap(({ at, ...change }, i) => {
    if (at < firstMs || change.off) return [];
    const off = `actions.${i}.off=true`;
    const place = switches.findIndex((other) => JSON.stringify(other) === JSON.stringify(change));
    return place < 0 || runs.isValid([off]) ? off : `switches.${place}.at=null`;
  });
}
