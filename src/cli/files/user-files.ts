import { basename, dirname, resolve } from "node:path";
import { loadAny } from "../../scenario/load.ts";
import { formatProblem } from "../../scenario/problem.ts";
import { DISK, type Disk } from "../../scenario/read/disk.ts";
import { FilesRead } from "../../scenario/read/files-read.ts";
import { parseYaml } from "../../scenario/text/parse-yaml.ts";
import { writeFiles } from "./output-folder.ts";
import { realPath } from "./paths.ts";

/** A file that its user edits or commits: a scenario, a workflow, a baseline. */
interface UserFile {
  readonly path: string;
  readonly text: string;
}

/** Reads a file as later commands will. @throws if they could not */
type Reader = (file: UserFile, disk: Disk) => unknown;

/**
 * Writes files that belong to the user. Each is first read again, together with the others. hongbao writes nothing that it cannot read, so
 * an error is a bug, and all old files stay. The target of a symbolic link is replaced, and not the link.
 */
export async function writeUserFiles(files: readonly UserFile[], read: Reader): Promise<void> {
  const written = files.map(({ path, text }) => ({ path: realPath(path), text }));
  const texts = new Map(
    [...files, ...written].map(({ path, text }) => [resolve(path), Buffer.from(text)] as const),
  );
  const disk: Disk = {
    ...DISK,
    read: (path, sizeMax) => {
      const bytes = texts.get(resolve(path));
      return bytes === undefined ? DISK.read(path, sizeMax) : { bytes };
    },
  };
  for (const file of files) await read(file, disk);
  const folders = new Set(written.map(({ path }) => dirname(path)));
  for (const folder of folders) {
    const own = written.filter(({ path }) => dirname(path) === folder);
    await writeFiles(
      folder,
      own.map(({ path, text }) => ({ name: basename(path), text: () => text })),
    );
  }
}

/** Reads a YAML file that may be a part of a scenario, or no scenario. */
export const readsYaml: Reader = async ({ path, text }) => {
  const [problem] = parseYaml(text, path).problems;
  if (problem !== undefined) throw new Error(`hongbao would have written ${formatProblem(problem)}`);
};

/** Reads a scenario with the files that it extends. @param set the overrides with which it is valid */
export const readsScenario =
  (scenario: string, set: readonly string[] = []): Reader =>
  async (file, disk) => {
    await readsYaml(file, disk);
    const loaded = loadAny({ file: scenario, filesRead: new FilesRead(disk) }, { set });
    if (loaded.ok) return;
    throw new Error(`hongbao would have written ${loaded.problems.map(formatProblem).join("\n")}`);
  };
