import { expect, test } from "vitest";
import { loadScenario } from "../../../src/scenario/load.ts";
import { allFailures } from "../../../src/scenario/reasoning/failures/catalogue.ts";
import { notesOn } from "../../../src/scenario/reasoning/notes/notes.ts";
import { runOf, systemOf, textOf } from "./systems.ts";

const FAULT_MS = 20_000;
const NO_PROBE = "services.web.health={answeredBy: nobody, nodeMonitorGracePeriod: 50s}";
const QUIET = ["traffic.page.background.0.rate=1/s", "budgets=[]"];

const KILLED = "loseServers, service: web, servers: 1";
const FROZEN = "grayService, service: web, servers: 1, frozen: true";
const WITHOUT_POWER = "grayService, service: web, servers: 1, silent: 100%";

/** The whole seconds after a fault at which the first server is out, and at which the last is back. */
async function changesAfter(fault: string, ...set: string[]) {
  const { timeline } = await runOf("lost-node", ...QUIET, `faults=[{kind: ${fault}, at: 20s}]`, ...set);
  return timeline
    .filter(({ kind, part }) => part === "web" && (kind === "mask" || kind === "unmask"))
    .map(({ atMs }) => Math.floor((atMs - FAULT_MS) / 1000));
}

test.each(["loseIdc, idc: c", "isolateCampus, idc: c", WITHOUT_POWER])(
  "the pods of a lost node are out after the grace period, with or without probes: %s",
  async (fault) => {
    expect(await changesAfter(fault)).toEqual([50]);
    expect(await changesAfter(fault, NO_PROBE)).toEqual([50]);
  },
);

test("without a grace period, checks find a lost data centre", async () => {
  const [outS] = await changesAfter("loseIdc, idc: c", "services.web.health.nodeMonitorGracePeriod=null");
  expect(outS).toBeLessThan(5);
});

test("a pod whose process ends is out at once, and back when it has started", async () => {
  const start = "services.web.start.takes=5s";
  expect(await changesAfter(`${KILLED}, for: 10s`, NO_PROBE, start)).toEqual([0, 15]);
  expect(await changesAfter(KILLED)).toEqual([0]);
});

test("a pod that hangs is taken out only by a probe", async () => {
  expect(await changesAfter(FROZEN, NO_PROBE)).toEqual([]);
  const [outS] = await changesAfter(FROZEN);
  expect(outS).toBeLessThan(5);
});

test("the pods of a node that returns within the grace period are out only while they start", async () => {
  const start = "services.web.start.takes=5s";
  expect(await changesAfter("loseIdc, idc: c, for: 30s", NO_PROBE, start)).toEqual([30, 35]);
  expect(await changesAfter("isolateCampus, idc: c, for: 30s", start)).toEqual([]);
});

test("the gate waits for the grace period if a data centre is lost, but not if a pod hangs", () => {
  const takeoverMs = (wanted: string) =>
    allFailures(systemOf("lost-node")).find(({ id }) => id === wanted)?.takeoverMs;
  expect(takeoverMs("campus/c/down")).toBeGreaterThan(51_000);
  expect(takeoverMs("server/web/hangs")).toBe(5000);
});

test("a note names the settings of checks that nothing answers", () => {
  const notesWith = (...set: string[]) => {
    const loaded = loadScenario({ text: textOf("lost-node"), name: "pods.yaml" }, { set });
    return (
      loaded.ok &&
      notesOn(loaded.scenario, loaded.source, "check").filter((note) =>
        note.startsWith("services.web.health"),
      )
    );
  };
  expect(notesWith("services.web.health.answeredBy=nobody")).toHaveLength(1);
  expect([notesWith(), notesWith(NO_PROBE)]).toEqual([[], []]);
});
