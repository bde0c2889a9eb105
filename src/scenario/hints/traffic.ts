import type { JsonRecord } from "../../result/resolved.ts";
import { duration, rate as perSecond } from "../units/unit.ts";
import { add, remove, set } from "./edit.ts";
import { amountOf, listOf, moved, recordOf, type Translate } from "./written.ts";

export const rateAsBackground: Translate = ({ path, here, value }) => ({
  edits: [add([...here, "background"], { rate: value }), remove(path)],
});

/** `background: 40/s` */
export const backgroundAsList: Translate = ({ path, value }) =>
  amountOf(perSecond, value) === undefined ? undefined : { edits: [set(path, [{ rate: value }])] };

export const peaksAsRounds: Translate = (written) => {
  const peaks = listOf(written.value).map(recordOf);
  const rounds = peaks.map((peak, i) => roundOf(peak, peaks.length === 1 ? "peak" : `peak ${i + 1}`));
  return rounds.length === 0 || rounds.includes(undefined) ? undefined : moved(written, "rounds", rounds);
};

function roundOf({ at, rate, rampUp = "0s", for: lasts, ...others }: JsonRecord, name: string) {
  const rampMs = amountOf(duration, rampUp);
  const lastsMs = amountOf(duration, lasts);
  if (at === undefined || rate === undefined || rampMs === undefined || (lastsMs ?? 0) <= rampMs)
    return undefined;
  const start = rampMs === 0 ? [] : [{ after: "0s", rate: "0/s" }];
  return { name, at, frames: [...start, { after: rampUp, rate }, { after: lasts, rate }], ...others };
}

/** `{p50: 200ms, p99: 900ms}` */
export const quantilesAsLognormal: Translate = ({ here, beside }) => {
  const { p50, median = p50, p99, ...others } = beside;
  if (median === undefined || p99 === undefined || Object.keys(others).length > 0) return undefined;
  return {
    edits: [set(here, { lognormal: { median, p99 } })],
    note: "a distribution names its shape, and response times are usually lognormal",
  };
};
