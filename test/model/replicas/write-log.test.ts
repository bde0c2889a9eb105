import { expect, test } from "vitest";
import { WriteLog } from "../../../src/model/replicas/write-log.ts";

test("A growing log keeps its versions, wherever the oldest version is.", () => {
  const log = new WriteLog(2, 1000);
  const add = (n: number) => log.add(n, n + 0.1, n - 5, Float64Array.of(n + 0.2, n + 0.3));
  for (let n = 0; n < 40; n++) add(n);
  log.tail = 40;
  for (let n = 40; n < 300; n++) add(n);
  for (let n = 40; n < 300; n++) {
    const at = log.at(n);
    const kept = [log.beganMs[at], log.acknowledgedMs[at], log.previous[at]];
    expect([...kept, ...log.arrivalMs.slice(2 * at, 2 * at + 2)]).toEqual(
      [0, 0.1, -5, 0.2, 0.3].map((more) => n + more),
    );
  }
});
