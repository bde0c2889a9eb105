import { existsSync, readFileSync, statSync } from "node:fs";
import { basename, dirname, join, relative } from "node:path";
import { inPackage } from "../../result/in-package.ts";
import { hongbao } from "../../result/text/command-text.ts";
import { portablePath } from "../../scenario/text/portable-path.ts";
import { ownTemplate, scenarioTemplate } from "../../scenario/write/template.ts";
import { GITHUB_RENEWAL, GITHUB_WORKFLOW, githubRenewal, githubWorkflow } from "../check/github-workflow.ts";
import { type Arguments, type Context, flag, positional, textOption, wordOption } from "../command.ts";
import { USUAL_FILE } from "../defaults.ts";
import { EXIT, type ExitCode } from "../exit-code.ts";
import { outputFile } from "../files/paths.ts";
import { readText } from "../files/read-text.ts";
import { readsScenario, readsYaml, writeUserFiles } from "../files/user-files.ts";
import { InputError } from "../input-error.ts";
import { fileWord } from "../repeat-command.ts";

/** The files that `init` writes: a few minutes of the gala, a small shop, or the gala's architecture with other services. */
const TEMPLATES = {
  gala: scenarioTemplate,
  own: ownTemplate,
  festival: (): string => readFileSync(inPackage("scenarios/start/festival.yaml"), "utf8"),
};

type Template = keyof typeof TEMPLATES;

const CI_SERVERS = ["github"] as const;

export async function execute(args: Arguments, context: Context): Promise<ExitCode> {
  const file = portablePath(outputFile(positional(args, "file"), USUAL_FILE));
  const force = flag(args, "force");
  const template = templateOption(args);
  const source = textOption(args, "package");
  if (textOption(args, "ci") === undefined) {
    if (source !== undefined) throw new InputError("--package: it needs --ci github");
    if (flag(args, "weekly")) throw new InputError("--weekly: it needs --ci github");
    refuseOverwriting(file, force);
    await writeScenario(file, template, context);
    return EXIT.ok;
  }
  wordOption(args, "ci", CI_SERVERS);
  const repository = repositoryFolder();
  const folder = portablePath(relative(repository, process.cwd()));
  const inRepository = (path: string) => join(relative(process.cwd(), repository), path);
  const check = {
    path: inRepository(GITHUB_WORKFLOW),
    text: githubWorkflow(file, folder, source),
    what: "checks",
  };
  const workflows = [check];
  if (flag(args, "weekly")) {
    const text = await githubRenewal(file, await importedText(file), folder, source);
    workflows.push({
      path: inRepository(GITHUB_RENEWAL),
      text,
      what: "regenerates the model every week, and compares",
    });
    // The check may have been written long ago, and changed since.
    if (existsSync(check.path) && !force) workflows.shift();
  }
  context.files.refuseCollisions([file, ...workflows.map(({ path }) => path)]);
  for (const { path } of workflows) refuseOverwriting(path, force);
  if (!existsSync(file)) await writeScenario(file, template, context);
  for (const { path, text, what } of workflows) {
    await writeUserFiles([{ path, text }], readsYaml);
    await context.terminal.stderr.write(`Wrote ${path}: it ${what} the budgets of ${file}\n`);
  }
  if (source === undefined && !npmInstallsHongbao())
    await context.terminal.stderr.write(
      "The workflow needs hongbao in this folder's package.json: npm install --save-dev ADDRESS (or repeat this with --package ADDRESS)\n",
    );
  return EXIT.ok;
}

function templateOption(args: Arguments): Template {
  const chosen = (["own", "festival"] as const).filter((name) => flag(args, name));
  if (chosen.length > 1) throw new InputError("--own and --festival: use only one of the two");
  return chosen[0] ?? "gala";
}

/** The text that `hongbao import` wrote beside a scenario. */
function importedText(file: string): Promise<string> {
  const measured = file.replace(/(?:\.ya?ml)?$/i, ".measured.yaml");
  return readText(
    measured,
    `--weekly needs an imported scenario. Create it with: hongbao import ${basename(file, ".yaml")} FILES`,
  );
}

/** The folder of the git repository around this one, because GitHub runs no workflow from a folder within it. */
function repositoryFolder(): string {
  for (let folder = process.cwd(); ; folder = dirname(folder)) {
    if (existsSync(join(folder, ".git"))) return folder;
    if (dirname(folder) === folder) return process.cwd();
  }
}

/** Whether `npm ci` in this folder installs hongbao. */
function npmInstallsHongbao(): boolean {
  try {
    const packageJson = JSON.parse(readFileSync("package.json", "utf8")) as Record<
      string,
      object | undefined
    >;
    return "hongbao" in { ...packageJson.dependencies, ...packageJson.devDependencies };
  } catch {
    return false;
  }
}

function refuseOverwriting(file: string, force: boolean): void {
  if (statSync(file, { throwIfNoEntry: false })?.isDirectory())
    throw new InputError(`cannot write ${file}: it is a folder, not a file`);
  if (existsSync(file) && !force)
    throw new InputError(`${file} already exists: choose another name, or overwrite it with --force`);
}

async function writeScenario(file: string, template: Template, { terminal }: Context): Promise<void> {
  const text = TEMPLATES[template]();
  await writeUserFiles([{ path: file, text }], readsScenario(file));
  await terminal.stderr.write(`Wrote ${file}. Next: ${hongbao("run")} ${fileWord(file)}\n`);
}
