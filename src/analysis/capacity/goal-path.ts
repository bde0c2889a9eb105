import { budgetOf, stepsOfGoal } from "../../findings/first-screen/budget-words.ts";
import { callEnds } from "../../result/component-id.ts";
import { timedQueue } from "../../result/figures/target.ts";
import { hasNoHeadroom, headroomByPart } from "../../result/parts/headroom.ts";
import type { ResourceId } from "../../result/parts/utilisation.ts";
import type { Result } from "../../result/result.ts";
import { queuesByName } from "../../scenario/parts/queues.ts";
import { queueName, reachOfSteps } from "../../scenario/reasoning/failures/reach.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { callsOfService, serviceOf } from "../../scenario/services/work.ts";

/** Selects the resources that the requests or messages of a budget wait for. Any resource may matter to another kind of budget. */
export function pathOfGoal(
  scenario: Scenario,
  result: Result,
  id: string,
): (resource: ResourceId) => boolean {
  const goal = result.goals?.find((one) => one.id === id);
  const queue = goal && timedQueue(budgetOf(result, goal));
  const steps = goal ? stepsOfGoal(result, goal) : [];
  const isOfQueue = typeof queue === "string";
  if (!isOfQueue && steps.length === 0) return () => true;

  const reaches = reachOfSteps(scenario);
  const { calls = "" } = (isOfQueue && queuesByName(scenario.queues).get(queue)) || {};
  const used = new Set(
    isOfQueue
      ? [queueName(queue), serviceOf(calls)]
      : steps.flatMap((step) => [...(reaches.get(step)?.uses ?? [])]),
  );
  // Consumers wait for all that they call. The threads of a saturated service may all wait for the callees of other requests.
  const saturated = headroomByPart(result).flatMap((room) => (hasNoHeadroom(room) ? room.load.name : []));
  for (const name of used)
    if (isOfQueue || saturated.includes(name))
      for (const callee of callsOfService(scenario.services?.[name])) used.add(callee);
  return ({ kind: { family }, name }) => {
    if (family === "queues") return used.has(queueName(name));
    if (family === "calls") return used.has(callEnds(name).at(-1) ?? "");
    return family === "services" || family === "partners" ? used.has(name) : !isOfQueue;
  };
}
