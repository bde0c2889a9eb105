import { busiestMs } from "../../../../analysis/experiment/peaks.ts";
import { BUILT_IN_DATABASE } from "../../../../report/map/parts.ts";
import { mapId } from "../../../../result/component-id.ts";
import type { Path } from "../../../../scenario/edit/edited-text.ts";
import { InputError } from "../../../../scenario/input-error.ts";
import { setNames } from "../../../../scenario/names.ts";
import { allFailures, faultsAt } from "../../../../scenario/reasoning/failures/catalogue.ts";
import type { Scenario } from "../../../../scenario/scenario.ts";
import { duration } from "../../../../scenario/units/unit.ts";
import { timelineBars } from "../../timeline.ts";
import { BURST_FACTORS, burst } from "../changes/bursts.ts";
import { partPath } from "../changes/calls.ts";
import type { ValidDraft } from "../draft.ts";
import { type Button, type ChosenTime, type FaultTime, type Field, removal } from "../fields/controls.ts";
import { fieldAt, keysBelow, MOMENT_STEP_MS } from "../fields/schema-fields.ts";
import { stepsFrom } from "../fields/steps.ts";
import { amountOf, typedValue } from "../fields/typed-values.ts";
import { clockOf } from "../run-clock.ts";
import { allKeys, type Panel, type Section } from "./panel.ts";

const MINUTE_MS = 60_000;

/** Unless people choose another time, a fault meets the busiest minute that leaves time for the recovery. */
function timeOf(scenario: Scenario, chosen: ChosenTime): FaultTime {
  const clock = clockOf(scenario);
  const usualMs = Math.min(MINUTE_MS, 1000 * Math.ceil(clock.lengthMs / 5000));
  const {
    lengthMs = usualMs,
    atMs = busiestMs(scenario, { fromMs: clock.fromMs, toMs: clock.toMs - usualMs }),
  } = chosen;
  return { atMs: clock.within(atMs, 1000), lengthMs };
}

/** The failures that the catalogue has for a part, or bursts for users, below the time at which they begin. */
export function breakSections({ scenario }: ValidDraft, id: string, chosen: ChosenTime): Section[] {
  const time = timeOf(scenario, chosen);
  const at = clockOf(scenario).text(time.atMs);
  const length = duration.print(time.lengthMs);
  const owner = id === BUILT_IN_DATABASE ? mapId("sets", setNames(scenario)[0] ?? "") : id;
  const failures = allFailures(scenario).filter(
    // The first shard stands for the others, which would fill the panel.
    (failure) => failure.owner === owner && !failure.isLaterShard,
  );
  const ofFailures = [...Map.groupBy(failures, ({ title }) => title)].map(([title, modes]) => ({
    // A new component is named after its kind: "Database database".
    title: title.replace(/^(\S+) \1$/i, "$1"),
    buttons: modes.map(
      (failure): Button => ({
        label: failure.modeLabel,
        edit(file) {
          for (const fault of faultsAt(failure, at, length)) file.add(["faults"], fault);
        },
      }),
    ),
  }));
  const rows = [...ofFailures, ...bursts(scenario, id, time)].map(
    (row): Section => ({ ...row, style: "break" }),
  );
  return rows.length === 0
    ? []
    : [{ title: "Break it", style: "time", fields: timeFields(scenario, time) }, ...rows];
}

function bursts(scenario: Scenario, id: string, { atMs, lengthMs }: FaultTime): Section[] {
  const [section, request] = partPath(id);
  if (section !== "requests") return [];
  const buttons = BURST_FACTORS.flatMap((times) => {
    const edit = burst(scenario, request, times, { fromMs: atMs, toMs: atMs + lengthMs });
    return edit === undefined ? [] : { label: `${times} × as many`, edit };
  });
  return buttons.length === 0 ? [] : [{ title: "Requests", buttons }];
}

function timeFields(scenario: Scenario, { atMs, lengthMs }: FaultTime): Field[] {
  const clock = clockOf(scenario);
  const length = duration.print(lengthMs);
  return [
    {
      label: "at",
      value: clock.text(atMs),
      less: clock.text(clock.within(atMs - MOMENT_STEP_MS)),
      more: clock.text(clock.within(atMs + MOMENT_STEP_MS, 1000)),
      enter(text) {
        const ms = clock.msOf(text);
        if (ms >= clock.fromMs && ms < clock.toMs) return { nextFault: { atMs: ms } };
        throw new InputError(
          `Write a time between ${clock.text(clock.fromMs)} and ${clock.text(clock.toMs)}.`,
        );
      },
    },
    {
      label: "for",
      value: length,
      ...stepsFrom(length, duration, length),
      enter(text) {
        const ms = amountOf(typedValue(text, duration, "1s"), duration) ?? 0;
        if (ms > 0) return { nextFault: { lengthMs: ms } };
        throw new InputError("Write a time such as 30s or 2min.");
      },
    },
  ];
}

/** A fault stays in the file until people remove it, also while they try the next one. */
export const faultList = ({ scenario }: ValidDraft): Section => ({
  title: "Faults in this run",
  buttons: timelineBars(scenario).map(({ path, text }) => ({
    label: text,
    opens: path.join("/"),
    remove: removal((file) => file.remove(path)),
  })),
});

/** The panel of a fault, or of a burst of requests. */
export function faultPanel(draft: ValidDraft, path: Path): Panel | undefined {
  if (draft.file.value(path) === undefined) return undefined;
  const bar = timelineBars(draft.scenario).find((one) => one.path.join() === path.join());
  const keys = keysBelow(draft, path).filter(
    (key) => key === "for" || draft.file.keys(...path).includes(key),
  );
  return {
    name: bar?.text ?? "No effect",
    kind: path[0] === "faults" ? "Fault" : "Spike",
    path,
    remove: removal((file) => file.remove(path)),
    sections: [
      { title: "Settings", fields: keys.map((key) => fieldAt(draft, [...path, key], key)) },
      allKeys(draft, path),
    ],
  };
}
