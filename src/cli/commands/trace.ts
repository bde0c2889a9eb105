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

async function execute(args: Arguments, { terminal, engine, files, inputOf }: Context): Promise<ExitCode> {
  const file = positional(args, "file");
  const count = countOption("count", textOption(args, "count") ?? "1");
  const givenOptions = runOptions(args);

  const scenario = byKind<Loaded, LoadedScenario>(await engine.load(inputOf(file), listOption(args, "set")), {
    architecture: (architecture) => architecture,
    lab: () => {
      throw new InputError(
        `${file} is a lab, but trace needs a scenario of kind architecture. For a lab, use hongbao run --requests`,
      );
    },
  });
  const { accepts, endings } = await import("../../run/trace/wanted.ts");
  const steps = await scenario.trace.steps();
  const [first = ""] = steps.keys();
  const step = knownWord("--step", textOption(args, "step") ?? (steps.has("grab") ? "grab" : first), [
    ...steps.keys(),
  ]);
  const stepNumber = steps.get(step) ?? 0;
  const ended = textOption(args, "ended");
  if (ended !== undefined) knownWord(`--ended of a ${step}`, ended, endings(stepNumber));
  const options = singleRunOptions(givenOptions, args, scenario);
  const { fromMs = scenario.fromMs } = options;
  const at = textOption(args, "at");
  const atMs = at === undefined ? fromMs : timeOption("at", at, scenario);
  if (atMs < fromMs) throw new InputError(`--at ${at} is before the start of the run`);
  const where = await placesOf(listOption(args, "where"), scenario);
  const [out] = listOption(args, "perfetto").map((path) => outputFile(path, "trace.json"));
  if (out !== undefined) await files.prepare({ files: [out] });
  const chosenK = givenOptions.k === undefined ? scenario.chosenK?.(options, []) : undefined;
  if (chosenK !== undefined && chosenK > 1) await terminal.stderr.write(`${file}: ${chosenText(chosenK)}\n`);

  const wanted = { step: stepNumber, fromMs: atMs, count, accepts: accepts(where, ended) };
  const { timeOfDay } = await import("../../result/text/clock-text.ts");
  const [traced, interrupted] = await withProgress(args, terminal, async ({ progress, shouldStop }) => {
    const found = await scenario.trace.run(wanted, {
      ...options,
      shouldStop,
      progressEveryMs: 1000,
      onProgress: ({ simulatedMs, share, events }) =>
        progress?.update({ clock: timeOfDay(scenario.start, simulatedMs), share, events }),
    });
    return [found, shouldStop()] as const;
  });
  const { storiesText } = await import("../../run/trace/story-text.ts");
  await terminal.stdout.write(storiesText(traced.stories, scenario.start));
  if (out !== undefined) {
    const { perfettoJson } = await import("../../run/trace/perfetto.ts");
    const text = perfettoJson(traced.stories, scenario.start);
    await writeFiles(dirname(out), [{ name: basename(out), text: () => text }]);
    await terminal.stderr.write(`Wrote ${out}\n`);
  }
  if (traced.stories.length < count) {
    const span = [atMs, traced.untilMs].map((ms) => timeOfDay(scenario.start, ms)).join(" to ");
    await terminal.stderr.write(missingStoriesText(traced, step, count, span));
  }
  if (interrupted) return EXIT.interrupted;
  return traced.stories.length === 0 ? EXIT.undecided : EXIT.ok;
}

/** The message if fewer requests were found than --count asks for. */
function missingStoriesText(
  { stories, ended }: TraceResult,
  step: string,
  count: number,
  span: string,
): string {
  const endings = Object.entries(ended).map(([how, requests]) => `${requests} ${how}`);
  return `Found ${stories.length} of ${count} matching requests. The ${step} requests from ${span} ended like this: ${endings.join(", ")}\n`;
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
