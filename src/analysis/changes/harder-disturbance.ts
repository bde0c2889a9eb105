import { durationText } from "../../result/number-text.ts";
import type { Overrides } from "../../result/override-path.ts";
import { isActiveFault } from "../../scenario/names.ts";
import { curvesOf, endOfRound } from "../../scenario/parts/traffic.ts";
import type { AnyScenario, Scenario } from "../../scenario/scenario.ts";
import { duration, rate } from "../../scenario/units/unit.ts";
import { shorterTimeoutsIn } from "./settings/generous-timeouts.ts";
import { segmentOf, withoutFaults } from "./suspects/suspects.ts";

/** Factor on the duration of a harder disturbance. */
export const LONGER = 1.5;

interface HarderDisturbance {
  readonly overrides: Overrides;
  /** Factor on its duration. */
  readonly longer: number;
}

/**
 * Faults with one and a half times the duration and twice the delay. Without faults, spikes with one and a half times the duration.
 * Undefined if neither has a duration.
 */
export function harderDisturbance(scenario: Scenario): HarderDisturbance | undefined {
  return scenario.faults.some(isActiveFault) ? harderFaults(scenario) : longerSpikes(scenario);
}

function harderFaults(scenario: Scenario): HarderDisturbance | undefined {
  const overrides = scenario.faults.flatMap((fault, place) => {
    if (!isActiveFault(fault)) return [];
    const key = `faults.${segmentOf(scenario, place)}`;
    const { for: lasts } = fault;
    const delay = "delay" in fault ? fault.delay : undefined;
    return [
      ...(lasts === undefined ? [] : [`${key}.for=${duration.print(LONGER * lasts)}`]),
      ...(delay === undefined ? [] : [`${key}.delay=${duration.print(2 * delay)}`]),
    ];
  });
  const isLonger = overrides.some((set) => set.includes(".for="));
  return overrides.length === 0 ? undefined : { overrides, longer: isLonger ? LONGER : 1 };
}

/** Slowdowns of the parts whose timeouts a change shortens, each in place of all faults. No slowdown if the scenario has no fault. */
export function slowdowns(
  scenario: Scenario,
  changed: AnyScenario,
): { when: string; overrides: Overrides }[] {
  const place = scenario.faults.findIndex(isActiveFault);
  const first = scenario.faults[place];
  if (first === undefined) return [];
  // Budgets may refer to the fault by its name or its kind.
  const name = JSON.stringify(first.name ?? first.kind);
  const time = `at: ${duration.print(first.at)}${first.for === undefined ? "" : `, for: ${duration.print(first.for)}`}`;
  return [...new Set(shorterTimeoutsIn(scenario, changed).map(({ to }) => to))].map((to) => {
    const part =
      scenario.partners?.[to] === undefined ? `grayService, service: ${to}` : `grayPartner, partner: ${to}`;
    return {
      when: `${to} is 4 times slower${first.for === undefined ? "" : ` for ${durationText(first.for)}`}`,
      overrides: [
        ...withoutFaults(scenario, [first]),
        `faults.${place}={kind: ${part}, name: ${name}, slower: 4, ${time}}`,
      ],
    };
  });
}

function longerSpikes({ traffic, run }: Scenario): HarderDisturbance | undefined {
  const overrides = curvesOf(traffic).flatMap(([name, { rounds }]) =>
    rounds.flatMap(({ at, frames }, i) => {
      const isLongerPossible = endOfRound({ at, frames }) < run.to;
      const longer = frames.map(
        (frame) =>
          `{after: ${duration.print(LONGER * frame.after)}, rate: ${rate.print(frame.rate)}, approach: ${frame.approach}}`,
      );
      return isLongerPossible ? [`traffic.${name}.rounds.${i}.frames=[${longer.join(", ")}]`] : [];
    }),
  );
  return overrides.length === 0 ? undefined : { overrides, longer: LONGER };
}
