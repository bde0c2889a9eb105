import { existsSync, statSync } from "node:fs";
import { basename } from "node:path";
import { importSystem, OWN_MARK } from "../../import/import-system.ts";
import { ownFileText } from "../../import/own-file.ts";
import { queueAdvice } from "../../import/queue-advice.ts";
import { queueAdviceLines } from "../../import/queue-advice-text.ts";
import { readFiles } from "../../import/read-files.ts";
import { commandText, hongbao } from "../../result/text/command-text.ts";
import { portablePath } from "../../scenario/text/portable-path.ts";
import { type Arguments, type Context, flag, listOption, positional } from "../command.ts";
import { EXIT, type ExitCode } from "../exit-code.ts";
import { outputFile } from "../files/paths.ts";
import { readText } from "../files/read-text.ts";
import { readsScenario, writeUserFiles } from "../files/user-files.ts";
import { InputError } from "../input-error.ts";
import { fileWord } from "../repeat-command.ts";
import { isArchitecture, openFile } from "../subject.ts";

/** An import has two files. It rewrites the measured one each time. The user's file extends that, and is written only once. */
interface ImportTargets {
  /** The path of both files without their endings. */
  readonly stem: string;
  readonly measuredFile: string;
  readonly userFile: string;
}

export async function execute(args: Arguments, context: Context): Promise<ExitCode> {
  const { terminal, inputOf } = context;
  const { stem, measuredFile, userFile } = targetsOf(positional(args, "name"), context);
  const earlier = await earlierImport(measuredFile);

  const name = basename(stem);
  const files = listOption(args, "files");
  const isInMs = flag(args, "milliseconds");
  const words = [stem, ...files].map(portablePath);
  if (isInMs) words.push("--milliseconds");
  const command = `hongbao import ${commandText(words)}`;
  const imported = await importSystem(readFiles(files), { name, command, earlier, isInMs });

  const hasChanged = imported.text !== earlier;
  const isNew = !existsSync(userFile);
  const outputs = [];
  if (hasChanged) outputs.push({ path: measuredFile, text: imported.text });
  if (isNew) outputs.push({ path: userFile, text: ownFileText(name, imported) });
  // An existing user's file may no longer fit the system. That must not keep the measured file from being written.
  await writeUserFiles(outputs, readsScenario(isNew ? userFile : measuredFile));
  for (const line of imported.summary) await terminal.stdout.write(`${line}\n`);
  for (const note of imported.notes) await terminal.stderr.write(`Note: ${note}\n`);

  // Reading the user's file reports what no longer fits, such as a service that is gone.
  const opened = openFile(inputOf(userFile));
  const advice = isArchitecture(opened) ? queueAdvice(imported.queueAutoscalers, opened.scenario) : [];
  for (const line of queueAdviceLines(advice, userFile)) await terminal.stdout.write(`${line}\n`);

  const sentences = hasChanged ? [] : [`${measuredFile} is unchanged`];
  if (outputs.length > 0) sentences.push(`Wrote ${outputs.map(({ path }) => path).join(" and ")}`);
  const nextCommand =
    imported.main === undefined ? hongbao("import", "--help") : `${hongbao("check")} ${fileWord(userFile)}`;
  await terminal.stdout.write(`${sentences.join(". ")}. Next: ${nextCommand}\n`);
  return EXIT.ok;
}

/** @throws InputError if the name is that of an input */
function targetsOf(name: string, { files }: Context): ImportTargets {
  const stem = outputFile(name, "scenario").replace(/(?:\.measured)?\.ya?ml$/i, "");
  const measuredFile = `${stem}.measured.yaml`;
  const userFile = `${stem}.yaml`;
  const isDataFile = statSync(name, { throwIfNoEntry: false })?.isFile() && !/\.ya?ml$/i.test(name);
  if (isDataFile)
    throw new InputError(
      `import: found the file ${name}, expected a name first: hongbao import shop ${name}`,
    );
  const input = [userFile, measuredFile].find((output) => files.isInput(output));
  if (input !== undefined)
    throw new InputError(
      `import: ${input} is an input, and the scenario would have the same file name. Choose a name other than ${name}`,
    );
  return { stem, measuredFile, userFile };
}

/** The text that an earlier import wrote, if any. @throws InputError if someone else wrote the file */
async function earlierImport(measuredFile: string): Promise<string | undefined> {
  if (!existsSync(measuredFile)) return undefined;
  const text = await readText(measuredFile);
  if (text.includes(OWN_MARK)) return text;
  throw new InputError(
    `${measuredFile} was not written by hongbao import, so it is not overwritten: rename it`,
  );
}
