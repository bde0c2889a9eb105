import { readFileSync } from "node:fs";
import { run } from "../../../src/run/run.ts";
import { scenarioOf } from "../laws/small-night.ts";

export const textOf = (system: string): string =>
  readFileSync(new URL(`systems/${system}.yaml`, import.meta.url), "utf8");

export const systemOf = (system: string, ...set: string[]) => scenarioOf(textOf(system), set);

export const runOf = (system: string, ...set: string[]) => run(systemOf(system, ...set));
