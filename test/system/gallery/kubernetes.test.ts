import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { momentsOf } from "../../../src/findings/moments/moments.ts";
import { documentText } from "../../../src/result/json/canonical-json.ts";
import type { Result, Step } from "../../../src/result/result.ts";
import { plainText } from "../../../src/result/text/message.ts";
import { loadScenario } from "../../../src/scenario/load.ts";
import { formatProblem } from "../../../src/scenario/problem.ts";
import { runWorld } from "../laws/small-night.ts";

function resultOf(file: string, ...set: string[]): Result {
  const loaded = loadScenario(
    { file: fileURLToPath(new URL(`../../../scenarios/${file}.yaml`, import.meta.url)) },
    { set },
  );
  if (!loaded.ok) throw new Error(loaded.problems.map(formatProblem).join("\n"));
  return runWorld(loaded.scenario).result;
}

const p99 = ({ latencyMs }: Result, step: string) => latencyMs[step as Step].service.p99 ?? 0;

test("A CPU limit makes pages slow, and whole cores do not.", () => {
  const [limited, whole] = ["500m", "1"].map((cores) => resultOf("cpu-limit", `services.api.cores=${cores}`));
  expect(p99(limited as Result, "page")).toBeGreaterThan(4 * p99(whole as Result, "page"));
});

test("A run names a CPU limit that makes servers stand still, even if all goals are met.", () => {
  const eventsWith = (cores: string) =>
    momentsOf(resultOf("cpu-limit", "budgets=[]", "run.to=11:01", `services.api.cores=${cores}`)).map(
      ({ text }) => plainText(text),
    );
  expect(eventsWith("500m")).toEqual([expect.stringMatching(/^the CPU limit of api throttles its servers/)]);
  expect(eventsWith("1")).toEqual([]);
});

test("Without a fraction of cores there is no limit: 2000m is 2 to the byte.", () => {
  const series = (cores: string) => documentText(resultOf("cpu-limit", `services.api.cores=${cores}`).series);
  expect(series("2000m")).toBe(series("2"));
});

test("In a rolling update a quarter of the servers is missing for 80 s, unless none may be.", () => {
  const refused = (maxUnavailable: string) => {
    const update = `{kind: restartServers, service: front, at: "12:01", maxUnavailable: ${maxUnavailable}}`;
    const { totals } = resultOf("deploy", "budgets=[]", "run.to=12:04", `faults=[${update}]`);
    return Object.values(totals["page" as Step].refused).reduce((sum, count) => sum + count, 0);
  };
  // 15 servers answer 375/s of 425/s for 80 s. Their queues keep some 2,000 of the 4,000 others.
  expect(refused("25%")).toBeGreaterThan(1000);
  expect(refused("25%")).toBeLessThan(2500);
  expect(refused("0")).toBe(0);
});

test("A rolling update lasts until all servers are new, and is not finished if the run ends before.", () => {
  const notesWith = (end: string) => {
    const update = '{kind: restartServers, service: front, at: "12:01"}';
    const result = resultOf(
      "deploy",
      "budgets=[]",
      `run.to=${end}`,
      "run.drain=10s",
      "traffic.load=0.01",
      `faults=[${update}]`,
    );
    return plainText(momentsOf(result)[0]?.text ?? []);
  };
  expect(notesWith("12:04")).toBe("front gets a rolling update for 1 min 20 s");
  expect(notesWith("12:02")).toBe("front gets a rolling update, not finished when the run ends");
});

test("Pages wait for a migration that locks a table which they never read, once its queries have all connections.", () => {
  const slow = (lasts: string) => p99(resultOf("table-lock", `faults.lockTable.for=${lasts}`), "browse");
  expect(slow("600ms")).toBeLessThan(50);
  expect(slow("3s")).toBeGreaterThan(1000);
});
