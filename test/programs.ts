import { accessSync, constants, statSync } from "node:fs";
import { homedir } from "node:os";
import { delimiter, join } from "node:path";

/** The programs that the long tier needs beside Node.js, each with its names in the order of preference. */
const PROGRAMS = {
  chromium: {
    // The headless shell takes a third of the processor time of a whole browser.
    names: [
      "chromium-headless-shell",
      "chromium",
      "chromium-browser",
      "google-chrome",
      "Chromium.app/Contents/MacOS/Chromium",
      "Google Chrome.app/Contents/MacOS/Google Chrome",
      "Google/Chrome/Application/chrome",
    ],
    install: [
      "Debian: apt install chromium-headless-shell fonts-liberation fonts-noto-cjk",
      "elsewhere: install Google Chrome, or set CHROMIUM to the path of a Chromium",
    ],
  },
  "redis-server": {
    names: ["redis-server"],
    install: ["Debian, Ubuntu: apt install redis-server", "macOS: brew install redis"],
  },
  promtool: {
    names: ["promtool"],
    install: [
      "Debian 13: apt install promtool",
      "Debian 12, Ubuntu: apt install prometheus",
      "macOS: brew install prometheus",
    ],
  },
};
type Program = keyof typeof PROGRAMS;

export interface Places {
  readonly folders: readonly string[];
  /** A browser that is used instead of any other. */
  readonly chromium?: string | undefined;
}

/** The PATH, then the folders into which package managers and installers put programs. */
function usualPlaces(): Places {
  const { PATH = "", CHROMIUM, ProgramFiles = "", LOCALAPPDATA = "" } = process.env;
  const installed = ["/usr/bin", "/usr/local/bin", "/opt/homebrew/bin", "/opt/local/bin", "/snap/bin"];
  const applications = ["/Applications", join(homedir(), "Applications"), ProgramFiles, LOCALAPPDATA];
  const folders = [...PATH.split(delimiter), ...installed, ...applications];
  return { folders: folders.filter((folder) => folder !== ""), chromium: CHROMIUM || undefined };
}

/** The path of a program; undefined if it is not installed. */
export function findProgram(program: Program, { folders, chromium } = usualPlaces()): string | undefined {
  if (program === "chromium" && chromium !== undefined) return [chromium].find(isExecutable);
  return PROGRAMS[program].names
    .flatMap((name) => [name, `${name}.exe`])
    .flatMap((name) => folders.map((folder) => join(folder, name)))
    .find(isExecutable);
}

/** The path of a program. @throws Error that says how to install it */
export function programPath(program: Program): string {
  const path = findProgram(program);
  if (path === undefined) throw new Error(missingText(program, usualPlaces()));
  return path;
}

/** For each program that is missing, how to install it. */
export function missingPrograms(places = usualPlaces()): string[] {
  return (Object.keys(PROGRAMS) as Program[])
    .filter((program) => findProgram(program, places) === undefined)
    .map((program) => missingText(program, places));
}

function missingText(program: Program, { chromium }: Places): string {
  if (program === "chromium" && chromium !== undefined)
    return `CHROMIUM is ${chromium}, which is no program.`;
  return [`${program} is missing. To install it:`, ...PROGRAMS[program].install].join("\n  ");
}

function isExecutable(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return statSync(path).isFile();
  } catch {
    return false;
  }
}
