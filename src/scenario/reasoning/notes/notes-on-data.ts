import { groups, max, rollups, sum } from "d3-array";
import { percentText } from "../../../result/number-text.ts";
import type { FileUse } from "../../read/reading.ts";
import type { Scenario } from "../../scenario.ts";

/** Warns if most rows of a traffic file belong to no request type, or if most of the run is outside the period of its data. */
export function notesOnData({ run }: Scenario, uses: readonly FileUse[] = []): string[] {
  return groups(uses, ({ file }) => file).flatMap(([file, ofFile]) => {
    const selections = rollups(
      ofFile,
      (same) => max(same, ({ rowShare }) => rowShare),
      ({ rows, name }) => rows ?? name,
    );
    const unused = 1 - sum(selections, ([, share]) => share);
    const short = ofFile.filter(
      ({ from, to }) => 2 * (Math.min(to, run.to) - Math.max(from, run.begin)) < run.to - run.begin,
    );
    return [
      ...(unused > 0.5
        ? [
            `${file}: no request type reads ${percentText(unused)} of its rows, so their load is not simulated`,
          ]
        : []),
      ...(short.length > 0
        ? [`${file}: it has no data on ${short.map(({ name }) => name).join(", ")} for most of the run`]
        : []),
    ];
  });
}
