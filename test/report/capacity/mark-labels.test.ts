import { cross, range } from "d3-array";
import { expect, test } from "vitest";
import { BESIDE_PX, type LabelPlace, placeLabels } from "../../../src/report/capacity/mark-labels.ts";

/** The chart on a phone, and a label such as "Limit 20.4 million". */
const FRAME = [-58, 300] as const;
const WIDTH_PX = 116;

const placed = (...positions: number[]) =>
  placeLabels(
    positions.map((xPx) => ({ xPx, widthPx: WIDTH_PX })),
    FRAME,
  );

const startOf = ({ xPx, align }: LabelPlace): number =>
  xPx + { left: BESIDE_PX, center: -WIDTH_PX / 2, right: -BESIDE_PX - WIDTH_PX }[align];

function isReadable(place: LabelPlace, all: readonly LabelPlace[]): boolean {
  const start = startOf(place);
  const others = all.filter((other) => other !== place);
  return (
    start >= FRAME[0] &&
    start + WIDTH_PX <= FRAME[1] &&
    !others.some((other) => other.row === place.row && Math.abs(startOf(other) - start) < WIDTH_PX) &&
    !others.some(({ row, xPx }) => row > place.row && xPx > start && xPx < start + WIDTH_PX)
  );
}

test("Labels that are far apart are centred on their lines, in one row.", () => {
  expect(placed(20, 200)).toMatchObject([
    { xPx: 20, align: "center", row: 0 },
    { xPx: 200, align: "center", row: 0 },
  ]);
});

test("Two labels of the same value stand on either side of its line.", () => {
  expect(placed(140, 140)).toMatchObject([
    { xPx: 140, align: "right", row: 0 },
    { xPx: 140, align: "left", row: 0 },
  ]);
});

test("On a phone, three labels are readable wherever their lines are.", () => {
  const positions = range(13, 278, 33).flatMap((xPx) => [xPx, xPx + 1]);
  const triples = cross(positions, positions)
    .flatMap(([first, second]) => positions.map((third) => [first, second, third] as const))
    .filter(([first, second, third]) => first <= second && second <= third);
  const unreadable = triples.filter((triple) =>
    placed(...triple).some((place, _, all) => !isReadable(place, all)),
  );
  expect(unreadable).toEqual([]);
});
