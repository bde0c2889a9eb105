import { greatest } from "d3-array";
import { countIn } from "../../../findings/form/cells.ts";
import { OUTAGE_MIN_MS } from "../../../result/derived/loss-windows.ts";
import { slowerThan } from "../../../result/derived/people-of.ts";
import { unansweredRequests } from "../../../result/derived/unanswered.ts";
import { durationText } from "../../../result/number-text.ts";
import type { Result, Step } from "../../../result/result.ts";
import { usedSteps } from "../../../result/steps.ts";
import { constant } from "../../../result/text/message.ts";

/** A figure that people watch while they change a system. Less is better. */
export interface KeyFigure {
  readonly kind: "unanswered" | "p99" | "rto" | "lostWrites";
  readonly label: string;
  readonly value: number;
  readonly text: string;
  /** The request type of a p99. */
  readonly step?: Step;
}

/** A smaller change may be chance even with many samples, because slow responses and errors come in bunches. */
const CHANGE_MIN = 0.1;
/** A change must exceed the sampling error by this factor. */
const ERRORS_MIN = 3;

type Measured = readonly [KeyFigure, Result];

/** Whether the values of two runs differ by more than another seed would explain. */
function isBeyondNoise(now: Measured, then: Measured): boolean {
  const [{ kind, value, step }, result] = now;
  const values = [value, then[0].value];
  if (Math.min(...values) > (1 - CHANGE_MIN) * Math.max(...values)) return false;
  if (kind === "rto") return true;
  // A p99 has changed if the number of responses above a time between its two values has.
  const countOf = ([figure, run]: Measured) =>
    step !== undefined ? slowerThan(run, step, (value + then[0].value) / 2).value : figure.value;
  const [a, b] = [countOf(now), countOf(then)];
  // With other traffic, the same share is another count.
  const ratio = step !== undefined ? responsesOf(result, step) / responsesOf(then[1], step) : 1;
  const variance = a * result.scale.k + ratio ** 2 * b * then[1].scale.k;
  return Math.abs(a - ratio * b) >= ERRORS_MIN * Math.sqrt(variance);
}

const responsesOf = ({ histograms, scale }: Result, step: Step): number =>
  scale.k * histograms[step].client.count;

function allFigures(result: Result): KeyFigure[] {
  const counted = (value: number) => ({ value, text: countIn(result, constant(value)).text });
  const latencies = usedSteps(result).flatMap((step): KeyFigure[] => {
    const value = result.latencyMs[step].client.p99;
    return value === null
      ? []
      : [{ kind: "p99", label: `p99 of ${step} responses`, step, value, text: durationText(value) }];
  });
  const ofDatabases = Object.entries(result.databases ?? {}).flatMap(([name, database]): KeyFigure[] => {
    const { rtoMs, lostWrites, isDown } = database;
    // Without any write, nothing was measured.
    if (rtoMs === null) return [];
    const time = durationText(rtoMs);
    const rto = isDown
      ? { value: Number.POSITIVE_INFINITY, text: `over ${time}` }
      : { value: rtoMs, text: time };
    return [
      { kind: "rto", label: `RTO of ${name}`, ...rto },
      { kind: "lostWrites", label: `lost writes of ${name}`, ...counted(lostWrites) },
    ];
  });
  return [
    { kind: "unanswered", label: "errors", ...counted(unansweredRequests(result).value) },
    ...latencies,
    ...ofDatabases,
  ];
}

/** The worst figure of each kind, and its value before the last change if that differs. Databases appear once writes have stopped. */
export function keyFigures(
  result: Result,
  earlier?: Result,
): (KeyFigure & { before: KeyFigure | undefined; isClearChange: boolean })[] {
  const now = allFigures(result);
  const then = earlier === undefined ? [] : allFigures(earlier);
  const hasOutage = [...now, ...then].some(({ kind, value }) =>
    kind === "rto" ? value >= OUTAGE_MIN_MS : kind === "lostWrites" && value > 0,
  );
  return ["unanswered", ...(hasOutage ? ["rto", "lostWrites"] : []), "p99"].flatMap((kind) => {
    const worst = greatest(
      now.filter((figure) => figure.kind === kind),
      ({ value }) => value,
    );
    if (worst === undefined) return [];
    const before = then.find(({ label, text }) => label === worst.label && text !== worst.text);
    const isClearChange = !!before && !!earlier && isBeyondNoise([worst, result], [before, earlier]);
    return { ...worst, before, isClearChange };
  });
}
