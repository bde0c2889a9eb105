import { basename, dirname } from "node:path";
import { timeOfDay } from "../../result/text/clock-text.ts";
import type { Progress } from "../../run/run-options.ts";
import { perfettoJson } from "../../run/trace/perfetto.ts";
import { storiesText } from "../../run/trace/story-text.ts";
import { type TraceResult, trace } from "../../run/trace/trace.ts";
import { accepts, endings, type PlaceNames, placeNames, tracedSteps } from "../../run/trace/wanted.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import {
  type Arguments,
  type Context,
  countOption,
  knownWord,
  listOption,
  positional,
  textOption,
} from "../command.ts";
import { EXIT, type ExitCode } from "../exit-code.ts";
import { writeFiles } from "../files/output-folder.ts";
import { outputFile } from "../files/paths.ts";
import { InputError } from "../input-error.ts";
import { statedWindow, timeOption } from "../options/window-options.ts";
import { printScales } from "../print-notes.ts";
import { isArchitecture, openFile, type Subject, subjectOf, withPosition } from "../subject.ts";
import { withProgress } from "../terminal/progress-line.ts";

export async function execute(args: Arguments, context: Context): Promise<ExitCode> {
  const { terminal, files, inputOf } = context;
  const file = positional(args, "file");
  const count = countOption(args, "count") ?? 1;
  const opened = openFile(inputOf(file), listOption(args, "set"));
  if (!isArchitecture(opened))
    throw new InputError(
      `${file} is a lab, but trace needs a scenario of kind architecture. For a lab, use hongbao run --requests`,
    );
  const { scenario } = opened;
  const { step, stepNumber, ended } = requestTypeOptions(args, scenario);
  const subject = subjectOf(opened, statedWindow(args), "run");
  const seed = textOption(args, "seed") ?? scenario.run.seed;
  const atMs = atOption(args, subject);
  const places = placesOf(listOption(args, "where"), scenario);
  const [perfettoFile] = listOption(args, "perfetto").map((path) => outputFile(path, "trace.json"));
  if (perfettoFile !== undefined) await files.prepare({ files: [perfettoFile] });
  if (subject.isScaleChosen) await printScales([subject], context);

  const filter = { step: stepNumber, fromMs: atMs, count, accepts: accepts(places, ended) };
  const { from: start } = scenario.run;
  const { found, isInterrupted } = await withProgress(context, async ({ progress, shouldStop }) => {
    const onProgress = ({ simulatedMs, share, events }: Progress): void =>
      progress?.update({ clock: timeOfDay(start, simulatedMs), share, events });
    const options = { seed, shouldStop, progressEveryMs: 1000, onProgress };
    const found = await withPosition(subject, trace(scenario, filter, { ...subject.window, ...options }));
    return { found, isInterrupted: shouldStop() };
  });

  // A story is the way of one request.
  const { stories } = found;
  await terminal.stdout.write(storiesText(stories, start));
  if (perfettoFile !== undefined) {
    const text = perfettoJson(stories, start);
    await writeFiles(dirname(perfettoFile), [{ name: basename(perfettoFile), text: () => text }]);
    await terminal.stderr.write(`Wrote ${perfettoFile}\n`);
  }
  if (stories.length < count) {
    const period = `${timeOfDay(start, atMs)} to ${timeOfDay(start, found.untilMs)}`;
    await terminal.stderr.write(missingStoriesText(found, step, count, period));
  }
  if (isInterrupted) return EXIT.interrupted;
  return stories.length === 0 ? EXIT.undecided : EXIT.ok;
}

function atOption(
  args: Arguments,
  { scenario: { run }, window: { fromMs = run.begin } }: Subject<Scenario>,
): number {
  const text = textOption(args, "at");
  if (text === undefined) return fromMs;
  const atMs = timeOption("at", text, { start: run.from, toMs: run.to });
  if (atMs < fromMs) throw new InputError(`--at ${text} is before the start of the run`);
  return atMs;
}

/** `--step`, and `--ended`, whose valid words depend on the request type. */
function requestTypeOptions(args: Arguments, scenario: Scenario) {
  const numberByStep = tracedSteps(scenario);
  const steps = [...numberByStep.keys()];
  const defaultStep = numberByStep.has("grab") ? "grab" : (steps[0] ?? "");
  const step = knownWord("--step", textOption(args, "step") ?? defaultStep, steps);
  const stepNumber = numberByStep.get(step) ?? 0;
  const ended = textOption(args, "ended");
  if (ended !== undefined) knownWord(`--ended of a ${step}`, ended, endings(stepNumber));
  return { step, stepNumber, ended };
}

/** The message if fewer requests were found than --count asks for. */
function missingStoriesText(
  { stories, ended }: TraceResult,
  step: string,
  count: number,
  period: string,
): string {
  const endings = Object.entries(ended).map(([how, requests]) => `${requests} ${how}`);
  return `Found ${stories.length} of ${count} matching requests. The ${step} requests from ${period} ended like this: ${endings.join(", ")}\n`;
}

/** The values of `--where`, each a known place and one of its names. */
function placesOf(words: readonly string[], scenario: Scenario) {
  const chosen = new Map<keyof PlaceNames, string>();
  if (words.length === 0) return chosen;
  const names = placeNames(scenario);
  for (const word of words) {
    const [, place = word, name = ""] = /^([^=]*)=(.*)$/.exec(word) ?? [];
    const kind = knownWord("--where", place, Object.keys(names)) as keyof PlaceNames;
    if (names[kind].length === 0) throw new InputError(`--where: the scenario has no ${kind}`);
    if (chosen.has(kind)) throw new InputError(`--where: ${kind} is given twice`);
    // A set may be called by its number.
    const numbered = kind === "set" && /^\d+$/.test(name) ? names.set[Number(name)] : undefined;
    chosen.set(kind, numbered ?? knownWord(`--where ${kind}`, name, names[kind]));
  }
  return chosen;
}
