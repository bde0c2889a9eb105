import { countText, durationText, percentText } from "../../result/number-text.ts";
import { listText } from "../../result/text/listed.ts";
import { roundedCountText } from "../../result/text/people-text.ts";

export interface OverloadedPart {
  readonly name: string;
  readonly isQueue: boolean;
}

/** What `ask edge` has found, and how its runs differ from the scenario. */
export type RecoveryFinding =
  | {
      /** Durations of a fault or spike, and whether the system recovered from them; null if runs disagree. */
      readonly kind: "recovery";
      /** Text that fits between "if" and a duration: "db stays slow for". */
      readonly lasts: string;
      /** Several faults with the same outcome. */
      readonly faults?: readonly string[];
      readonly tried: readonly { readonly lastsMs: number; readonly isBack: boolean | null }[];
      /** Whether seeds disagreed between these durations. */
      readonly isWide?: boolean;
      /** A fix with its `set`, or another load, in words. */
      readonly change?: string;
      /** What must be true for the change. */
      readonly condition?: string | undefined;
      readonly set?: readonly string[];
      /** Longest time until the system had recovered. */
      readonly afterMs?: number;
      /** Messages that were lost in a run with the longest disturbance that the system recovered from. */
      readonly lostMessages?: number | undefined;
    }
  /** The system fails at today's load without any disturbance, and is well at a share of it. */
  | {
      readonly kind: "overload";
      readonly disturbance: string;
      readonly rps: number;
      readonly part?: OverloadedPart | undefined;
      /** The part's utilisation without retries, if only these overload it. */
      readonly usualShare?: number | undefined;
      readonly wellAt: number | null;
    }
  /** The scenario's own run still fails at its end, and also if its last traffic goes on for this long [ms]. */
  | { readonly kind: "staysDown"; readonly forMs: number; readonly hasDisturbance: boolean }
  /** The traffic of runs for recovery, which differs from the scenario's [1/s]. */
  | { readonly kind: "heldTraffic"; readonly rps: number; readonly between: readonly [number, number] }
  /** The scenario has several faults, and each run has only one of them. */
  | { readonly kind: "oneAtATime" }
  /** The duration of the disturbance in the scenario [ms]. */
  | {
      readonly kind: "ownLength";
      readonly lasts: string;
      readonly size: string | undefined;
      readonly lastsMs: number;
    }
  /** The scenario has a burst that is no round. */
  | { readonly kind: "fixedBurst" }
  /** A fault that the scenario lacks. */
  | { readonly kind: "assumedFault"; readonly isInstead: boolean };

export function recoveryText(finding: RecoveryFinding): string {
  switch (finding.kind) {
    case "recovery":
      return durationsText(finding);
    case "overload": {
      const well =
        finding.wellAt === null
          ? ""
          : ` At ${percentText(finding.wellAt, 2)} of that load, ${finding.part?.isQueue ? "the queue keeps up" : "at least 95 % of requests get a complete response"}.`;
      const { usualShare } = finding;
      const part = `${finding.part?.isQueue ? "the queue " : ""}${finding.part?.name ?? "the system"}`;
      const load = `sustained load of ${countText(finding.rps, 2)} requests a second`;
      return usualShare === undefined
        ? `A ${load} would overload ${part}, even without ${finding.disturbance}.${well}`
        : `At a ${load}, retries could overload ${part} at any time, even without ${finding.disturbance}. Without retries, ${part} is ${percentText(usualShare, 2)} busy.${well}`;
    }
    case "staysDown":
      return `${finding.hasDisturbance ? "The system does not recover in the scenario’s own run" : "Requests fail even without a fault"}. In a run that is ${durationText(finding.forMs)} longer, requests still fail at the end. The questions \`why\` and \`cure\` find the cause and a fix.`;
    case "heldTraffic":
      return `Recovery was tested at a steady ${countText(finding.rps, 2)} requests a second. The scenario itself has between ${finding.between.map((rps) => countText(rps, 2)).join(" and ")} requests a second.`;
    case "ownLength":
      return `In the scenario, ${finding.lasts} ${durationText(finding.lastsMs)}${finding.size === undefined ? "" : ` (${finding.size})`}.`;
    case "fixedBurst":
      return "The rates of `background` traffic were not varied. To find out how long a spike can last, write it under `rounds`.";
    case "oneAtATime":
      return "Faults were tested one at a time. Together, their impact may be larger.";
    case "assumedFault":
      return `The scenario has no fault with a duration, so hongbao made its busiest components hang, one at a time${finding.isInstead ? ", and left out its other faults" : ""}.`;
  }
}

/** A recovery that takes longer is no good news [ms]. */
const SOON_MS = 120_000;

/** "The system recovers if db stays slow for 8 s, but not if that lasts 12 s." */
function durationsText(finding: Extract<RecoveryFinding, { kind: "recovery" }>): string {
  const { lasts, faults, tried, change, afterMs, lostMessages } = finding;
  const list = faults === undefined ? "" : `: ${listText(faults, faults.length, "or")}`;
  const those = (state: boolean | null) =>
    listText(
      tried.flatMap(({ lastsMs, isBack }) => (isBack === state ? [durationText(lastsMs, 2)] : [])),
      tried.length,
      "or",
    );
  const back = those(true);
  const down = those(false);
  const unsure = those(null);
  const recovers =
    change === undefined
      ? "The system recovers"
      : `${finding.set === undefined ? `With ${change}` : `Fix: ${change}. With this fix`}, the system recovers`;
  const even =
    down + unsure === "" && (change !== undefined || (afterMs ?? 0) <= SOON_MS) && !lostMessages
      ? "even "
      : "";
  const longest = even !== "" && change === undefined ? " (the longest duration tested)" : "";
  const sentences = [
    back === ""
      ? ""
      : `${recovers} ${even}if ${lasts} ${back}${longest}${down === "" ? list : `, but not if that lasts ${down}`}.`,
    back === "" && down !== "" ? `The system does not recover if ${lasts} ${down}${list}.` : "",
    unsure === ""
      ? ""
      : `If ${back + down === "" ? lasts : "that lasts"} ${unsure}, the system may or may not recover, depending on the seed.`,
    finding.isWide
      ? "The recovery limit lies in between, and varies with the seed. A rare run may not recover even from the shorter duration, and some runs may recover from the longer one."
      : "",
    // A queue that throws its backlog away recovers soon.
    afterMs === undefined || (lostMessages && afterMs <= SOON_MS)
      ? ""
      : `In these runs, recovery took up to ${durationText(afterMs, 2)}.`,
    lostMessages && back !== ""
      ? `However, with a duration of ${back}, about ${roundedCountText(lostMessages)} messages were lost or in the dead-letter queue.`
      : "",
    finding.condition === undefined ? "" : `This assumes that ${finding.condition}.`,
  ];
  return sentences.filter((sentence) => sentence !== "").join(" ");
}
