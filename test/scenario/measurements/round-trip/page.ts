import { readFileSync } from "node:fs";
import { HOURS, type Hour } from "./hours.ts";
import type { Outcome } from "./read-back.ts";

const hours = Object.keys(HOURS) as Hour[];

/** What the page promises of each tool: how well its file gives the traffic of each hour. */
export function promises(): ReadonlyMap<string, ReadonlyMap<Hour, Outcome>> {
  const page = readFileSync(new URL("../../../../docs/evidence/commands.md", import.meta.url), "utf8");
  const rows = page.split("\n").map((line) => line.split("|").map((cell) => cell.trim()));
  const names = rows.findIndex(([, tool]) => tool === "file of");
  const end = rows.findIndex((row, i) => i > names && row.length === 1);
  return new Map(
    rows
      .slice(names + 2, end)
      .flatMap(([, tools = "", ...outcomes]) =>
        tools
          .split("; ")
          .map((tool) => [tool, new Map(hours.map((hour, i) => [hour, outcomes[i] as Outcome]))] as const),
      ),
  );
}
