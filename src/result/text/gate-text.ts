import { allDigitsText } from "../number-text.ts";
import { type GateVerdict, isAccepted } from "../schema/gate-verdict.ts";
import { assumptionLines } from "../schema/verdict-assumption.ts";
import { acceptLines, HOW_TO_ACCEPT } from "./accept-entry.ts";
import { FAILURE_OUTCOMES } from "./failure-outcomes.ts";
import { omittedKeyTexts, reactionsText, secondsRangeText } from "./failure-text.ts";
import { figureText } from "./figure-text.ts";
import type { Tone } from "./report-table.ts";
import { VERDICT_STYLES } from "./verdict-table.ts";

const STATES = { fail: "FAILED", "no data": "no data", undecided: "undecided", pass: "passed" } as const;

/** The verdict on a failure as a word, with its sign and colour. */
export const gateState = (judged: GateVerdict): { word: string; sign: string; tone: Tone } =>
  isAccepted(judged)
    ? { word: "accepted", sign: "!", tone: "warn" }
    : { word: STATES[judged.verdict], ...VERDICT_STYLES[judged.verdict] };

/** What a rule of the gate requires of these failures. */
function ruleText(rule: GateVerdict["rule"], verdicts: readonly GateVerdict[]): string {
  if (rule === "contain")
    return "Must be contained: only requests that need the component may fail, and only until it is back";
  const delaysMs = verdicts.flatMap(({ withinMs }) => withinMs ?? []);
  const within = delaysMs.length === 0 ? "" : ` within ${secondsRangeText(delaysMs)}`;
  return `Must be survived: all budgets must be met again${within}, even if the component is not repaired`;
}

/** The failures of each rule. The worst verdicts come first. */
export function failuresByRule(
  verdicts: readonly GateVerdict[],
): { title: string; verdicts: GateVerdict[] }[] {
  const order = Object.keys(VERDICT_STYLES);
  const sorted = verdicts.toSorted(
    (a, b) =>
      order.indexOf(a.verdict) - order.indexOf(b.verdict) || Number(isAccepted(b)) - Number(isAccepted(a)),
  );
  return [...Map.groupBy(sorted, ({ rule }) => rule)].map(([rule, some]) => ({
    title: ruleText(rule, some),
    verdicts: some,
  }));
}

const recordsText = (records: number | null): string =>
  records ? `${allDigitsText(records)} lost or stuck record${records === 1 ? "" : "s"}` : "";

/** The values that an accepted risk limits; empty if both are 0. */
function sizeText({ loss, lostRecords, accepted }: GateVerdict): string {
  const rate = loss ? `error rate ${figureText(loss, "share", accepted?.upTo ?? null)}` : "";
  return [rate, recordsText(lostRecords)].filter(Boolean).join(", ");
}

/** What happened in the worst run of a failure. The size follows here only if all runs tolerated the failure. */
function outcomeText(judged: GateVerdict): string {
  const { rule, verdict, outcome, misses, reactions = [] } = judged;
  if (outcome === null) return "Not tested.";
  const { heading, meaning } = FAILURE_OUTCOMES[outcome];
  const size = misses === 0 ? sizeText(judged) : "";
  const sizeNote = size === "" ? "" : ` (${size})`;
  if (verdict === "pass" && outcome === "short gap" && size !== "")
    return `${heading}: ${[size, reactionsText(reactions)].filter(Boolean).join("; ")}.`;
  const hasLastingErrors = outcome === "no spare" || outcome === "spare fails";
  if (verdict !== "pass" || isAccepted(judged) || !hasLastingErrors)
    return `${heading}: ${meaning}${sizeNote}.`;
  return rule === "contain"
    ? `Contained: only the requests that need the component are affected${sizeNote}.`
    : `Within the budgets, although ${meaning}${sizeNote}.`;
}

/** "Not tolerated in 3 of 3 runs (error rate 100 %)" */
function missesText(judged: GateVerdict): string {
  const { misses, runs } = judged;
  const size = sizeText(judged);
  return `Not tolerated in ${misses} of ${runs} run${runs === 1 ? "" : "s"}${size === "" ? "" : ` (${size})`}`;
}

/** The outcome of a failure, and in how many runs it was not tolerated. */
export const outcomeTexts = (judged: GateVerdict): string[] => [
  outcomeText(judged),
  ...(judged.misses === 0 ? [] : [`${missesText(judged)}.`]),
];

/** Why a failure has not passed. Without data, the reason is about a missing run, and not about the runs that miss the rule. */
function whyTexts(judged: GateVerdict): string[] {
  const { verdict, misses, why } = judged;
  const reasons = why === null ? [] : [`Reason: ${why}.`];
  if (misses === 0) return reasons;
  return why === null || verdict === "no data"
    ? [`${missesText(judged)}.`, ...reasons]
    : [`${missesText(judged)}: ${why}.`];
}

/** What a failure that passes assumes. Only the first failure with an assumption states it. */
function assumptionTexts(judged: GateVerdict, listed: readonly GateVerdict[]): string[] {
  return assumptionLines(judged).map((line) => {
    const first = failuresByRule(listed)
      .flatMap((rule) => rule.verdicts)
      .find((other) => assumptionLines(other).includes(line));
    return first === undefined || first === judged ? line : `This assumes the same as ${first.id}.`;
  });
}

/**
 * The sentences below a failure: its outcome, why it has not passed, and what the file accepts. `acceptLines` follow the last one.
 *
 * @param listed the failures of the same list; none for a message that stands alone
 */
export function gateDetails(judged: GateVerdict, listed: readonly GateVerdict[] = []): string[] {
  const { verdict, misses, omitted = [] } = judged;
  return [
    outcomeText(judged),
    ...(verdict === "pass" ? assumptionTexts(judged, listed) : omittedKeyTexts(omitted)),
    ...whyTexts(judged),
    ...riskTexts(judged),
    ...(misses === 0 ? [] : [HOW_TO_ACCEPT]),
  ];
}

function riskTexts({ accepted, misses }: GateVerdict): string[] {
  if (accepted === undefined) return [];
  if (!accepted.isNeeded) return ["Its entry in failures.accept is no longer needed."];
  const limits = [
    `"${accepted.as}"`,
    `error rate up to ${figureText(accepted.upTo, "share")}`,
    recordsText(accepted.lostRecords),
  ];
  const label = misses === 0 ? "Accepted risk" : "This is worse than the accepted risk";
  return [`${label}: ${limits.filter(Boolean).join(", ")} (${accepted.why}).`];
}

/** The commands that repeat the worst run of each failure that has not passed. */
export const gateCommands = (verdicts: readonly GateVerdict[]): { id: string; command: string }[] =>
  failuresByRule(verdicts)
    .flatMap((rule) => rule.verdicts)
    .flatMap(({ id, verdict, replay }) =>
      verdict === "pass" || replay === null ? [] : { id, command: replay },
    );

/** A failure for a message that stands alone, with its rule and its command. */
export const gateMessageLines = (judged: GateVerdict): string[] => [
  `${judged.text}.`,
  `${ruleText(judged.rule, [judged])}.`,
  ...gateDetails(judged),
  ...acceptLines(judged),
  ...gateCommands([judged]).map(({ command }) => command),
];
