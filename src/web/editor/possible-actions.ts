import { switchesOf } from "../../analysis/changes/switches.ts";
import { withWrittenServices } from "../../result/service-key.ts";
import { setNames } from "../../scenario/names.ts";
import { actionText, namedSetting, namedSettings } from "../../scenario/parts/actions.ts";
import { parametersOf } from "../../scenario/reasoning/parameters/assumptions.ts";
import type { Action, Scenario } from "../../scenario/scenario.ts";
import { customNamesIn } from "../../scenario/schema/custom-names.ts";
import { hasOnlyCustomRequests } from "../../scenario/steps.ts";
import { type Ms, NO_LIMIT } from "../../scenario/units/unit.ts";
import type { PossibleAction } from "./messages.ts";

/** A setting and its new value. */
type Change = Pick<Action, "set" | "to" | "name">;

/** Timeouts that a team would try [ms]. */
const TIMEOUTS = [100, 300, 1000, 3000];

const times = (factors: readonly number[]) => (usual: number) =>
  factors.map((factor) => Math.max(1, Math.ceil(factor * usual)));

/** The values that a team would try for a setting, by its usual value. */
const CHOICES: Readonly<Record<string, (usual: number) => readonly number[]>> = {
  "services.*.servers": times([1.5, 2, 4, 10]),
  "queues.*.consumers": times([0.5, 2, 4]),
  "services.*.calls.*.pool": times([0.5, 2]),
  "services.*.calls.*.timeout": (usual) => TIMEOUTS.filter((ms) => ms < usual).slice(-2),
  "services.*.calls.*.made": () => [0],
  "services.*.does.*.share": () => [0],
  "requests.*.admit": () => [0.8, 0.5],
};

/**
 * What the players of a rehearsal can do: what their team has prepared in `switches`, and what any team can do with its services and
 * queues.
 */
export function possibleActions(scenario: Scenario): PossibleAction[] {
  const prepared: readonly Change[] = [
    ...(scenario.switches ?? []),
    ...(isGala(scenario) ? ofGala(scenario) : []),
  ];
  const usual = namedSettings(customNamesIn(scenario)).flatMap((set) => {
    const choicesOf = CHOICES[namedSetting(set)?.pattern ?? ""];
    const value = usualValue(scenario, set);
    // Half of an unlimited number is no choice, but a first timeout is one.
    if (choicesOf === undefined || (value >= NO_LIMIT && !set.endsWith(".timeout"))) return [];
    const others = [...new Set(choicesOf(value))].filter((other) => other !== value);
    // People can also take an action back.
    const back = others.length > 0 && value < NO_LIMIT ? [value] : [];
    return [...others, ...back].map((to) => ({ set, to }) as Change);
  });
  const changes = [...prepared, ...usual];
  const written = writtenValues(scenario, changes);
  const requests = isGala(scenario) ? "shakes" : "requests";
  const actions = changes.map(({ set, to, name }, i): PossibleAction => {
    const { part, text } =
      set === "sets.masked"
        ? { part: "mask a set", text: String(to) }
        : actionText({ set, to } as Action, requests);
    return {
      part,
      text: set === "sets.masked" ? text : (name ?? text),
      adds: { list: "actions", set, to: written[i] ?? "" },
      isUsual: to === usualValue(scenario, set),
    };
  });
  return [...actions, ...restarts(scenario)];
}

/** What operators of the gala usually do, and a mask for each set. */
const ofGala = (scenario: Scenario): Change[] => [
  ...switchesOf({ ...scenario, switches: undefined }).filter(({ set }) => !set.startsWith("queues.")),
  ...setNames(scenario).map((to) => ({ set: "sets.masked", to }) as Change),
];

/** Only a new start frees threads that wait for an answer which never comes. */
const restarts = (scenario: Scenario): PossibleAction[] =>
  Object.keys(withWrittenServices(scenario).services ?? {}).map((service) => ({
    part: service,
    text: "restart, a few servers at a time",
    isUsual: false,
    adds: { list: "faults", kind: "restartServers", service },
  }));

const isGala = (scenario: Scenario): boolean => !hasOnlyCustomRequests(scenario);

/** The value of the file. Without one, shares are whole, and nothing has a limit. */
function usualValue(scenario: Scenario, set: string): number {
  const value = set
    .split(".")
    .reduce<unknown>((above, key) => (above as Record<string, unknown> | undefined)?.[key], scenario);
  if (typeof value === "number") return value;
  return /\.(?:share|made|admit)$/.test(set) ? 1 : NO_LIMIT;
}

/** The new values as the file writes them. */
function writtenValues(scenario: Scenario, changes: readonly Change[]): (string | number)[] {
  // A name would be a part of the paths.
  const actions = changes.map(({ set, to }) => ({ set, to, at: scenario.run.begin as Ms }) as Action);
  const values = new Map(parametersOf({ ...scenario, actions }).map(({ path, value }) => [path, value]));
  return changes.map((_, i) => {
    const value = values.get(`actions.${i}.to`) ?? "";
    return /^\d+$/.test(value) ? Number(value) : value;
  });
}
