import {
  allVerdicts,
  CHECK_FORMAT,
  CHECK_VERSION,
  type CheckedScenario,
  type CheckReport,
  type Judged,
  levelOf,
  type Policy,
  type ScaleChoice,
  VERDICTS,
  type Verdict,
} from "../../analysis/check/check-report.ts";
import { replacedCaveat } from "../../analysis/check/confirmation.ts";
import { budgetFigures, describedIn } from "../../analysis/check/figures-of-runs.ts";
import { LOOKS, looksFor } from "../../analysis/check/limit.ts";
import { buildVersion } from "../../analysis/execute/build-version.ts";
import type { ReplicationOutcome } from "../../analysis/execute/replicate.ts";
import { withDoubts } from "../../analysis/whole-check/budgets.ts";
import type { CheckedGate } from "../../analysis/whole-check/gate.ts";
import { type CheckTerms, type CheckVerdict, hasGate } from "../../analysis/whole-check/terms.ts";
import { laterStages, wholeCheck } from "../../analysis/whole-check/whole-check.ts";
import { warningText } from "../../findings/run/caveat.ts";
import { engineVersion } from "../../result/engine-version.ts";
import { asksForGood, type Replication } from "../../result/figures/figure.ts";
import type { Need } from "../../result/parts/need.ts";
import { conditionsOf } from "../../result/parts/needs.ts";
import { keysSentence, needsSentence } from "../../result/parts/needs-text.ts";
import { simulationHash } from "../../result/simulation-hash.ts";
import { msg, plainText } from "../../result/text/message.ts";
import { runAmongText } from "../../result/text/seed-text.ts";
import { architectureOf } from "../../scenario/by-kind.ts";
import type { ScenarioSource } from "../../scenario/load.ts";
import { notesOnData } from "../../scenario/reasoning/notes/notes-on-data.ts";
import { placeOf } from "../../scenario/text/located.ts";
import { offeredLoad } from "../../scenario/traffic-outline.ts";
import { scenarioHash } from "../../scenario/write/canonical.ts";
import { replayCommand } from "../repeat-command.ts";
import { flagsOf, partialPeriod, type Subject, scaleOf } from "../subject.ts";
import { announcerFor } from "../with-runs.ts";
import { withDefaultsOfCheck } from "./check-defaults.ts";
import { type SeenRuns, withRows } from "./seen-misses.ts";

interface CheckOptions extends Omit<CheckTerms, "commandOf" | "version"> {
  /** Receives the runs that a page draws. */
  seenRuns?: SeenRuns;
  /** Whether to search for the defaults that decide a missed budget. */
  testsDefaults?: boolean;
}

/** Checks scenarios in parallel, as far as there are workers. The report keeps their order. */
export async function checkScenarios(
  scenarios: readonly Subject[],
  leftOut: readonly Subject[],
  options: CheckOptions,
): Promise<CheckReport> {
  const isGated = scenarios.some(hasGate);
  options.beginStages([
    { name: "first seeds", isForeseen: true },
    ...(isGated && scenarios.length > 1 ? [{ name: "more runs and failure gates" }] : laterStages(isGated)),
  ]);
  // Several scenarios are in different stages at the same time, so none of them names its stages.
  const optionsOfEach = scenarios.length === 1 ? options : { ...options, beginStages: () => {} };
  const checked = await Promise.all(scenarios.map((scenario) => checkScenario(scenario, optionsOfEach)));
  const most = Math.max(...LOOKS, ...checked.map(({ seeds }) => seeds.length));
  return reportOf(checked, options.looks ?? looksFor(0).filter((seeds) => seeds <= most), leftOut);
}

/** The document of a check. */
function reportOf(
  scenarios: CheckedScenario[],
  looks: readonly number[],
  leftOut: readonly Subject[] = [],
): CheckReport {
  const verdicts = scenarios.flatMap(allVerdicts);
  const count = (word: string) => verdicts.filter(({ verdict }) => verdict === word).length;
  return {
    format: CHECK_FORMAT,
    version: CHECK_VERSION,
    engine: { name: "hongbao", version: engineVersion() },
    looks: [...looks],
    scenarios,
    leftOut: leftOut.map(({ file, scenario: { name } }) => ({ file, name })),
    counts: Object.fromEntries(VERDICTS.map((word) => [word, count(word)])) as CheckReport["counts"],
  };
}

async function checkScenario(subject: Subject, options: CheckOptions): Promise<CheckedScenario> {
  const { file } = subject;
  const { policy } = options;
  const found = await wholeCheck(subject, {
    ...options,
    ...announcerFor(file, options),
    version: buildVersion(),
    commandOf: (flags) => replayCommand(file, flags),
  });
  const { window, events, chosenScale, missTexts, gate } = found;
  // A chosen scale may have become finer.
  const ran = { ...subject, window };
  const flags = flagsOf(ran);
  const record = { ...scenarioRecord({ ...ran, flags, chosenScale }, found, found.verdicts, policy), events };
  const seen = withRows(record, missTexts, flags, options.seenRuns);
  // Further runs at 1/1 would exceed what a check may spend there.
  const hasGoneOn = window.k === 1 && chosenScale?.exactRuns !== undefined;
  const checked = options.testsDefaults && !hasGoneOn ? await withDefaultsOfCheck(seen, ran, options) : seen;
  if (gate === undefined) return checked;
  return { ...checked, events: events + gate.events, failures: gateRecord(gate, subject, policy) };
}

/** The position of a key in a scenario's file. */
function placeAt(
  { file, source }: Pick<Recorded, "file" | "source">,
  path: readonly PropertyKey[],
): Judged["place"] {
  if (source === undefined) return { file, line: null, column: null };
  const place = placeOf(source.tree, path);
  return { file: place.file, line: place.line ?? null, column: place.column ?? null };
}

function gateRecord(
  { rows, seeds, notes, notJudged }: CheckedGate,
  subject: Subject,
  policy: Policy,
): NonNullable<CheckedScenario["failures"]> {
  const verdicts = rows.map(({ entry, verdict }) => ({
    ...verdict,
    place: placeAt(subject, entry.path),
    level: levelOf({ verdict: verdict.verdict, severity: "error" }, policy),
  }));
  return { seeds, verdicts, notes, ...(notJudged.length > 0 && { notJudged }) };
}

/** A scenario in the document of a check. That of a stored result has no source, and brings its hash. */
export interface Recorded extends Pick<Subject, "file" | "scenario" | "overrides" | "window" | "tooCoarse"> {
  /** The options of the command that repeats one of its runs. */
  readonly flags: readonly string[];
  readonly source?: ScenarioSource;
  readonly sha256?: string;
  readonly chosenScale?: ScaleChoice | undefined;
}

/** The verdicts on a change of a scenario, as the document of a check. */
export function reportOnChange(
  recorded: Recorded,
  ran: ReplicationOutcome,
  judged: readonly Verdict[],
  policy: Policy,
  seeds: number,
): CheckReport {
  const verdicts = withDoubts(judged, ran.replications, recorded.tooCoarse);
  return reportOf([scenarioRecord(recorded, ran, verdicts, policy)], [seeds]);
}

/** The verdicts on one scenario, each with the budget's position in the file and its effect on the exit code. */
function scenarioRecord(
  recorded: Recorded,
  { replications, interrupted, error, blame }: ReplicationOutcome,
  verdicts: readonly CheckVerdict[],
  policy: Policy,
): CheckedScenario {
  const { file, scenario, source, overrides, window, flags, sha256 = scenarioHash(scenario) } = recorded;
  const onlyIf = conditionOf(replications, verdicts);
  const has = (word: Verdict["verdict"]) => verdicts.some(({ verdict }) => verdict === word);
  const caveat = has("pass") && !has("fail") ? caveatOf(replications) : undefined;
  const architecture = architectureOf(scenario);
  const load =
    architecture &&
    offeredLoad(architecture, window.fromMs ?? architecture.run.begin, window.toMs ?? architecture.run.to);
  const period = partialPeriod(scenario, window);
  return {
    file,
    name: scenario.name,
    ...(overrides.length > 0 && { set: [...overrides] }),
    sha256,
    simulation: simulationHash(scenario),
    start: architecture?.run.from ?? null,
    k: scaleOf(scenario, window),
    ...(recorded.chosenScale && { chosenScale: recorded.chosenScale }),
    ...(period && { period }),
    seeds: replications.map(({ seed }) => seed),
    events: replications.reduce((sum, { events }) => sum + events, 0),
    ...(architecture &&
      load && { load: { ...load, warnings: source ? notesOnData(architecture, source.uses) : [] } }),
    interrupted,
    error,
    ...(blame === undefined ? {} : { blame }),
    ...(onlyIf === undefined ? {} : { onlyIf: { text: onlyIf, place: placeAt(recorded, ["defaults"]) } }),
    ...(caveat && { caveat }),
    ...(architecture?.plan !== undefined && { hasPlan: true as const }),
    verdicts: verdicts.map((verdict) => ({
      ...verdict,
      measures: describedIn(budgetFigures(replications, verdict.id)).measures,
      place: placeAt(recorded, ["budgets", verdict.budget]),
      replay:
        verdict.replay ?? (verdict.worst && replayCommand(file, [`--seed=${verdict.worst.seed}`, ...flags])),
      level: levelOf(verdict, policy),
    })),
  };
}

/** The conditions under which budgets pass although the scenario does not state them: the maximum need of all seeds. */
function conditionOf(replications: readonly Replication[], verdicts: readonly Verdict[]): string | undefined {
  const figures = replications.flatMap(({ budgets }) => budgets);
  const isGood = (verdict: Verdict) =>
    verdict.verdict === "pass" &&
    figures.some((figure) => figure.id === verdict.id && asksForGood(figure, verdict));
  if (!verdicts.some(isGood)) return undefined;
  const most = new Map<string, Need>();
  for (const need of replications.flatMap(({ needs = [] }) => needs))
    if (need.most > (most.get(need.key)?.most ?? 0)) most.set(need.key, need);
  const conditions = conditionsOf([...most.values()]);
  if (conditions.length === 0) return undefined;
  return plainText(msg`This assumes that ${needsSentence(conditions, "has")}. ${keysSentence(conditions)}`);
}

/** The warning of the first run that has one, and the number of runs with a warning. */
function caveatOf(replications: readonly Replication[]): string | undefined {
  const replaced = replacedCaveat(replications);
  const warned = replications.flatMap(({ seed, caveats = [] }) => {
    const shown = caveats.filter(({ kind }) => kind !== replaced);
    const caveat = warningText(shown.map(({ kind, text }) => ({ kind, text: `${text} (warning[${kind}])` })));
    return caveat === undefined ? [] : { seed, caveat };
  });
  const [first] = warned;
  if (first === undefined) return undefined;
  const run = runAmongText(
    first.seed,
    replications.map(({ seed }) => seed),
  );
  if (warned.length === 1) return `In ${run} (--seed=${first.seed}), ${first.caveat}.`;
  const isInAll = warned.length === replications.length;
  if (isInAll && warned.every(({ caveat }) => caveat === first.caveat))
    return `In all ${replications.length} runs, ${first.caveat}.`;
  const runs = `${isInAll ? "All" : `${warned.length} of`} ${replications.length} runs`;
  return `${runs} have a warning. For example, in ${run} (--seed=${first.seed}), ${first.caveat}.`;
}
