import { inProcess } from "../../src/analysis/execute/in-process.ts";
import type { Engine, LoadedScenario } from "../../src/cli/engine.ts";
import { type Result, STEPS } from "../../src/result/result.ts";
import { evidenceWith, sampleResult } from "../result/sample-result.ts";

/** The fixes that `--advise` finds. */
const ADVISED = [
  {
    goals: ["fast"],
    set: ["access.servers=720"],
    evidence: evidenceWith({ unanswered: {} }, 10),
    more: [{ what: "access servers", isCounted: true, from: 638, to: 720, tooFew: 700 }],
  },
];

/** An engine whose functions return at once. Tests replace the functions that they examine. */
export function fakeEngine(changes: Partial<LoadedScenario> = {}, result: Result = sampleResult()): Engine {
  return {
    load: async () => ({
      kind: "architecture",
      name: "sample",
      start: "2015-02-18T20:00:00",
      fromMs: 0,
      toMs: 4.5 * 3_600_000,
      seed: "own",
      k: 106,
      overloads: [],
      earlierFaults: () => [],
      notes: () => [],
      run: async ({ seed }) => ({ ...result, seed: seed ?? "own" }),
      explain: async (_options, own, { hasCauses, fixes, onStep }) => {
        if (hasCauses) await onStep?.("causes", own);
        if (fixes !== "none") await onStep?.("fixes", own);
        return fixes === "all" ? { ...own, cures: ADVISED } : own;
      },
      trace: {
        run: async () => ({
          stories: [],
          ended: { full: 0, degraded: 0, refused: 0, failed: 0 },
          untilMs: 0,
        }),
        steps: async () => new Map(STEPS.map((step, i) => [step, i])),
        names: async () => ({ region: ["sz"], carrier: ["mobile"], access: ["wifi"], set: ["set-00"] }),
      },
      ...changes,
    }),
    checkable: async () => {
      throw new Error("no scenario to check");
    },
    executor: async () => inProcess(),
    otherThread: async () => inProcess(),
    renderReport: async ({ seed }) => `<!doctype html><title>${seed} · hongbao</title>\n`,
    reportBeside: async () => ({
      draw: async (text) => `<!doctype html><title>beside ${JSON.parse(text).seed} · hongbao</title>\n`,
      end: async () => {},
    }),
    renderLab: async ({ seed }) => `<!doctype html><title>lab ${seed} · hongbao</title>\n`,
    scenarioTemplate: async () => "version: 1\nname: mine\ndefaults: neutral\n",
    scenarioSchema: async () => ({ title: "scenario" }),
  };
}
