import { existsSync } from "node:fs";
import { join } from "node:path";
import { tabulate } from "../../analysis/sweep/tabulate.ts";
import { documentText } from "../../result/json/canonical-json.ts";
import { decodePlan, type SweepPlan } from "../../result/sweep/sweep-result.ts";
import { type Arguments, type Context, listOption, textOption } from "../command.ts";
import type { ExitCode } from "../exit-code.ts";
import { FolderStore } from "../files/run-store.ts";
import { InputError } from "../input-error.ts";
import { deliverSweep, prepareSweep } from "../sweep/deliver-sweep.ts";

export async function execute(args: Arguments, context: Context): Promise<ExitCode> {
  const { terminal } = context;
  const folders = listOption(args, "folders");
  const target = textOption(args, "out") ?? folders[0] ?? ".";
  const plan = await samePlan(folders);
  const store = await prepareSweep(plan, target, context);
  for (const job of new Set(plan.points.flatMap(({ jobs }) => jobs)))
    await gather(job, folders, store, target);

  const result = await tabulate(plan, (job) => store.read(job));
  const missing = result.points
    .flatMap(({ runs }) => runs)
    .filter(({ status }) => status === "missing").length;
  if (missing > 0)
    await terminal.stderr.write(
      `${missing === 1 ? "1 run is" : `${missing} runs are`} missing: add the folders of the other parts\n`,
    );
  return deliverSweep(result, target, terminal);
}

/** The plan that all folders share. @throws InputError if a folder has no plan, or a different plan */
async function samePlan(folders: readonly string[]): Promise<SweepPlan> {
  const problems: string[] = [];
  let first: { folder: string; plan: SweepPlan; text: string } | undefined;
  for (const folder of folders) {
    const text = await new FolderStore(folder).text("plan.json");
    const plan = text === undefined ? undefined : decodePlan(text);
    if (plan === undefined) {
      const why = existsSync(folder) ? "has no plan.json of a sweep" : "does not exist";
      problems.push(`${folder}: it ${why}, expected a folder that hongbao sweep wrote`);
    } else if (first === undefined) first = { folder, plan, text: documentText(plan) };
    else if (documentText(plan) !== first.text)
      problems.push(
        `${folder}: it belongs to another sweep than ${first.folder}: ${difference(plan, first.plan)}`,
      );
  }
  if (problems.length > 0) throw new InputError(problems.join("\n"));
  if (first === undefined) throw new InputError("a folder is missing");
  return first.plan;
}

function difference(a: SweepPlan, b: SweepPlan): string {
  if (a.engine.version !== b.engine.version) return `hongbao ${a.engine.version}, not ${b.engine.version}`;
  if (a.seeds.join() !== b.seeds.join()) return "other seeds";
  if (a.axes.join() !== b.axes.join()) return "other varied keys";
  return "another scenario, or other points";
}

/** Copies a run from the first folder in which it succeeded. A run that failed everywhere is stored as failed. */
async function gather(
  job: string,
  folders: readonly string[],
  store: FolderStore,
  target: string,
): Promise<void> {
  let failed = await store.read(job);
  if (failed?.kind === "done") return;
  for (const folder of folders) {
    if (folder === target) continue;
    const source = new FolderStore(join(folder, "runs"));
    const outcome = await source.read(job);
    if (outcome?.kind === "done") {
      const result = await source.result(job);
      const whole = result === undefined ? outcome : { ...outcome, result };
      await store.keep(job, whole);
      return;
    }
    failed ??= outcome;
  }
  if (failed !== undefined) await store.keep(job, failed);
}
