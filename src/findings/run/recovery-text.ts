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

type FindingOf<Kind> = Extract<RecoveryFinding, { kind: Kind }>;

export function recoveryText(finding: RecoveryFinding): string {
  switch (finding.kind) {
    case "recovery":
      return durationsText(finding);
    case "overload":
      return overloadText(finding);
    case "staysDown": {
      const problem = finding.hasDisturbance
        ? "The system does not recover in the scenario’s own run"
        : "Requests fail even without a fault";
      return `${problem}. In a run that is ${durationText(finding.forMs)} longer, requests still fail at the end. The questions \`why\` and \`cure\` find the cause and a fix.`;
    }
    case "heldTraffic": {
      const range = finding.between.map((rps) => countText(rps, 2)).join(" and ");
      return `Recovery was tested at a steady ${countText(finding.rps, 2)} requests a second. The scenario itself has between ${range} requests a second.`;
    }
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

function overloadText({
  disturbance,
  rps,
  part,
  usualShare,
  wellAt: safeShare,
}: FindingOf<"overload">): string {
  const component = part?.isQueue ? `the queue ${part.name}` : (part?.name ?? "the system");
  const load = `sustained load of ${countText(rps, 2)} requests a second`;
  const overload =
    usualShare === undefined
      ? `A ${load} would overload ${component}, even without ${disturbance}.`
      : `At a ${load}, retries could overload ${component} at any time, even without ${disturbance}. Without retries, ${component} is ${percentText(usualShare, 2)} busy.`;
  if (safeShare === null) return overload;
  const health = part?.isQueue ? "the queue keeps up" : "at least 95 % of requests get a complete response";
  return `${overload} At ${percentText(safeShare, 2)} of that load, ${health}.`;
}

/** A recovery that takes longer is no good news [ms]. */
const SOON_MS = 120_000;

/** The tested durations by their outcome, each as a text such as "8 s or 12 s". Undefined if no duration has that outcome. */
interface Durations {
  readonly recovered: string | undefined;
  readonly stayedDown: string | undefined;
  readonly varied: string | undefined;
}

/** "The system recovers if db stays slow for 8 s, but not if that lasts 12 s." Sentences with its caveats follow. */
function durationsText(finding: FindingOf<"recovery">): string {
  const { lasts, tried, isWide, afterMs: recoveryMs, lostMessages, condition } = finding;
  const durations = {
    recovered: durationsWith(tried, true),
    stayedDown: durationsWith(tried, false),
    varied: durationsWith(tried, null),
  };
  const { recovered, stayedDown, varied } = durations;
  const sentences: string[] = [];
  if (recovered) sentences.push(recoversText(finding, durations));
  else if (stayedDown)
    sentences.push(`The system does not recover if ${lasts} ${stayedDown}${faultsText(finding)}.`);
  if (varied) {
    const subject = sentences.length === 0 ? lasts : "that lasts";
    sentences.push(`If ${subject} ${varied}, the system may or may not recover, depending on the seed.`);
  }
  if (isWide)
    sentences.push(
      "The recovery limit lies in between, and varies with the seed. A rare run may not recover even from the shorter duration, and some runs may recover from the longer one.",
    );
  // A quick recovery is not worth reporting if a queue reached it by dropping its backlog.
  if (recoveryMs !== undefined && (recoveryMs > SOON_MS || !lostMessages))
    sentences.push(`In these runs, recovery took up to ${durationText(recoveryMs, 2)}.`);
  if (recovered && lostMessages)
    sentences.push(
      `However, with a duration of ${recovered}, about ${roundedCountText(lostMessages)} messages were lost or in the dead-letter queue.`,
    );
  if (condition !== undefined) sentences.push(`This assumes that ${condition}.`);
  return sentences.join(" ");
}

function durationsWith(tried: FindingOf<"recovery">["tried"], outcome: boolean | null): string | undefined {
  const texts = tried
    .filter(({ isBack }) => isBack === outcome)
    .map(({ lastsMs }) => durationText(lastsMs, 2));
  return texts.length === 0 ? undefined : listText(texts, tried.length, "or");
}

function recoversText(finding: FindingOf<"recovery">, { recovered, stayedDown, varied }: Durations): string {
  const { lasts, change, afterMs: recoveryMs = 0, lostMessages } = finding;
  const recovers = `${subjectText(finding)} recovers`;
  if (stayedDown) return `${recovers} if ${lasts} ${recovered}, but not if that lasts ${stayedDown}.`;
  const isGoodNews = !varied && !lostMessages && (change !== undefined || recoveryMs <= SOON_MS);
  if (!isGoodNews) return `${recovers} if ${lasts} ${recovered}${faultsText(finding)}.`;
  const remark = change === undefined ? " (the longest duration tested)" : "";
  return `${recovers} even if ${lasts} ${recovered}${remark}${faultsText(finding)}.`;
}

function subjectText({ change, set: overrides }: FindingOf<"recovery">): string {
  if (change === undefined) return "The system";
  return overrides === undefined ? `With ${change}, the system` : `Fix: ${change}. With this fix, the system`;
}

const faultsText = ({ faults }: FindingOf<"recovery">): string =>
  faults === undefined ? "" : `: ${listText(faults, faults.length, "or")}`;
