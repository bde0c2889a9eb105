/** What the end of a run has cut off, so that its met goals say little. */

import { max, sum } from "d3-array";
import { withoutPlace } from "../../result/component-id.ts";
import { endMsOf } from "../../result/derived/end-of-fault.ts";
import { lastPartWindow } from "../../result/derived/last-window.ts";
import { LOSS_WINDOW_MS, REPORTED_MIN } from "../../result/derived/loss-windows.ts";
import { lostIn } from "../../result/derived/unanswered.ts";
import { isOn } from "../../result/figures/budget-figures.ts";
import { durationText } from "../../result/number-text.ts";
import { metricsOfRow, utilisationRows } from "../../result/parts/utilisation.ts";
import { isJsonRecord, scenarioList, scenarioValue, textMember } from "../../result/resolved.ts";
import type { Incident, Result } from "../../result/result.ts";
import { serversOf } from "../../result/servers.ts";
import { hasPackets, stepsOf, stepsOfBudget } from "../../result/steps.ts";
import { minus, msg, type Sentence, sumAt, withText } from "../../result/text/message.ts";
import { budgetOf } from "../first-screen/budget-words.ts";
import { partLabel } from "../first-screen/words.ts";
import { windowAt } from "../moments/moment.ts";
import { goalsText } from "./verdict-text.ts";

/** "a fault that causes errors began only 4 s before the end, so a longer run may miss budgets" */
export function cutOffText(result: Result): Sentence | undefined {
  const update = unfinishedUpdateText(result);
  const what =
    (update && msg`${update} when the run ended`) ??
    lateFault(result) ??
    lastingFault(result) ??
    laterSpike(result) ??
    fillingQueue(result) ??
    pendingScaleDown(result);
  return what && msg`${what}, so a longer run may miss budgets`;
}

function unfinishedUpdateText(result: Result): Sentence | undefined {
  const update = result.incidents?.find(({ updatedAfterMs }) => updatedAfterMs === null);
  return update && msg`the update of ${{ name: partLabel(result, update.part) }} had not finished`;
}

/** Within this time, timeouts and retries may not have shown the impact of a fault yet [ms]. */
const SOON_MS = 30_000;

const isLosing = ({ harm: impact }: Incident): boolean => impact?.kind === "unanswered";

function lateFault(result: Result): Sentence | undefined {
  const { incidents = [], clock } = result;
  // A fault that lasts for most of a short run needs no warning.
  const lastMs = Math.max(clock.toMs - LOSS_WINDOW_MS, (clock.fromMs + clock.toMs) / 2);
  const place = incidents.findIndex(
    (fault) =>
      fault.atMs > clock.toMs - SOON_MS &&
      fault.atMs < clock.toMs &&
      (endMsOf(result, fault) ?? Number.POSITIVE_INFINITY) > clock.toMs &&
      (isLosing(fault) || (fault.untilMs === null && fault.atMs > lastMs)),
  );
  const fault = incidents[place];
  if (fault === undefined) return undefined;
  const lasted = minus(sumAt(result, "clock", "toMs"), sumAt(result, "incidents", place, "atMs"));
  return msg`a fault ${isLosing(fault) ? "that causes errors" : "without a duration"} began only ${withText(lasted, (ms) => durationText(ms))} before the run ended`;
}

/** A fault without an end. A goal on the whole run may be met only thanks to the time before it. */
function lastingFault(result: Result): Sentence | undefined {
  const { incidents = [], goals = [], clock, scale } = result;
  const fault = incidents.find((one) => one.untilMs === null && isLosing(one));
  if (fault === undefined || hasPackets(result)) return undefined;
  // The first losses may have ended with a reaction to the fault.
  const span = [windowAt(result, (fault.atMs + clock.toMs) / 2), windowAt(result, clock.toMs)] as const;
  const goal = goals.find((one) => {
    const budget = budgetOf(result, one);
    if (!isOn(one, "responses", "share") || one.isKept !== true || budget?.when !== undefined) return false;
    const covered = stepsOfBudget(result, budget);
    const lost = sum(covered, (step) => lostIn(result, step, span).value);
    const offered = sum(covered, (step) => sum(result.series.steps[step].offered.slice(...span)));
    return lost >= REPORTED_MIN * scale.k && lost > (1 - (one.min ?? 0)) * offered;
  });
  return (
    goal &&
    msg`a fault has not ended, and the error rate is still higher than ${{ name: goalsText([goal.id]) }} allows`
  );
}

/** A spike after the file's own end. Files of the gala share the rounds of the whole evening. */
function laterSpike(result: Result): Sentence | undefined {
  const endMs = Number(scenarioValue(result, "run", "to"));
  const spike = (hasPackets(result) ? [] : stepsOf(result))
    .flatMap((step) => scenarioList(result, "traffic", step, "rounds"))
    .find(({ at }) => Number(at) >= endMs);
  return (
    spike && msg`the spike “${{ name: textMember(spike, "name") }}” begins only after the end of the run`
  );
}

/** A queue that fills up gets at least this many times the messages that it handles. */
const BEHIND = 1.1;
/** A queue that fills up has at least this share of its places taken. */
const FILLED = 0.1;

/** A queue whose consumers fall behind at the end. Once it is full, the requests that publish to it fail. */
function fillingQueue(result: Result): Sentence | undefined {
  const last = lastPartWindow(result);
  const filling = (hasPackets(result) ? [] : utilisationRows(result, "queues")).find((row) => {
    const atEnd = (metric: string) => metricsOfRow(result, row)[metric]?.[last] ?? 0;
    const isBehind = atEnd("publishedRps") > BEHIND * atEnd("doneRps") && atEnd("placesUtilisation") > FILLED;
    return isBehind && scenarioValue(result, "queues", row.name, "whenFull") === "refuse";
  });
  return filling && msg`the queue ${{ name: filling.name }} was filling up at the end`;
}

/** A rule stops servers for certain if they are less busy than this share of its target. */
const IDLE = 0.7;

/** A scaling rule that has never acted, although it has more servers than it wants. It waits before it stops any. */
function pendingScaleDown(result: Result): Sentence | undefined {
  const { series, timeline } = result;
  const last = lastPartWindow(result);
  const services = scenarioValue(result, "services");
  const name = Object.keys(isJsonRecord(services) ? services : {}).find((service) => {
    const setting = (...path: string[]) => scenarioValue(result, "services", service, ...path);
    const { count, scaling } = serversOf(result, service);
    const isOwn = (part: string) => withoutPlace(part) === service;
    const used = max(
      Object.entries(series.parts.services ?? {}).filter(([part]) => isOwn(part)),
      ([, metrics]) => metrics[`${setting("scaling", "by")}Utilisation`]?.[last] ?? undefined,
    );
    return (
      setting("scaling", "down", "select") !== "disabled" &&
      count > (scaling?.min ?? count) &&
      (used ?? 1) < IDLE * Number(setting("scaling", "target")) &&
      !timeline.some(({ kind, part }) => kind === "scale" && isOwn(part))
    );
  });
  return name === undefined
    ? undefined
    : msg`the autoscaler of ${{ name }} will remove servers after the end of the run`;
}
