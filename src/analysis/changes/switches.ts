import { LEAD_MS, mainOutagesOf } from "../../findings/run/outage.ts";
import { windowsWithLosses } from "../../result/derived/loss-windows.ts";
import type { Overrides } from "../../result/override-path.ts";
import type { Result } from "../../result/result.ts";
import type { Span } from "../../result/span.ts";
import { timeOfDay } from "../../result/text/clock-text.ts";
import { listText } from "../../result/text/listed.ts";
import { actionText, settingOfQueue } from "../../scenario/parts/actions.ts";
import { faultTarget } from "../../scenario/parts/faults.ts";
import { queuesByName } from "../../scenario/parts/queues.ts";
import { parametersOf } from "../../scenario/reasoning/parameters/assumptions.ts";
import type { Action, Scenario, Switch } from "../../scenario/scenario.ts";
import { hasOnlyCustomRequests } from "../../scenario/steps.ts";
import { duration, NO_LIMIT } from "../../scenario/units/unit.ts";
import type { SettingChange } from "./settings/change.ts";
import { dispensableParts } from "./settings/essential-work.ts";
import { faultsUnderSuspicion, type Suspect } from "./suspects/suspects.ts";

/** Default switches: factors on the clients' pause, released packets, consumers and admitted requests. */
const USUAL = { pause: 2, packets: 0.4, consumers: 4, admit: 0.7 };

/** The scenario's switches, or else the usual actions of operators. */
export function switchesOf(scenario: Scenario): readonly Switch[] {
  const { population, packets, queues, routes, ladder, access } = scenario;
  const usual = [
    { set: "population.shakeGap", to: USUAL.pause * population.shakeGap },
    { set: "packets.release.rate", to: USUAL.packets * packets.release.rate },
    ...[...queuesByName(queues)].flatMap(([name, { consumers, consumersMax = NO_LIMIT }]) =>
      consumers === consumersMax ? [] : [{ set: settingOfQueue(name), to: USUAL.consumers * consumers }],
    ),
    ...routes.flatMap(({ lines: [, other] }) =>
      other === undefined ? [] : [{ set: "routes.lines", to: other }],
    ),
    ...[...ladder.access.rungs, ...ladder.rungs].map(({ name }) => ({ set: "ladder.byHand", to: name })),
    ...dispensableParts(scenario).map(({ key }) => ({ set: `services.${key}.share`, to: 0 })),
    ...Object.entries(scenario.requests ?? {}).flatMap(([name, { core }]) =>
      core ? [] : [{ set: `requests.${name}.admit`, to: 0 }],
    ),
    { set: "access.admit", to: USUAL.admit * access.admit },
  ];
  return scenario.switches ?? (usual as Switch[]);
}

/** A switch with the time at which it is thrown, and perhaps thrown back [ms]. */
export interface Thrown {
  readonly switch: Switch;
  readonly atMs: number;
  readonly backMs?: number | undefined;
}

const lastingOf = ({ atMs, backMs }: Thrown) =>
  backMs === undefined ? undefined : Math.max(1000, backMs - atMs);

/** Overrides that throw switches: by index, or as actions if the scenario lists none. */
export function switchOverrides(scenario: Scenario, ...all: readonly Thrown[]): Overrides {
  const { switches, run, actions } = scenario;
  if (switches !== undefined)
    return all.flatMap((thrown) => {
      const key = `switches.${switches.indexOf(thrown.switch)}`;
      const lasts = lastingOf(thrown);
      return [
        `${key}.at=${timeOfDay(run.from, thrown.atMs)}`,
        ...(lasts ? [`${key}.for=${duration.print(lasts)}`] : []),
      ];
    });
  const more = all.map((thrown) => {
    const lasts = lastingOf(thrown);
    return { ...thrown.switch, at: thrown.atMs, ...(lasts && { for: lasts }) } as Action;
  });
  return actionOverrides([...actions, ...more], scenario);
}

/** The override that gives a scenario these actions. */
export function actionOverrides(actions: readonly Action[], scenario: Scenario): Overrides {
  const texts = actions.map((action) => {
    const { name: _, ...nameless } = action;
    const members = parametersOf({ ...scenario, actions: [nameless] }).flatMap(({ path, value }) => {
      const [list, , member] = path.split(".");
      return list === "actions"
        ? [`${member}: ${/^[\w%/.]+$/.test(value) ? value : JSON.stringify(value)}`]
        : [];
    });
    return `{${members.join(", ")}}`;
  });
  return [`actions=[${texts.join(", ")}]`];
}

/** Prepared switches as changes, each set at the last fault before the main outage, at the fault of its part, at the last fault before the losses, at the first fault, and once requests are lost, because some help only then. */
export function switchesThrown(scenario: Scenario, own: Result, { fromMs, toMs }: Span): SettingChange[] {
  const { switches = [] } = scenario;
  const faults = faultsUnderSuspicion(scenario, fromMs, toMs);
  const firstMs = beginOf(scenario, faults, fromMs);
  const lossesMs = firstLossesMs(own) ?? firstMs;
  const starts = faults.map((fault) => beginOf(scenario, [fault], fromMs));
  const lastMs = Math.max(firstMs, ...starts.filter((atMs) => atMs < lossesMs));
  const usual = [...new Set([lastMs, firstMs, lossesMs])];
  // An earlier fault may have cost only a few requests. A switch that is thrown then degrades answers for nothing.
  const [outage] = mainOutagesOf(own);
  const mainMs = Math.max(lastMs, ...starts.filter((atMs) => outage && atMs <= outage.fromMs + LEAD_MS));
  const atOutage = usual.includes(mainMs) ? [] : switches.map((one) => ({ switch: one, atMs: mainMs }));
  const atOwnFault = switches.flatMap((one) => {
    const fault = faults.find((suspect) => hitsPartOf(scenario, suspect, one));
    const atMs = fault && beginOf(scenario, [fault], fromMs);
    return atMs === undefined || [...usual, mainMs].includes(atMs) ? [] : { switch: one, atMs };
  });
  return [
    ...atOutage,
    ...atOwnFault,
    ...usual.flatMap((atMs) => switches.map((one) => ({ switch: one, atMs }))),
  ].map((thrown) => ({ what: thrownText(scenario, thrown), overrides: switchOverrides(scenario, thrown) }));
}

const hitsPartOf = (scenario: Scenario, { faults }: Suspect, { set }: Switch): boolean =>
  faults
    .flatMap((place) => scenario.faults[place] ?? [])
    .flatMap((fault) => faultTarget(fault).names)
    .some((name) => set.split(".").includes(name));

/** "turning on the switch “longer pause” at 20:10:00" */
export const thrownText = (scenario: Scenario, thrown: Thrown): string =>
  `turning on the switch “${switchText(scenario, thrown.switch)}” ${whenText(scenario, thrown)}`;

/** "turning on the switches “more servers” and “no search” together at 20:10:00" */
export function combinedText(scenario: Scenario, all: readonly Thrown[]): string {
  const [when, ...others] = new Set(all.map((thrown) => whenText(scenario, thrown)));
  const names = all.map(
    (thrown) =>
      `“${switchText(scenario, thrown.switch)}”${others.length > 0 ? ` (${whenText(scenario, thrown)})` : ""}`,
  );
  return `turning on the switches ${listText(names, names.length)}${others.length > 0 ? "" : ` together ${when}`}`;
}

function whenText({ run }: Scenario, { atMs, backMs }: Thrown): string {
  const [at, back] = [atMs, backMs].map((ms) => ms !== undefined && timeOfDay(run.from, ms));
  return `at ${at}${back ? ` and off at ${back}` : ""}`;
}

/** The scenario's name for a switch, or "handsets: pause of 8s between shakes". */
export function switchText(scenario: Scenario, preparedSwitch: Switch): string {
  const { part, text } = actionText(preparedSwitch, hasOnlyCustomRequests(scenario) ? "requests" : "shakes");
  return preparedSwitch.name ?? `${part}: ${text}`;
}

/** The start of the first fault. Without faults, load is the problem, so operators must act at the start of the run. */
export function beginOf(scenario: Scenario, faults: readonly Suspect[], fromMs: number): number {
  const moments = faults.map((fault) => beginOfFault(scenario, fault, fromMs));
  return 1000 * Math.ceil((moments.length > 0 ? Math.min(...moments) : fromMs) / 1000);
}

/** The time at which requests have been lost for ten seconds. Undefined if hardly any are. */
export function firstLossesMs(result: Result): number | undefined {
  const [first] = windowsWithLosses(result);
  return first === undefined || first.toMs >= result.clock.toMs
    ? undefined
    : 1000 * Math.ceil(first.toMs / 1000);
}

export const beginOfFault = ({ faults }: Scenario, { faults: places }: Suspect, fromMs: number): number =>
  Math.max(fromMs, Math.min(...places.map((place) => faults[place]?.at ?? fromMs)));
