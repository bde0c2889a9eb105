import {
  allVerdicts,
  CHECK_FORMAT,
  CHECK_VERSION,
  type CheckedScenario,
  type CheckReport,
  levelOf,
  type Policy,
  VERDICTS,
  type Verdict,
} from "../../analysis/check/check-report.ts";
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
import { msg, plainText } from "../../result/text/message.ts";
import { runAmongText } from "../../result/text/seed-text.ts";
import { architectureOf } from "../../scenario/by-kind.ts";
import { offeredLoad } from "../../scenario/checks/traffic.ts";
import type { Checkable, Runnable } from "../engine.ts";
import { atScale } from "../options/chosen-window.ts";
import { partialPeriod, scaleOf } from "../options/window-options.ts";
import { replayCommand } from "../repeat-command.ts";
import { announcerFor } from "../with-runs.ts";
import { type SeenRuns, withRows } from "./seen-misses.ts";

interface CheckOptions extends Omit<CheckTerms, "commandOf" | "version"> {
  /** Receives the runs that a page draws. */
  seenRuns?: SeenRuns;
  /** Whether to search for the defaults that decide a missed budget. */
  testsDefaults?: boolean;
}

/** Checks scenarios in parallel, as far as there are workers. The report keeps their order. */
export async function checkScenarios(
  scenarios: readonly Runnable[],
  leftOut: readonly Checkable[],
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
export function reportOf(
  scenarios: CheckedScenario[],
  looks: readonly number[],
  leftOut: readonly Checkable[] = [],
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

async function checkScenario(runnable: Runnable, options: CheckOptions): Promise<CheckedScenario> {
  const { file } = runnable;
  const { policy } = options;
  const found = await wholeCheck(runnable, {
    ...options,
    ...announcerFor(file, options),
    version: buildVersion(),
    commandOf: (flags) => replayCommand(file, flags),
  });
  const { window, events, chosenScale, missTexts, gate } = found;
  const ran = chosenScale ? atScale(runnable, window.k ?? 1) : runnable;
  const described = { ...scenarioRecord(ran, found, found.verdicts, policy), events };
  const seen = withRows(
    { ...described, ...(chosenScale && { chosenScale }) },
    missTexts,
    ran.flags,
    options.seenRuns,
  );
  const checked =
    options.testsDefaults && seen.verdicts.some(({ verdict }) => verdict !== "pass")
      ? await (await import("./check-defaults.ts")).withDefaultsOfCheck(seen, ran, options)
      : seen;
  if (gate === undefined) return checked;
  return { ...checked, events: events + gate.events, failures: gateRecord(gate, runnable, policy) };
}

function gateRecord(
  { rows, seeds, notes, notJudged }: CheckedGate,
  { placeAt }: Runnable,
  policy: Policy,
): NonNullable<CheckedScenario["failures"]> {
  const verdicts = rows.map(({ entry, verdict }) => ({
    ...verdict,
    place: placeAt(...entry.path),
    level: levelOf({ verdict: verdict.verdict, severity: "error" }, policy),
  }));
  return { seeds, verdicts, notes, ...(notJudged.length > 0 && { notJudged }) };
}

/** A scenario in the document of a check. A stored result has no reader. */
export type Recorded = Omit<Runnable, "overrides" | "read" | "placeAt">;

/** The verdicts on a change of a scenario, as a check records them. */
export const checkedScenario = (
  runnable: Recorded,
  ran: ReplicationOutcome,
  judged: readonly Verdict[],
  policy: Policy,
): CheckedScenario =>
  scenarioRecord(runnable, ran, withDoubts(judged, ran.replications, runnable.tooCoarse), policy);

/** The verdicts on one scenario, each with the budget's position in the file and its effect on the exit code. */
function scenarioRecord(
  runnable: Recorded,
  { replications, interrupted, error, blame }: ReplicationOutcome,
  verdicts: readonly CheckVerdict[],
  policy: Policy,
): CheckedScenario {
  const {
    file,
    scenario,
    sha256,
    simulation,
    places,
    defaultsAt,
    window,
    flags,
    dataWarnings = [],
  } = runnable;
  const onlyIf = conditionOf(replications, verdicts);
  const has = (word: Verdict["verdict"]) => verdicts.some(({ verdict }) => verdict === word);
  const caveat = has("pass") && !has("fail") ? caveatOf(replications) : undefined;
  const set = flags.filter((_, i) => flags[i - 1] === "--set");
  const architecture = architectureOf(scenario);
  const load =
    architecture &&
    offeredLoad(architecture, window.fromMs ?? architecture.run.begin, window.toMs ?? architecture.run.to);
  const period = partialPeriod(scenario, window);
  return {
    file,
    name: scenario.name,
    ...(set.length === 0 ? {} : { set }),
    sha256,
    simulation,
    start: architecture?.run.from ?? null,
    k: scaleOf(scenario, window),
    ...(period && { period }),
    seeds: replications.map(({ seed }) => seed),
    events: replications.reduce((sum, { events }) => sum + events, 0),
    ...(load && { load: { ...load, warnings: [...dataWarnings] } }),
    interrupted,
    error,
    ...(blame === undefined ? {} : { blame }),
    ...(onlyIf === undefined
      ? {}
      : { onlyIf: { text: onlyIf, place: defaultsAt ?? { file, line: null, column: null } } }),
    ...(caveat && { caveat }),
    ...(architecture?.plan !== undefined && { hasPlan: true as const }),
    verdicts: verdicts.map((verdict) => ({
      ...verdict,
      measures: describedIn(budgetFigures(replications, verdict.id)).measures,
      place: places[verdict.budget] ?? { file, line: null, column: null },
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
  // Longer runs replace the warning of saturation, except for a queue within its allowed lag.
  const endsSaturated = replications.some((run) => run.endsSaturated);
  const warned = replications.flatMap(({ seed, caveats = [] }) => {
    const shown = caveats.filter(({ kind }) => kind !== "saturated" || !endsSaturated);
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
