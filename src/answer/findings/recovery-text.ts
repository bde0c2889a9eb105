import { listText } from "../../result/listed.ts";
import { countText, durationText, percentText } from "../../result/number-text.ts";
import { roundedCountText } from "../../result/people-text.ts";

/** What `ask edge` has found, and how its runs differ from the scenario. */
export type RecoveryFinding =
  | {
      /** Durations of a fault or rush, and whether the system recovered from them; null if runs disagree. */
      readonly kind: "recovery";
      /** Text that fits between "if" and a duration: "db stays slow for". */
      readonly lasts: string;
      /** Several faults with the same outcome. */
      readonly faults?: readonly string[];
      readonly tried: readonly { readonly lastsMs: number; readonly isBack: boolean | null }[];
      /** Whether seeds disagreed between these durations. */
      readonly isWide?: boolean;
      /** A change of the system, in words. */
      readonly change?: string;
      /** What must be true for the change. */
      readonly condition?: string | undefined;
      readonly set?: readonly string[];
      /** Longest time until the system had recovered. */
      readonly afterMs?: number;
      /** Messages that were lost in a run with the longest trouble that the system recovered from. */
      readonly lostMessages?: number | undefined;
    }
  /** The system fails at today's load without any trouble, and is well at a share of it. */
  | {
      readonly kind: "overload";
      readonly trouble: string;
      readonly rps: number;
      readonly part?: string | undefined;
      /** The part's utilisation without retries, if only these overload it. */
      readonly usualShare?: number | undefined;
      readonly wellAt: number | null;
    }
  /** The scenario's own run still fails at its end, and also if its last traffic goes on for this long [ms]. */
  | { readonly kind: "staysDown"; readonly forMs: number; readonly hasTrouble: boolean }
  /** The traffic of runs for recovery, which differs from the scenario's [1/s]. */
  | { readonly kind: "heldTraffic"; readonly rps: number; readonly between: readonly [number, number] }
  /** The scenario has several faults, and each run has only one of them. */
  | { readonly kind: "oneAtATime" }
  /** The duration of the trouble in the scenario [ms]. */
  | { readonly kind: "ownLength"; readonly lasts: string; readonly lastsMs: number }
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
          : ` At ${percentText(finding.wellAt, 2)} of that load, ${finding.part?.startsWith("the queue ") ? "the queue keeps up" : "at least 19 in 20 requests get a full answer"}.`;
      const { part = "the system", usualShare } = finding;
      const load = `If a load of ${countText(finding.rps, 2)} requests a second went on`;
      return usualShare === undefined
        ? `${load}, it would be too much for ${part}, even without ${finding.trouble}.${well}`
        : `${load}, retries could overload ${part} at any time, even without ${finding.trouble}. Without retries, ${part} is ${percentText(usualShare, 2)} busy.${well}`;
    }
    case "staysDown":
      return `${finding.hasTrouble ? "The system does not recover in the scenario’s own run" : "Requests fail even without a fault"}. In a run that is ${durationText(finding.forMs)} longer, requests still fail at the end. Ask “why” for the cause, and “cure” for a fix.`;
    case "heldTraffic":
      return `Recovery was tried at a steady ${countText(finding.rps, 2)} requests a second. The scenario has between ${finding.between.map((rps) => countText(rps, 2)).join(" and ")}.`;
    case "ownLength":
      return `In the file, ${finding.lasts} ${durationText(finding.lastsMs)}.`;
    case "fixedBurst":
      return "Not varied: the steps of `background` traffic. To find out how long a burst may last, write it under `rounds`.";
    case "oneAtATime":
      return "Faults were tried one at a time. Together they may do more harm.";
    case "assumedFault":
      return `The scenario has no fault with a duration, so its busiest parts were made to stop answering, one at a time${finding.isInstead ? ", without its own faults" : ""}.`;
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
  const [back, down, unsure] = [those(true), those(false), those(null)];
  const recovers =
    change === undefined
      ? "The system recovers"
      : `${/^[a-z]+ing /.test(change) ? "By" : "With"} ${change}, the system recovers`;
  const even =
    down + unsure === "" && (change !== undefined || (afterMs ?? 0) <= SOON_MS) && !lostMessages
      ? "even "
      : "";
  const sentences = [
    back === ""
      ? ""
      : `${recovers} ${even}if ${lasts} ${back}${down === "" ? list : `, but not if that lasts ${down}`}.`,
    back === "" && down !== "" ? `The system does not recover if ${lasts} ${down}${list}.` : "",
    unsure === ""
      ? ""
      : `Chance decides whether the system recovers if ${back + down === "" ? lasts : "that lasts"} ${unsure}.`,
    finding.isWide
      ? "Chance decides in between, and a rare run may stay down even after the shorter time."
      : "",
    // A queue that throws its backlog away recovers soon.
    afterMs === undefined || (lostMessages && afterMs <= SOON_MS)
      ? ""
      : `In these runs, recovery took up to ${durationText(afterMs, 2)}.`,
    lostMessages && back !== ""
      ? `But in a run with ${back}, about ${roundedCountText(lostMessages)} messages were lost or in the dead-letter queue.`
      : "",
    finding.condition === undefined ? "" : `This assumes that ${finding.condition}.`,
  ];
  return sentences.filter((sentence) => sentence !== "").join(" ");
}
