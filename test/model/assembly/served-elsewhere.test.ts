import { expect, test } from "vitest";
import { NOWHERE } from "../../../src/model/network/paths.ts";
import { makePlaces } from "../../../src/model/places/make-places.ts";
import { locationOfCampus } from "../../../src/scenario/places/locations.ts";
import { scenarioOf } from "../../system/laws/small-night.ts";

const lost = (idc: string, at: string, lasts?: string) =>
  `{kind: loseIdc, idc: ${idc}, at: ${at}${lasts === undefined ? "" : `, for: ${lasts}`}}`;

/** When the sets of campus a are away, in minutes. */
function awayOf(campuses: string, ...faults: string[]): (number | undefined)[][] {
  const scenario = scenarioOf(`version: 1
name: zones
defaults: neutral
run: {from: 2026-01-01 09:00, to: 1h}
regions: [{id: here, users: 100%, campuses: [${campuses}]}]
traffic: {play: {background: [{from: 0s, to: 1h, rate: 1/s}]}}
requests: {play: {does: [read: 1]}}
sets: {elsewhere: 1min}
faults: [${faults.join(", ")}]
`);
  const { setPlaces } = makePlaces({ scenario, seed: "1", k: 1, startMs: 0, endMs: scenario.run.to });
  const minutes = (ms: number) => (Number.isFinite(ms) ? ms / 60_000 : undefined);
  const away = setPlaces[locationOfCampus(scenario, "a")]?.periodsOf(NOWHERE) ?? [];
  return away.map(({ fromMs, toMs }) => [minutes(fromMs), minutes(toMs)]);
}

test("The sets of a lost campus are down until another campus with copies serves them, and while no such campus is up.", () => {
  expect(awayOf("a, b, c", lost("a", "10min"))).toEqual([[10, 11]]);
  expect(awayOf("a, b, c", lost("a", "10min", "30s"))).toEqual([[10, 10.5]]);
  expect(awayOf("a", lost("a", "10min"))).toEqual([[10, undefined]]);
  const others = [lost("b", "5min"), lost("c", "20min", "10min")];
  expect(awayOf("a, b, c", lost("a", "10min", "40min"), ...others)).toEqual([
    [10, 11],
    [20, 30],
  ]);
});
