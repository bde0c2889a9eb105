/**
 * A hongbao command as one line for a shell. It runs through npx, which finds the program in a project or on the PATH, and downloads
 * nothing. So files do not depend on how hongbao was started.
 */
export const hongbao = (...words: readonly string[]): string =>
  `npx --no-install hongbao ${commandText(words)}`;

export const isCommand = (text: string): boolean => text.startsWith(hongbao());

const WORD = "'(?:[^']|'\\\\'')*'|\\S+";
const RUN = new RegExp(` (?:run|capacity) (${WORD})`);

/** The file of a result's own command, with its quotes. */
export const fileInCommand = (run: string): string | undefined => RUN.exec(run)?.[1];

/** A command about the file of a result's own command. Its words must already be quoted. */
export function aboutFile(run: string, verb: string, ...words: readonly string[]): string {
  // Unknown for standard input, and in results before version 0.10.
  const file = fileInCommand(run) ?? "FILE";
  return [hongbao(verb), file, ...words].join(" ");
}

/** Quotes words for a POSIX shell and joins them. */
export function commandText(words: readonly string[]): string {
  return words.map(quoteForShell).join(" ");
}

function quoteForShell(word: string): string {
  return /^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;
}

/** The `--set` options of a command. */
const SET = new RegExp(` --set[ =](${WORD})`, "g");

/** The overrides in a command: "access.servers=560". */
export const overridesInCommand = (command = ""): string[] =>
  [...command.matchAll(SET)].map(([, word = ""]) => unquoted(word));

export const unquoted = (word: string): string => word.replace(/^'|'$/g, "").replaceAll("'\\''", "'");

/** Adds overrides to a run's command and removes earlier ones of the same keys, which may not be given twice. */
export function changedCommand(command: string, overrides: readonly string[]): string {
  const paths = overrides.map((set) => set.slice(0, set.indexOf("=")));
  const isReplaced = (word: string) =>
    paths.some((path) => word.startsWith(`${path}=`) || word.startsWith(`${path}.`));
  const others = command.replace(SET, (words, word: string) => (isReplaced(unquoted(word)) ? "" : words));
  return `${others}${overrides.map((set) => ` ${commandText(["--set", set])}`).join("")}`;
}

/** The beginning of a command, up to its scenario. */
const SCENARIO = new RegExp(`^(${hongbao()}\\S+) (?:${WORD})`);

/** The same command about another file, which already contains some of its overrides. The file must already be quoted. */
export const withOverridesInFile = (command: string, file: string, overrides: readonly string[]): string =>
  command
    .replace(SET, (words, word: string) => (overrides.includes(unquoted(word)) ? "" : words))
    .replace(SCENARIO, (_, start: string) => `${start} ${file}`);

const SCALE = / --scale 1\/[\d.]+|$/;

/** A run's command at the scale 1/k. */
export const withScale = (run: string, k: number): string => run.replace(SCALE, ` --scale 1/${k}`);

/** The options of a command that have these names, each with its value and its quotes. */
export const optionsOf = (command: string, names: readonly string[]): string[] =>
  [...command.matchAll(new RegExp(`--([a-z-]+)[ =](?!--)(?:${WORD})|${WORD}`, "g"))].flatMap(
    ([option, name = ""]) => (names.includes(name) ? option : []),
  );

/** A run's command that names this file, if it does not know its own. */
export const withFile = (run: string, file: string): string =>
  (RUN.test(run) ? run : hongbao("run", "FILE")).replace(/ run FILE(?= |$)/, () => ` run ${file}`);
