import { expect, test } from "vitest";
import { readTraffic } from "./read-traffic.ts";

/** A minute of Locust's history, whose total grows by these numbers in turn. */
function history(increases: readonly number[]): string {
  let total = 0;
  const rows = Array.from({ length: 61 }, (_, second) => {
    const row = `${1_789_207_200 + second},100,Aggregated,100,${total}\n`;
    total += increases[second % increases.length] ?? 0;
    return row;
  });
  return `Timestamp,User Count,Name,Requests/s,Total Request Count\n${rows.join("")}`;
}

test("Reports of Locust's workers are no bursts", () => {
  expect(readTraffic(history([0, 0, 300]))).toMatchObject({ requests: 6000, peakRps: 100 });
  const { measured = [], requests } = readTraffic(history([0, 120, 180]));
  expect(requests).toBe(6000);
  expect(measured.find(({ to }) => to > 30_000)?.rate).toBe(100);
});

test("A burst in a test without workers keeps its height", () => {
  expect(readTraffic(history([...Array(29).fill(100), 900])).peakRps).toBe(900);
});
