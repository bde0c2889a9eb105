import type { NextCommand } from "../../../findings/form/commands.ts";
import { gateCommands } from "../../../result/text/gate-text.ts";
import { listText } from "../../../result/text/listed.ts";
import { runAmongText, seedOptionText } from "../../../result/text/seed-text.ts";
import { worstFirst } from "../../../result/text/verdict-table.ts";
import type { CheckedScenario } from "../check-report.ts";

/** The commands that reproduce each budget and failure that has not passed, and that search for causes. */
export function commandsAfterCheck({ verdicts, failures, seeds }: CheckedScenario): NextCommand[] {
  const unmet = worstFirst(verdicts).filter(({ verdict }) => verdict !== "pass");
  const ofBudgets = [...Map.groupBy(unmet, ({ seen, replay }) => seen?.replay ?? replay)].flatMap(
    ([command, budgets], i) => {
      if (command === null) return [];
      const seen = budgets.find((judged) => judged.seen !== undefined)?.seen;
      const seed = seen?.seed ?? budgets[0]?.worst?.seed;
      const ids = listText([...new Set(budgets.map(({ id }) => `“${id}”`))]);
      const option = i === 0 && seed !== undefined ? seedOptionText(seed) : undefined;
      const label =
        seed === undefined
          ? `Reproduce the worst failure for ${ids}`
          : `Reproduce ${runAmongText(seed, seeds)}, with a full report${option ? ` (${option})` : ""}`;
      return [
        { label, command },
        ...(seen ? [{ label: "Find the cause, and test fixes", command: seen.ask }] : []),
      ];
    },
  );
  const ofGate = gateCommands(failures?.verdicts ?? []).map(({ id, command }) => ({
    label: `Reproduce ${id}, and search for fixes`,
    command,
  }));
  return [...ofBudgets, ...ofGate];
}
