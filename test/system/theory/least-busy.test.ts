import { expect, test } from "vitest";
import { ENDING_OK } from "../../../src/model/services/link.ts";
import { served } from "../../model/services/served.ts";

/** Share of the calls that find all places taken (Erlang B). */
function erlangB(places: number, load: number): number {
  let blocked = 1;
  for (let n = 1; n <= places; n++) blocked = (load * blocked) / (n + load * blocked);
  return blocked;
}

test("the least busy of all servers has a free place as long as there is any: Erlang B for all places together", () => {
  const refused = (choose: string) => {
    const system = served(
      `game: {servers: 10, threads: 5, queue: 0, choose: ${choose}, does: [wait: {exponential: 1s}]}`,
    );
    system.flow("game", 45, 0, 2_000_000);
    system.sim.runIdle();
    const all = system.endings.reduce((sum, count) => sum + (count ?? 0), 0);
    return 1 - (system.endings[ENDING_OK] ?? 0) / all;
  };
  const law = erlangB(50, 45);
  expect(Math.abs(refused("leastBusy") / law - 1)).toBeLessThan(0.1);
  expect(refused("twoChoices")).toBeGreaterThan(1.5 * law);
});
