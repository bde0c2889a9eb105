import { readdirSync, readFileSync } from "node:fs";
import { run } from "../../../src/run/run.ts";
import { loadAny } from "../../../src/scenario/load.ts";
import { formatProblem } from "../../../src/scenario/problem.ts";
import type { Scenario } from "../../../src/scenario/scenario.ts";

const FOLDER = "scenarios";

/** Scales of files whose runs would take several times as long as others, and show the same at a coarser scale. */
const COARSER: Readonly<Record<string, string>> = { "avalanche.yaml": "1/5000" };

function nightOf(file: string): Scenario | undefined {
  const scale = COARSER[file];
  const loaded = loadAny(
    { file: `${FOLDER}/${file}` },
    { set: scale === undefined ? [] : [`run.scale=${scale}`] },
  );
  if (!loaded.ok) throw new Error(loaded.problems.map(formatProblem).join("\n"));
  return loaded.scenario.kind === "lab" ? undefined : loaded.scenario;
}

/** The files that `hongbao check scenarios/*.yaml` judges, without labs. */
export const checkedFiles = (): string[] =>
  readdirSync(FOLDER).filter((file) => file.endsWith(".yaml") && nightOf(file)?.run.study === false);

/** The comment at the top of an example that says why it does not pass `check`; empty if there is none. */
export function checkNoteOf(file: string): string {
  const [head = ""] = readFileSync(`${FOLDER}/${file}`, "utf8").split("\nversion:");
  return /^# Check: .*/ms.exec(head)?.[0] ?? "";
}

/** Goals that one run of a gallery file misses, although the comment at the file's top does not say so. */
export async function missedGoals(file: string): Promise<string[]> {
  const scenario = nightOf(file);
  if (scenario === undefined) throw new Error(`${file} is a lab`);
  const { goals = [] } = await run(scenario);
  const note = checkNoteOf(file);
  return goals.flatMap(({ id, isKept }) => (isKept === false && !note.includes(`\`${id}\``) ? [id] : []));
}
