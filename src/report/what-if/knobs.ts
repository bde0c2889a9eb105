import { groups } from "d3-array";
import { type FaultGroup, faultGroupsOf, incidentsOf } from "../../findings/first-screen/fault-groups.ts";
import { faultWordsIn } from "../../findings/first-screen/fault-words.ts";
import { hasNoHeadroom } from "../../result/parts/headroom.ts";
import { withName } from "../../result/parts/kinds.ts";
import { scenarioValue } from "../../result/resolved.ts";
import type { Result } from "../../result/result.ts";
import { writtenKey } from "../../result/service-key.ts";
import { capitalised } from "../../result/text/message.ts";
import { rooms } from "../sections/capacity.ts";
import type { View } from "../view.ts";

/** A slider for a value that affected the run. */
export interface Knob {
  /** The key for `--set`. */
  readonly path: string;
  /** Further keys that get the same value, as for databases that fail together. */
  readonly also?: readonly string[];
  readonly name: string;
  readonly value: number;
  /** The unit behind the number: "Gbps", "s", "". */
  readonly unit: string;
  /** Default 0. */
  readonly min?: number;
  readonly max: number;
  readonly step: number;
  /** Only if the value is a moment: the time of day at which the scenario starts [s]. The maximum means "never". */
  readonly clock?: number;
}

const KNOBS_MAX = 6;
const FAULTS_MAX = 3;

/** Sliders for the traffic, the parts that were full, the durations of faults, and the protection that was in use. */
export function knobsOf(view: View): Knob[] {
  const { result } = view;
  const load = partsIn(result).traffic?.load ?? 1;
  const traffic: Knob = {
    path: "traffic.load",
    name: "Traffic multiplier",
    value: load,
    unit: "",
    ...sliderRange(load),
  };
  const [first, ...others] = sizes(view);
  const knobs = [traffic, first, ...faults(result), ...others, ...customKnobs(result), protection(result)];
  const known = new Map(knobs.flatMap((knob) => (knob === undefined ? [] : [[knob.path, knob]])));
  return [...known.values()].slice(0, KNOBS_MAX);
}

/** Sliders for the time at which operators use each switch of the scenario; by default never. */
export function switchKnobs({ result, clock }: View, fromMs: number, toMs: number): Knob[] {
  const { switches = [] } = partsIn(result);
  // The end is a whole number of steps from the start, otherwise browsers move the slider.
  const end = (fromMs + 1000 * Math.floor((toMs - fromMs) / 1000)) / 1000;
  return switches.map(({ name, set, to }, i) => ({
    path: `switches.${i}.at`,
    name: `Turn on the switch “${name ?? (typeof to === "string" ? `${set} ${to}` : set)}” at`,
    value: end,
    unit: "s",
    min: fromMs / 1000,
    max: end,
    step: 1,
    clock: clock.startOfDayMs / 1000,
  }));
}

/** A range from one step to 2.5 times the value, in steps that are coarse enough for a finger and include the value. */
function sliderRange(value: number, digitsMax = 6): Pick<Knob, "min" | "max" | "step"> {
  let digits = Math.min(digitsMax, 1 - Math.floor(Math.log10(value)));
  while (digits < digitsMax && Number(value.toFixed(Math.max(0, digits))) !== value) digits++;
  while (digits < 0 && value % 10 ** -digits !== 0) digits++;
  const step = Number(`1e${-digits}`);
  return { min: step, max: step * Math.round((2.5 * value) / step), step };
}

/** Servers, sets and the like are whole numbers. */
function counted(path: string, name: string, value: number): Knob {
  return { path, name, value, unit: "", ...sliderRange(value, 0) };
}

/** A slider for a parameter of the result, such as "8.4Gbps"; undefined if the parameter is missing or is not a number. */
function parameter(result: Result, path: string, name: string): Knob | undefined {
  const text = result.scenario.assumptions.find((assumption) => assumption.path === path)?.value ?? "";
  const [, digits, unit = ""] = /^([\d.]+)([a-zA-Z%/]*)$/.exec(text) ?? [];
  const value = Number(digits);
  if (digits === undefined || !(value > 0)) return undefined;
  if (unit === "") return counted(path, name, value);
  return { path, name, value, unit, ...sliderRange(value), ...(unit === "%" && { min: 0, max: 100 }) };
}

/** Sliders for the sizes of the parts that were full, the part with the least headroom first. */
function sizes(view: View): Knob[] {
  const found = rooms(view);
  const short = found.filter((room, i) => i === 0 || hasNoHeadroom(room));
  return short.flatMap(({ load }) => {
    const knobs = load.kind.larger.flatMap(({ keys, what, alone = what }) => {
      const put = (text: string) => withName(text, load.name);
      return (
        sizeOf(
          view.result,
          writtenKey(view.result.scenario.resolved, put(keys[0])),
          capitalised(put(alone)),
        ) ?? []
      );
    });
    return knobs.slice(0, 1);
  });
}

/** The scenario stores this number or a larger one for "no limit". Nobody moves a slider that far. */
const NO_LIMIT = 1e12;

/** Whether the file leaves a value as it is by default. */
function isDefault({ scenario }: Result, path: string): boolean {
  const { silent = [] } = scenario.resolved as ScenarioParts;
  const mark = scenario.assumptions.find((assumption) => assumption.path === path)?.mark ?? "yours";
  return mark !== "yours" || silent.includes(path);
}

/**
 * A slider for a size; undefined if the file does not set it, or sets no limit. The result lists only parameters with a default, so others
 * are read from the scenario.
 */
function sizeOf(result: Result, path: string, name: string): Knob | undefined {
  const knob = isDefault(result, path) ? undefined : sizeIn(result, path, name);
  return knob !== undefined && knob.value < NO_LIMIT ? knob : undefined;
}

function sizeIn(result: Result, path: string, name: string): Knob | undefined {
  const listed = parameter(result, path, name);
  if (listed !== undefined) return listed;
  const at = scenarioValue(result, ...path.split("."));
  if (typeof at !== "number") return undefined;
  return path.endsWith(".limit")
    ? { path, name, value: at, unit: "/s", ...sliderRange(at) }
    : counted(path, name, at);
}

/** The parts of the scenario that sliders need. Results of older versions may lack them. */
interface ScenarioParts {
  /** Keys that a neutral scenario's file does not set. */
  readonly silent?: readonly string[];
  readonly traffic?: { readonly load?: number };
  readonly switches?: readonly {
    readonly name?: string;
    readonly set: string;
    readonly to: number | string;
  }[];
  readonly items?: Readonly<Record<string, { readonly stock?: number }>>;
  readonly partners?: Readonly<Record<string, { readonly connections?: number }>>;
}

const partsIn = ({ scenario }: Result): ScenarioParts => scenario.resolved as ScenarioParts;

/** Sliders for the durations of faults. A group of faults has one slider. */
function faults(result: Result): Knob[] {
  const lasting = faultGroupsOf(result).flatMap((fault, index): Knob[] => {
    const paths = incidentsOf(result, fault)
      .flatMap((incident) => incident.fault ?? [])
      .map((i) => `faults.${i}.for`);
    const [first, ...also] = paths;
    if (first === undefined || fault.untilMs === null) return [];
    const value = (fault.untilMs - fault.atMs) / 1000;
    return [
      {
        path: first,
        ...(also.length > 0 && { also }),
        name: `Duration of fault ${index + 1} (${kindOf(result, fault)})`,
        value,
        unit: "s",
        ...sliderRange(value),
        // At 0, the page turns the fault off.
        min: 0,
      },
    ];
  });
  return lasting.slice(0, FAULTS_MAX);
}

/** "congested network", "slow databases". A fault's own name may not say what fails. */
function kindOf(result: Result, fault: FaultGroup): string {
  const words = incidentsOf(result, fault).map((incident) => faultWordsIn(result, incident));
  const kinds = groups(words, ({ one }) => one).map(([one, [, second]]) => second?.many ?? one);
  return kinds.join(", ");
}

/** Stocks and connections that the scenario's own requests compete for. */
function customKnobs(result: Result): Knob[] {
  const { items = {}, partners = {} } = partsIn(result);
  const stocks = Object.entries(items).map(
    ([item, { stock }]) => [`items.${item}.stock`, `Stock of ${item}`, stock] as const,
  );
  const connections = Object.entries(partners).map(
    ([partner, of]) =>
      [`partners.${partner}.connections`, `Connections to ${partner}`, of.connections] as const,
  );
  return [...stocks, ...connections].flatMap(([path, name, value]) =>
    value === undefined ? [] : [counted(path, name, value)],
  );
}

function protection(result: Result): Knob | undefined {
  const own = (path: string, name: string) =>
    isDefault(result, path) ? undefined : parameter(result, path, name);
  const taken = result.ladder?.find(({ taken, where }) => taken > 0 && where !== "access");
  if (taken !== undefined) {
    const knob = own(`ladder.rungs.${taken.rung}.on`, `Utilisation that turns off “${taken.rung}”`);
    // A rule must turn its feature off above the level at which it turns the feature on again.
    const lower = parameter(result, `ladder.rungs.${taken.rung}.off`, "")?.value ?? 0;
    return knob && { ...knob, min: knob.step * (Math.floor(lower / knob.step) + 1) };
  }
  const isMasked = result.timeline.some(({ kind }) => kind === "mask");
  return isMasked ? own("sets.health.maskedMax", "Share of sets that may be masked") : undefined;
}
