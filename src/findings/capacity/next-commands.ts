import type { CapacityResult } from "../../result/capacity/capacity-result.ts";
import { changedCommand } from "../../result/text/command-text.ts";
import { verdictAt } from "./loads.ts";
import { cellOf, optionsOf, survivingOption } from "./options.ts";

/** The label of the command that says more about a purpose that no purchase serves. */
const UNMET_LABELS = {
  minimum: "Look for other fixes",
  reserve: "Look for other fixes",
  survives: "See the failures",
  fullAnswers: "See why responses are degraded",
} as const;

/** The commands to run next, each with its label. */
export function nextCommands(result: CapacityResult): [label: string, command: string][] {
  const options = optionsOf(result);
  const { advised, purchase = advised } = options ?? {};
  const surviving = options && survivingOption(options);
  // A survey is a poor buyer, so it starts from the option that survives, if there is one.
  const unmet = (result.order?.unmet ?? []).filter(
    ({ purpose }) => purpose !== "survives" || !surviving?.survey,
  );
  const commands: [string, string | undefined][] = [
    [`Verify option ${purchase?.letter}`, purchase?.command],
    [
      `Verify option ${surviving?.letter}`,
      surviving === purchase || surviving === advised ? undefined : cellOf(surviving, "failure")?.command,
    ],
    [`Test option ${surviving?.letter} with all failures`, surviving?.survey],
    ...unmet.map(({ purpose, command }): [string, string] => [UNMET_LABELS[purpose], command]),
    ["Find spare servers", giveBackCommand(result)],
  ];
  return commands.flatMap(([label, command]) => (command ? [[label, command]] : []));
}

/** A system that handles this many times the planned traffic is oversized. */
const OVERSIZED = 2;

/** The plan that finds the servers which an oversized system could give back. */
export function giveBackCommand(result: CapacityResult): string | undefined {
  const { order, system } = result;
  const options = optionsOf(result);
  if (!order?.fewerServers?.length || system === undefined || options === undefined) return undefined;
  const isOversized =
    options.advised === options.all[0] && verdictAt(result, OVERSIZED * order.load) === "met";
  return isOversized ? changedCommand(system.command, order.fewerServers) : undefined;
}
