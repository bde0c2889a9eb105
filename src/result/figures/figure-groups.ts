/** Groups of metrics that several rules need, by their traits. */
import { figureHas, isOn, type NameWith, type WithFigure } from "./budget-figures.ts";

/** The subjects that tell how requests ended. */
export const OUTCOMES = ["responses", "refusals", "failures"] as const;

/** Whether a metric is a share of the requests that errors change. */
export const countsErrors = <Item extends WithFigure>(
  item: Item,
): item is Item & { readonly figure: NameWith<{ subject: (typeof OUTCOMES)[number]; shape: "share" }> } =>
  isOn(item, OUTCOMES, "share");

/** Whether a metric tells for every minute whether requests were answered, or how fast. */
export const judgesAnswers = (item: WithFigure): boolean =>
  figureHas(item, "period", "minute") && isOn(item, [...OUTCOMES, "response time"]);

/** The errors that a share of requests counts. */
export function endingsOf(item: WithFigure): readonly ("refused" | "failed")[] {
  if (isOn(item, "refusals")) return ["refused"];
  return isOn(item, "failures") ? ["failed"] : ["refused", "failed"];
}

/** The subjects of a failover, and those that the lag of replicas decides. */
export const OF_FAILOVER = ["write outage", "lost writes"] as const;
export const OF_REPLICAS = ["replica lag", "stale reads"] as const;

/** Whether a metric depends on the age of messages, or on the lag of replicas. */
export const dependsOnBacklog = (item: WithFigure): boolean =>
  figureHas(item, "about", "messages") || isOn(item, [...OF_REPLICAS, "lost writes"]);
