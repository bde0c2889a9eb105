import { greatest } from "d3-array";
import { countIn } from "../../../findings/form/cells.ts";
import { OUTAGE_MIN_MS } from "../../../result/derived/loss-windows.ts";
import { unansweredRequests } from "../../../result/derived/unanswered.ts";
import { durationText } from "../../../result/number-text.ts";
import type { Result } from "../../../result/result.ts";
import { usedSteps } from "../../../result/steps.ts";
import { constant } from "../../../result/text/message.ts";

/** A figure that people watch while they change a system. Less is better. */
export interface KeyFigure {
  readonly kind: "unanswered" | "p99" | "rto" | "lostWrites";
  readonly label: string;
  readonly value: number;
  readonly text: string;
}

function allFigures(result: Result): KeyFigure[] {
  const counted = (value: number) => ({ value, text: countIn(result, constant(value)).text });
  const latencies = usedSteps(result).flatMap((step): KeyFigure[] => {
    const value = result.latencyMs[step].client.p99;
    return value === null
      ? []
      : [{ kind: "p99", label: `p99 of ${step} responses`, value, text: durationText(value) }];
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
): (KeyFigure & { before: KeyFigure | undefined })[] {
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
    return { ...worst, before: then.find(({ label, text }) => label === worst.label && text !== worst.text) };
  });
}
