import { expect, test } from "vitest";
import { offBy, peakAt } from "../study/scale/troubled-peaks.ts";

/** A short version of test/study/troubled-peaks.study.ts: 15 s, compared with a scale four times finer. */
test.each(["the gala's peak", "less WiFi"])(
  "the gala's peak (%s) has nearly the same figures at scale 1/1000 as at 1/250",
  async (name) => {
    const window = { fromMs: 9_015_000, toMs: 9_030_000 };
    const coarse = await peakAt(name, 1000, window);
    const fine = await peakAt(name, 250, window);
    const { shares, loads } = offBy(coarse, fine);
    expect(shares).toBeLessThan(1);
    expect(loads).toBeLessThan(3);
  },
);
