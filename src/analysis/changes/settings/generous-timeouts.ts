import type { AnyScenario, Scenario } from "../../../scenario/scenario.ts";
import { duration, NO_LIMIT } from "../../../scenario/units/unit.ts";
import { twoDigits } from "../../search/limit/boundary.ts";
import { type Edit, editsOf, isTimeout, type TimeoutEdit } from "../change.ts";
import type { SettingChange } from "./change.ts";

/** A timeout that a change shortens, or sets for the first time. */
interface ShorterTimeout {
  readonly key: string;
  readonly to: string;
  readonly ms: number;
  readonly beforeMs: number;
}

export function shorterTimeoutsIn(before: Scenario, changed: AnyScenario): ShorterTimeout[] {
  const { services = {}, partners = {} } = changed as Scenario;
  const ofPartner = (to: string) => before.partners?.[to]?.timeout ?? NO_LIMIT;
  return [
    ...Object.entries(services).flatMap(([from, { calls }]) =>
      Object.entries(calls).map(([to, { timeout: ms = NO_LIMIT } = {}]) => ({
        key: `services.${from}.calls.${to}.timeout`,
        to,
        ms,
        beforeMs: before.services?.[from]?.calls[to]?.timeout ?? ofPartner(to),
      })),
    ),
    ...Object.entries(partners).map(([to, { timeout: ms }]) => ({
      key: `partners.${to}.timeout`,
      to,
      ms,
      beforeMs: ofPartner(to),
    })),
  ].filter(({ ms, beforeMs }) => ms < beforeMs);
}

/** A timeout of this length outlasts most delays of a network [ms]. */
const GENEROUS_MS = 1000;
/** Factors on a tight timeout that are tried after the generous one. */
const FACTORS = [8, 3];

/**
 * Variants of a change with longer timeouts, the longest first. A timeout that just fits the usual answers turns a mild slowdown into an outage.
 *
 * @param changed the scenario with the change
 */
export function withGenerousTimeouts(
  scenario: Scenario,
  change: SettingChange,
  changed: AnyScenario,
): SettingChange[] {
  const all = shorterTimeoutsIn(scenario, changed);
  const [{ ms = NO_LIMIT } = {}] = all;
  const isTight = (edit: Edit): edit is TimeoutEdit => isTimeout(edit) && edit.timesMs.includes(ms);
  // Different timeouts have no common longer value.
  if (!editsOf(change).some(isTight) || 2 * ms > GENEROUS_MS || all.some((other) => other.ms !== ms))
    return [];
  const longer = [
    GENEROUS_MS,
    ...FACTORS.map((factor) => twoDigits(factor * ms)).filter((one) => one < GENEROUS_MS),
  ];
  return longer
    .filter((longerMs) => all.every(({ beforeMs }) => 2 * longerMs <= beforeMs))
    .map((longerMs) => ({
      ...change,
      what: editsOf(change).map((edit) =>
        isTight(edit) ? { ...edit, timesMs: edit.timesMs.map((one) => (one === ms ? longerMs : one)) } : edit,
      ),
      overrides: change.overrides.map((set) => {
        const { key } = all.find((one) => set.startsWith(`${one.key}=`)) ?? {};
        return key === undefined ? set : `${key}=${duration.print(longerMs)}`;
      }),
    }));
}
