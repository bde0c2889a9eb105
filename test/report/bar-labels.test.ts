import { expect, test } from "vitest";
import { barLanes } from "../../src/report/strips/columns.ts";
import { LaneLabels, WIDTHS } from "../../src/report/strips/labels.ts";
import { shapesOf } from "../../src/report/strips/shapes.ts";

test("a label that is too long for its bar is not written on the neighbouring bar", () => {
  const axis = { fromMs: 0, toMs: 100 };
  const lanes = barLanes([
    {
      spans: [{ fromMs: 0, toMs: 60 }],
      tone: "degraded",
      texts: [["a text that is too long for the first bar"]],
    },
    { spans: [{ fromMs: 61, toMs: 90 }], tone: "degraded", texts: [["“avatars” turned off"]] },
  ]);
  const labels = shapesOf(lanes, axis).map((shape) => new LaneLabels(shape, axis, WIDTHS.small));
  expect(labels.flatMap(({ margin }) => margin)).toHaveLength(2);
});
