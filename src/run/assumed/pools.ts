import type { Budget } from "../../scenario/scenario.ts";
import type { ObservedRun } from "../observe/observed.ts";
import { partsBehind } from "../parts-behind.ts";
import { isAboutRequests } from "./about-requests.ts";
import type { AssumptionSource } from "./source.ts";

/** With `whenFull: wait` alone, a pool treats a refused connection like a busy one. Most real pools pass the error on. */
export const waitingPool: AssumptionSource = (budget, _, run) =>
  poolsOf(budget, run).flatMap(({ from, to, outageWaits }) => {
    const whenDown = run.world.params.scenario.services?.[from]?.calls[to]?.whenDown;
    if (outageWaits === 0 || whenDown !== undefined) return [];
    const key = `services.${from}.calls.${to}.whenDown`;
    return {
      key,
      text: `the pool of ${from} lets calls wait while ${to} is down or being promoted`,
      advice: `With node-postgres or PgBouncer, calls fail at once while ${to} is down, so set ${key}=fail. With HikariCP, set it to wait.`,
      usual: [`${key}=fail`],
    };
  });

/** The pools in each region of the services that a budget's requests need; none for a budget that is not about requests. */
function poolsOf(budget: Budget, { world }: ObservedRun) {
  if (!isAboutRequests(budget)) return [];
  const needed = partsBehind(budget, world.params.scenario);
  return world.edges
    .flatMap(({ services }) => services?.pools ?? [])
    .filter(({ from }) => needed === "all" || needed.has(from));
}
