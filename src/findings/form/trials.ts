import { sum } from "d3-array";
import { isClearlyMore } from "../../result/derived/significance.ts";
import { unansweredRequests } from "../../result/derived/unanswered.ts";
import type { Result } from "../../result/result.ts";
import type { Cure } from "../../result/schema/fixes.ts";
import type { Column } from "../../result/schema/form.ts";
import type { Rerun } from "../../result/schema/reruns.ts";
import type { Evidence, TrialCounts, TriedChange } from "../../result/schema/trials.ts";
import { capitalised } from "../../result/text/message.ts";
import { clauseOf, faultName } from "../causes/fault-names.ts";
import { faultGroupsOf } from "../first-screen/fault-groups.ts";
import { type Account, accountAt, accountOfTrial, rerunAndUnchangedCounts } from "../run/accounts.ts";
import { compareRerun } from "../run/comparison.ts";
import { comparisonOf, type Finding, type FindingOf } from "../run/finding.ts";

/** A cause and a fix are the same thing: a run with one change. Each is a column of the table "What if". */
export type Trial = {
  readonly column: Column;
  /** Begins its line: "Cause A". */
  readonly label: string;
  readonly account: Account;
  readonly evidence: Evidence | undefined;
  /** Set if it is shown only for comparison, without facts and notes. */
  readonly isContext?: true;
} & (
  | {
      readonly kind: "rerun";
      readonly finding: FindingOf<"cause" | "tooSmall" | "harmless">;
      readonly record: Rerun;
    }
  | { readonly kind: "cure"; readonly finding: FindingOf<"remedy" | "harmful">; readonly record: Cure }
  | { readonly kind: "rejected"; readonly finding?: undefined; readonly record: TriedChange }
);

export type TrialOf<Kind extends Trial["kind"]> = Extract<Trial, { kind: Kind }>;

/** Maximum number of rejected changes in a terminal. */
const REJECTED_MAX = 2;

/**
 * The runs behind these findings, then the rejected changes.
 *
 * @param first the findings that are no details. They come first, so that all media use the same letters and numbers
 */
export function trialsOf(
  result: Result,
  all: readonly Finding[],
  first: readonly Finding[],
  hasAllRuns: boolean,
): Trial[] {
  const findings = [...new Set([...first, ...all])];
  const reruns = findings.filter(
    (one) => one.kind === "cause" || one.kind === "tooSmall" || one.kind === "harmless",
  );
  const remedies = findings.filter((one) => one.kind === "remedy");
  const rejected = (result.search?.tried ?? []).filter(isRejected);
  return [
    ...reruns.flatMap((finding) => rerunTrial(result, finding, reruns, !first.includes(finding))),
    ...(hasAllRuns ? minorFaults(result, reruns) : []),
    ...remedies.map((finding, i) => fixTrial(result, finding, i + 1, !first.includes(finding))),
    ...rejected.map((change, i) =>
      rejectedTrial(result, change, i + 1, i >= REJECTED_MAX || remedies.some(meetsAll)),
    ),
    ...(hasAllRuns ? worseChanges(result) : []),
  ];
}

const asContext = (trial: Trial, label: string, at: number): Trial => ({
  ...trial,
  label,
  column: { ...trial.column, id: `${label} ${at}` },
  isContext: true,
});

/** Beside a cause: the runs without each other fault, if that changed about nothing. */
function minorFaults(result: Result, named: readonly Finding[]): Trial[] {
  const { reruns = [], staleness } = result;
  if (named.every(({ kind }) => kind === "harmless")) return [];
  return faultGroupsOf(result).flatMap((fault) => {
    const { places: faults } = fault;
    if (named.some((one) => "faults" in one && one.faults.some((place) => faults.includes(place)))) return [];
    const at = reruns.findIndex((one) => one.what === undefined && one.without.join() === faults.join());
    const rerun = reruns[at];
    const without = rerun && compareRerun(result, at);
    if (without?.effect !== "none" || rerun?.evidence.people?.lostWrites !== staleness.lostWrites) return [];
    const what = [clauseOf(result, fault) ?? faultName(result, fault)];
    const finding = { question: "why", kind: "harmless", weight: 0, without, what, faults } as const;
    return rerunTrial(result, finding, [finding], true).map((trial) => asContext(trial, "Minor", at));
  });
}

/** A change made things worse if it multiplied the errors by more than this. */
const WORSE = 1.1;

/** The errors of a coarser scale cannot be compared with those of the run itself. */
function worseChanges(result: Result): Trial[] {
  const { k } = result.scale;
  const before = unansweredRequests(result).value;
  return (result.search?.tried ?? []).flatMap((change, at) => {
    const errors = sum(Object.values(change.evidence?.people?.unanswered ?? {}));
    const isWorse = change.evidence?.k === k && errors > WORSE * before && isClearlyMore(errors, before, k);
    return isWorse && !isRejected(change)
      ? asContext(rejectedTrial(result, change, at, true), "Worse", at)
      : [];
  });
}

export const meetsAll = ({ cure }: FindingOf<"remedy">): boolean =>
  cure.goals.length > 0 && !cure.missed?.length;

/** Whether a change meets a missed goal, and is not advised because of a drawback. */
export const isRejected = ({ meets, drawback, evidence }: TriedChange): boolean =>
  meets.length > 0 && drawback !== undefined && evidence?.people !== undefined;

const ALPHABET = "ABCDEFGHIJKLMNOPQRSTUVWXYZ";

function rerunTrial(
  result: Result,
  finding: TrialOf<"rerun">["finding"],
  all: readonly Finding[],
  isDetail: boolean,
): Trial[] {
  const at = (result.reruns ?? []).findIndex(({ set }) => set === comparisonOf(finding)?.set);
  const record = result.reruns?.[at];
  const counts = accountOfTrial(result, "reruns", at);
  if (record === undefined || counts === undefined) return [];
  const { set, evidence } = record;
  const { k } = evidence;
  const letter = (place: number) => ALPHABET[place] ?? String(place + 1);
  const id = letter(all.indexOf(finding));
  const main = finding.kind === "cause" && finding.rest?.main;
  const ids = [...all.flatMap((other, i) => (comparisonOf(other) === main ? letter(i) : [])), id];
  const noun = finding.kind === "harmless" ? "suspect" : "cause";
  const column = { id, kind: finding.kind, title: `without ${noun} ${ids.join("+")}`, set, k, isDetail };
  const account = { ...counts, ...rerunAndUnchangedCounts(result, at)?.after };
  const label = `${capitalised(noun)} ${id}`;
  return [{ kind: "rerun", finding, record, column, label, account, evidence }];
}

const NO_COUNTS: TrialCounts = { unanswered: {}, late: {} };

export function fixTrial(
  result: Result,
  finding: TrialOf<"cure">["finding"],
  number = 1,
  isDetail = false,
): TrialOf<"cure"> {
  const { cure: record } = finding;
  const { set, evidence } = record;
  const { k } = result.scale;
  const at = result.cures?.indexOf(record) ?? 0;
  const account = accountAt(result, ["cures", at, "evidence", "people"], evidence.people ?? NO_COUNTS, k);
  const column: Column = {
    id: `fix ${number}`,
    kind: "remedy",
    title: `with fix ${number}`,
    set,
    k,
    isDetail,
  };
  return { kind: "cure", finding, record, column, label: `Fix ${number}`, account, evidence };
}

function rejectedTrial(result: Result, record: TriedChange, number: number, isDetail: boolean): Trial {
  const { set, evidence } = record;
  const { k } = evidence ?? result.scale;
  const at = result.search?.tried?.indexOf(record) ?? 0;
  const account = accountAt(
    result,
    ["search", "tried", at, "evidence", "people"],
    evidence?.people ?? NO_COUNTS,
    k,
  );
  const id = `option ${number}`;
  const column: Column = { id, kind: "rejected", title: `with ${id}`, set, k, isDetail };
  return { kind: "rejected", record, column, label: `Option ${number}`, account, evidence };
}

export const ownColumn = ({ scale: { k } }: Result): Column => ({
  id: "run",
  kind: "run",
  title: "this run",
  set: [],
  k,
});
