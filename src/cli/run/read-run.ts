import { windowOf } from "../../analysis/search/base-run.ts";
import type { Result } from "../../result/result.ts";
import { tracedSteps } from "../../run/trace/wanted.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { type Arguments, type Context, flag, textOption } from "../command.ts";
import { runFolder } from "../files/run-folder.ts";
import type { Targets } from "../files/written-outputs.ts";
import { InputError } from "../input-error.ts";
import { type Measurement, measuredOption } from "../measured/read-measured.ts";
import { targetsOf } from "../options/target-options.ts";
import { statedWindow } from "../options/window-options.ts";
import { workersOption } from "../options/workers-option.ts";
import { type OpenedFile, openFile, type Subject, subjectOf } from "../subject.ts";

/** What the command line of `hongbao run` says about an architecture. */
export interface RunRequest {
  readonly subject: Subject<Scenario>;
  readonly origin: Result["scale"]["origin"];
  readonly seed: string;
  readonly threads: number;
  readonly beside: OpenedFile | undefined;
  readonly recordsAttempts: boolean;
  readonly hasCauses: boolean;
  readonly isAdvised: boolean;
  readonly measurement: Measurement | undefined;
  readonly folder: string;
  readonly targets: Targets<string>;
  readonly hasReport: boolean;
  readonly hasWhatIf: boolean;
  readonly asJson: boolean;
}

/** @throws InputError for a wrong option or file */
export async function readRun(
  opened: OpenedFile<Scenario>,
  args: Arguments,
  { inputOf }: Context,
): Promise<RunRequest> {
  const { file, scenario, source } = opened;
  const folder = await runFolder(file, args);
  if (args.requests !== undefined)
    throw new InputError(
      `--requests: only for labs. ${scenario.name} has too many requests to write them all; use \`hongbao trace\` to follow single requests`,
    );
  const besideFile = textOption(args, "beside");
  const beside = besideFile === undefined ? undefined : openFile(inputOf(besideFile));
  const shared = { others: beside ? [beside.scenario] : [] };
  const subject = subjectOf(opened, statedWindow(args), "run", shared);
  // A result names the origin of its scale only if the file is large, and states none.
  const { isScaleChosen: isOpen } = subjectOf(opened, { ...subject.stated, scale: undefined }, "run", shared);
  const origin = subject.isScaleChosen ? "chosen" : "stated";

  const { from: start, zone } = scenario.run;
  const steps = [...tracedSteps(scenario).keys()];
  const clock = { ...windowOf(scenario, subject.window), start, zone, zones: source.zones, steps };
  return {
    subject,
    origin: isOpen ? origin : undefined,
    seed: textOption(args, "seed") ?? scenario.run.seed,
    threads: workersOption(args, 1),
    beside,
    recordsAttempts: flag(args, "attempts"),
    hasCauses: !flag(args, "no-why"),
    isAdvised: flag(args, "advise"),
    measurement: await measuredOption(args, clock),
    folder,
    targets: targetsOf("run", args, ["markdown"]),
    hasReport: !flag(args, "no-report"),
    hasWhatIf: !flag(args, "no-what-if"),
    asJson: flag(args, "json"),
  };
}
