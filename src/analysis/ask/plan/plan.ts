import { effectText } from "../../../findings/form/records.ts";
import { type AnswerFinding, remedyFindings } from "../../../findings/run/answer-text.ts";
import type { FindingOf } from "../../../findings/run/finding.ts";
import { harmful, remedies } from "../../../findings/run/remedies.ts";
import { messagesText } from "../../../findings/run/switch-text.ts";
import type { Result } from "../../../result/result.ts";
import type { Cure } from "../../../result/schema/fixes.ts";
import { timeOfDay } from "../../../result/text/clock-text.ts";
import { listText } from "../../../result/text/listed.ts";
import type { Switch } from "../../../scenario/scenario.ts";
import { notesOnGivenUp } from "../../../scenario/services/given-up.ts";
import type { Description } from "../../changes/change.ts";
import { combinedText, switchText, thrownText } from "../../changes/switches.ts";
import { fixRecord } from "../../fixes/fix-list.ts";
import { ownOutcome } from "../../search/losses.ts";
import type { TrialOutcome } from "../../search/outcome.ts";
import type { AnswerDetails, Experiment } from "../answer-details.ts";
import type { SwitchEffect } from "./assess-switch.ts";
import { findPlan } from "./find-plan.ts";

/** Which switches to use and until when, which make things worse, and which have no effect. */
export async function answer({ trials, scenario }: Experiment): Promise<AnswerDetails> {
  const { fromMs, toMs } = trials.setup.window;
  const [at = "", to] = [fromMs, toMs].map((ms) => timeOfDay(scenario.run.from, ms));
  if (scenario.switches?.length !== 0) return rehearsed({ trials, scenario });
  return {
    tone: "warn",
    findings: [{ kind: "lacking", what: "switches" }],
    tries: [],
    more: { plan: { at, to, harmless: [], switches: [] } },
  };
}

async function rehearsed({
  trials,
  scenario,
}: Pick<Experiment, "trials" | "scenario">): Promise<AnswerDetails> {
  const {
    baseline: own,
    beginsMs,
    endsMs,
    switches,
    together,
    thrown,
    clashing,
    harmless,
  } = await findPlan(trials, scenario);
  const result = await trials.result(own.trial.overrides);
  const missed = own.goalsThatAre("missed");
  const clock = (atMs: number | undefined) =>
    atMs === undefined ? null : timeOfDay(scenario.run.from, atMs);
  const ofRun = (finding: FindingOf<"remedy" | "harmful"> | undefined): AnswerFinding[] =>
    finding === undefined ? [] : [{ kind: "ofRun", result, finding }];
  const inWords = (finding: AnswerFinding | undefined): string =>
    finding?.kind === "messages"
      ? messagesText(finding)
      : finding?.kind === "ofRun"
        ? effectText(result, finding.finding)
        : "";
  const goals = missed.filter((goal) => together?.stateOf(goal) === "kept");
  const all =
    together &&
    trials.withEvidence(fixRecord(result, own, together, { what: combinedText(scenario, thrown), goals }));
  const ofAll = all ? remedyFindings(result, all) : [];
  const combined = ofAll.length > 0 ? thrown : [];
  const rows = switches.map((effect) => {
    const text = switchText(scenario, effect.switch);
    const keepsUntil = clock(effect.keepsUntilMs);
    const helpsUntil = clock(effect.helpsUntilMs);
    const isLeftOn =
      effect.does === "harms" && effect.switch.for === undefined && effect.backMs === undefined;
    const what = `${thrownText(scenario, effect)}${isLeftOn ? " and leaving it on" : ""}`;
    const [hint] = notesOnGivenUp(scenario, [effect.switch]);
    const finding =
      lostMessages(own, effect, what) ??
      ofRun(findingOf(trials, result, own, effect, { what, ...refusedBy(effect.switch) }, hint))[0];
    const does = finding === undefined ? "nothing" : effect.does;
    const isUnsure = does !== effect.does || effect.isByChance === true;
    const inPlan = combined.find((one) => one.switch === effect.switch);
    const isTradeOff =
      does === "harms" &&
      finding?.kind === "ofRun" &&
      finding.finding.kind === "harmful" &&
      finding.finding.isTradeOff;
    const isClashing = does === "helps" && clashing.includes(effect);
    return {
      ...effect,
      inPlan,
      isTradeOff,
      isClashing,
      text,
      keepsUntil,
      helpsUntil,
      finding,
      does,
      isUnsure,
    } as const;
  });
  // What a switch of the combination fails to do alone would read as advice against the combination.
  const rowsThat = (...does: SwitchEffect["does"][]) =>
    rows.filter((row) => does.includes(row.does) && (row.does === "helps" || !row.inPlan));
  const findingsThat = (does: SwitchEffect["does"]) =>
    rowsThat(does).flatMap(
      ({
        finding,
        saved,
        keepsUntilMs = Number.POSITIVE_INFINITY,
        helpsUntilMs,
        isOnlyLater,
        atMs,
        ...row
      }): AnswerFinding[] => [
        ...(finding === undefined ? [] : [finding]),
        ...(does === "helps"
          ? [
              {
                kind: "inTime",
                goals: saved,
                thrownAt: clock(atMs),
                keepsUntil: row.keepsUntil,
                // A goal may still be met when most of the gain is gone.
                helpsUntil: (helpsUntilMs ?? keepsUntilMs) < keepsUntilMs ? row.helpsUntil : null,
                tooEarlyAt: isOnlyLater ? clock(beginsMs) : null,
              } as const,
            ]
          : []),
      ],
    );
  const isScaled = ({ set }: Switch) =>
    Object.entries(scenario.services ?? {}).some(
      ([name, { scaling }]) => scaling !== undefined && set === `services.${name}.servers`,
    );
  const helpful = findingsThat("helps");
  const hasTradeOff = missed.length > 0 && rows.some(({ isTradeOff }) => isTradeOff);
  // A switch that the file turns on may be the reason for a missed goal.
  const isMet = missed.length + (await ownOutcome(trials, scenario)).goalsThatAre("missed").length === 0;
  const unhelped: AnswerFinding = isMet
    ? { kind: "noneMissed", isClear: own.marginalGoals.length === 0 }
    : { kind: "helpless", tried: "switch" };
  const advised = combined.length > 0 ? rows.filter(({ inPlan }) => inPlan) : rowsThat("helps").slice(0, 1);
  const spare = rowsThat("helps").filter((row) => !advised.includes(row));
  const quoted = (some: typeof rows) => some.map(({ text }) => `“${text}”`);
  const isWorseTogether = spare.some(({ isClashing }) => isClashing);
  return {
    tone: isMet ? "good" : helpful.length > 0 ? "warn" : "bad",
    findings: [
      ...ofAll,
      ...(helpful.length > 0 || hasTradeOff ? helpful : [unhelped]),
      {
        kind: "notTogether",
        all: quoted(spare.filter(({ isClashing }) => isClashing)),
        tried: listText(quoted(advised)),
      },
      {
        kind: "needless",
        all: quoted(spare.filter(({ isClashing }) => !isClashing)),
        tried: listText(quoted(advised)),
      },
      ...findingsThat("harms"),
      {
        kind: "idle",
        tried: advised.length > 0 ? "if you turn on only the switch" : "if you turn on the switch",
        all: rowsThat("nothing").flatMap(({ text, isUnsure }) => (isUnsure ? [] : `“${text}”`)),
      },
      { kind: "unsureSwitch", all: rows.flatMap(({ text, isUnsure }) => (isUnsure ? `“${text}”` : [])) },
      {
        kind: "undone",
        all: rowsThat("nothing").flatMap((row) => (isScaled(row.switch) ? [`“${row.text}”`] : [])),
      },
      ...(scenario.switches === undefined
        ? [
            {
              kind: "lacking",
              what: "`switches`, so common actions of operators were tested instead",
            } as const,
          ]
        : []),
      {
        kind: "harmless",
        all: missed.length + own.caveats.length === 0 ? [] : harmless.map(({ name }) => name),
      },
    ],
    tries: [
      { what: "without any switch", outcome: own },
      ...rowsThat("helps", "harms").map(({ text, outcome }) => ({
        what: `with the switch “${text}”`,
        outcome,
      })),
      ...(together === undefined || combined.length === 0
        ? []
        : [
            {
              what: `with the switches ${listText(
                thrown.map((one) => `“${switchText(scenario, one.switch)}”`),
                thrown.length,
              )} together`,
              outcome: together,
            },
          ]),
    ],
    more: {
      plan: {
        at: clock(beginsMs) ?? "",
        to: clock(endsMs) ?? "",
        harmless: harmless.map(({ name }) => name),
        ...(isWorseTogether && { isWorseTogether }),
        ...(combined.length > 0 && { together: inWords(ofAll[0]) }),
        switches: rows.map((row) => {
          const { text, does, finding, saved, spoiled, against, inPlan } = row;
          const { atMs, backMs } = inPlan ?? row;
          // What is known of a switch alone holds only at its own time.
          const isAsAlone = !inPlan || (does === "helps" && atMs === row.atMs && backMs === row.backMs);
          const use = advised.includes(row)
            ? "set"
            : row.isClashing
              ? "onlyInstead"
              : does === "helps"
                ? "instead"
                : row.isTradeOff
                  ? "tradeOff"
                  : undefined;
          return {
            text,
            does,
            effect: isAsAlone ? inWords(finding) : "",
            ...(use && { use }),
            saved: [...saved],
            spoiled: [...spoiled],
            keepsUntil: isAsAlone ? row.keepsUntil : null,
            helpsUntil: isAsAlone ? row.helpsUntil : null,
            ...(atMs > beginsMs && { from: timeOfDay(scenario.run.from, atMs) }),
            ...(backMs !== undefined && { back: timeOfDay(scenario.run.from, backMs) }),
            against: against?.map(({ name }) => name) ?? null,
          };
        }),
      },
    },
  };
}

/** A switch that sheds a kind of requests is judged by the other kinds. */
function refusedBy({ set }: Switch): Pick<Cure, "refuses"> {
  const [, step] = /^requests\.([^.]+)\.admit$/.exec(set) ?? [];
  return step === undefined ? {} : { refuses: [step] };
}

/** The messages that a switch loses, or else repeats, with the first seed. */
function lostMessages(
  own: TrialOutcome,
  { does, outcome }: SwitchEffect,
  what: string,
): AnswerFinding | undefined {
  if (does !== "harms" || !outcome.losesMoreMessages(own)) return undefined;
  const [before, after] = [own, outcome].map(({ peopleBySeed }) => peopleBySeed[0]);
  const more = (impact: "missing" | "twice") => (after?.[impact] ?? 0) - (before?.[impact] ?? 0);
  const impact = more("missing") >= more("twice") ? "missing" : "twice";
  return {
    kind: "messages",
    what,
    impact,
    before: before?.[impact] ?? 0,
    after: after?.[impact] ?? 0,
    set: outcome.trial.overrides,
  };
}

const ENDS_OVERLOAD = "however, it ends the overload, so it may pay off in a longer run";
/** Queues that begin empty explain at most this factor between the losses of two runs. */
const HEAD_START = 1.5;

function endsOverload(before: TrialOutcome, after: TrialOutcome): boolean {
  const isOverloaded = ({ caveats, unsettled }: TrialOutcome) =>
    unsettled !== undefined || caveats.some(({ kind }) => kind === "saturated");
  return isOverloaded(before) && !isOverloaded(after) && after.lostCore < HEAD_START * before.lostCore;
}

/** What a switch would do, if its run proves that it helps or makes things worse. */
function findingOf(
  trials: Experiment["trials"],
  result: Result,
  own: TrialOutcome,
  { does, saved, spoiled, outcome }: SwitchEffect,
  how: Description,
  hint: string | undefined,
): FindingOf<"remedy"> | FindingOf<"harmful"> | undefined {
  const recordOf = (goals: readonly string[]) =>
    trials.withEvidence(fixRecord(result, own, outcome, { ...how, goals: [...goals] }));
  if (does === "harms") {
    const found = harmful(result, recordOf(spoiled), hint);
    return found && spoiled.length === 0 && endsOverload(own, outcome)
      ? { ...found, isTradeOff: true, hint: ENDS_OVERLOAD }
      : found;
  }
  if (does === "nothing") return undefined;
  return remedies({ ...result, cures: [recordOf(saved)] }).find((finding) => finding.kind === "remedy");
}
