import { basename, dirname } from "node:path";
import type { TraceResult } from "../../run/trace/trace.ts";
import type { PlaceNames } from "../../run/trace/wanted.ts";
import { byKind } from "../../scenario/by-kind.ts";
import {
  type Arguments,
  type Command,
  type Context,
  countOption,
  knownWord,
  listOption,
  manyValues,
  oneValue,
  positional,
  QUIET,
  setOption,
  textOption,
} from "../command.ts";
import type { Loaded, LoadedScenario } from "../engine.ts";
import { EXIT, type ExitCode } from "../exit-code.ts";
import { writeFiles } from "../files/output-folder.ts";
import { outputFile } from "../files/paths.ts";
import { InputError } from "../input-error.ts";
import { chosenText } from "../options/chosen-window.ts";
import { runOptions, singleRunOptions, timeOption, WINDOW_OPTIONS } from "../options/window-options.ts";
import { simulateAtValidScale } from "../run/valid-scale.ts";
import { withProgress } from "../terminal/progress-line.ts";

export const traceCommand: Command = {
  usage: "trace <file>",
  describe: "Follow single requests hop by hop",
  readsInput: true,
  inputs: ["file"],
  declare: (parser) =>
    parser
      .positional("file", { type: "string", describe: "Scenario file (YAML)" })
      .option(
        "step",
        oneValue(
          "Request type: shake, send, grab, open, share, or one that the scenario defines [default: grab, or the first defined]",
        ),
      )
      .option(
        "at",
        oneValue("Only requests sent at or after this time of the scenario's clock [default: the start]"),
      )
      .option(
        "where",
        manyValues(
          "Only requests of a region, carrier, access (wifi, 4g, 3g, 2g) or set, such as set=3; repeatable",
        ),
      )
      .option(
        "ended",
        oneValue(
          "Only requests that ended this way: full, degraded, refused, failed, or a reason such as won or timeout",
        ),
      )
      .option("count", oneValue("Number of requests to show [default: 1]"))
      .option("perfetto", oneValue("Also write a trace for the Perfetto viewer to this file"))
      .option("seed", oneValue("Seed of all random streams"))
      .option("set", setOption("the scenario"))
      .options(WINDOW_OPTIONS)
      .option("quiet", QUIET)
      .example(
        "$0 trace scenarios/line-cut.yaml --at 22:31:05 --ended failed",
        "the first failed grab after that time",
      )
      .example(
        "$0 trace scenarios/night.yaml --step open --where set=3 --count 5",
        "five “open” requests in one set",
      )
      .example(
        "$0 trace scenarios/night.yaml --step shake --ended won --perfetto won.json",
        "a winner, for a trace viewer",
      ),
  execute,
};

async function execute(args: Arguments, context: Context): Promise<ExitCode> {
  const { terminal, files } = context;
  const file = positional(args, "file");
  const count = countOption("count", textOption(args, "count") ?? "1");
  const givenOptions = runOptions(args);
  const scenario = await loadArchitecture(file, args, context);

  const { accepts } = await import("../../run/trace/wanted.ts");
  const { step, stepNumber, ended } = await requestTypeOptions(args, scenario);
  const options = singleRunOptions(givenOptions, args, scenario);
  const atMs = atOption(args, scenario, options.fromMs ?? scenario.fromMs);
  const places = await placesOf(listOption(args, "where"), scenario);
  const [perfettoFile] = listOption(args, "perfetto").map((path) => outputFile(path, "trace.json"));
  if (perfettoFile !== undefined) await files.prepare({ files: [perfettoFile] });
  const chosenK = givenOptions.k === undefined ? scenario.chosenK?.(options, []) : undefined;
  if (chosenK !== undefined && chosenK > 1) await terminal.stderr.write(`${file}: ${chosenText(chosenK)}\n`);

  const filter = { step: stepNumber, fromMs: atMs, count, accepts: accepts(places, ended) };
  const { timeOfDay } = await import("../../result/text/clock-text.ts");
  const { trace, isInterrupted } = await withProgress(args, terminal, async ({ progress, shouldStop }) => ({
    trace: await simulateAtValidScale(options, chosenK !== undefined, {
      simulate: (scaled) =>
        scenario.trace.run(filter, {
          ...scaled,
          shouldStop,
          progressEveryMs: 1000,
          onProgress: ({ simulatedMs, share, events }) =>
            progress?.update({ clock: timeOfDay(scenario.start, simulatedMs), share, events }),
        }),
      announce: async (why) => {
        progress?.end();
        progress?.restart();
        await terminal.stderr.write(`${file}: ${why}\n`);
      },
    }),
    isInterrupted: shouldStop(),
  }));

  // A story is the way of one request.
  const { storiesText } = await import("../../run/trace/story-text.ts");
  await terminal.stdout.write(storiesText(trace.stories, scenario.start));
  if (perfettoFile !== undefined) await writePerfetto(perfettoFile, trace, scenario, context);
  if (trace.stories.length < count) {
    const period = `${timeOfDay(scenario.start, atMs)} to ${timeOfDay(scenario.start, trace.untilMs)}`;
    await terminal.stderr.write(missingStoriesText(trace, step, count, period));
  }
  if (isInterrupted) return EXIT.interrupted;
  return trace.stories.length === 0 ? EXIT.undecided : EXIT.ok;
}

async function loadArchitecture(
  file: string,
  args: Arguments,
  { engine, inputOf }: Context,
): Promise<LoadedScenario> {
  return byKind<Loaded, LoadedScenario>(await engine.load(inputOf(file), listOption(args, "set")), {
    architecture: (architecture) => architecture,
    lab: () => {
      throw new InputError(
        `${file} is a lab, but trace needs a scenario of kind architecture. For a lab, use hongbao run --requests`,
      );
    },
  });
}

/** `--step`, and `--ended`, whose valid words depend on the request type. */
async function requestTypeOptions(args: Arguments, scenario: LoadedScenario) {
  const { endings } = await import("../../run/trace/wanted.ts");
  const numberByStep = await scenario.trace.steps();
  const steps = [...numberByStep.keys()];
  const defaultStep = numberByStep.has("grab") ? "grab" : (steps[0] ?? "");
  const step = knownWord("--step", textOption(args, "step") ?? defaultStep, steps);
  const stepNumber = numberByStep.get(step) ?? 0;
  const ended = textOption(args, "ended");
  if (ended !== undefined) knownWord(`--ended of a ${step}`, ended, endings(stepNumber));
  return { step, stepNumber, ended };
}

function atOption(args: Arguments, scenario: LoadedScenario, runFromMs: number): number {
  const text = textOption(args, "at");
  if (text === undefined) return runFromMs;
  const atMs = timeOption("at", text, scenario);
  if (atMs < runFromMs) throw new InputError(`--at ${text} is before the start of the run`);
  return atMs;
}

async function writePerfetto(
  file: string,
  { stories }: TraceResult,
  { start }: LoadedScenario,
  { terminal }: Context,
): Promise<void> {
  const { perfettoJson } = await import("../../run/trace/perfetto.ts");
  const text = perfettoJson(stories, start);
  await writeFiles(dirname(file), [{ name: basename(file), text: () => text }]);
  await terminal.stderr.write(`Wrote ${file}\n`);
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
async function placesOf(words: readonly string[], scenario: LoadedScenario) {
  const chosen = new Map<keyof PlaceNames, string>();
  if (words.length === 0) return chosen;
  const names = await scenario.trace.names();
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
