import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { Engine, LoadedScenario } from "../../src/cli/engine.ts";
import { main } from "../../src/cli/main.ts";
import { STEPS } from "../../src/result/result.ts";
import type { TraceFilter } from "../../src/run/trace/trace.ts";
import { fakeEngine } from "./fake-engine.ts";
import { fakeTerminal } from "./fake-terminal.ts";

const ENDED = { full: 3, degraded: 0, refused: 1, failed: 0 };
const HOP = { fromMs: 5000, toMs: 5000, where: "handset", what: "sends attempt 1" };
const STORY = {
  step: "open",
  region: "sz",
  carrier: "sz/mobile",
  access: "wifi",
  order: null,
  sets: [],
  beganMs: 5000,
  endedMs: 5100,
  attempts: 1,
  ending: "full" as const,
  because: "opened",
  hops: [HOP],
};

function engineOf(tell: (wanted: TraceFilter) => object): Engine {
  const trace: LoadedScenario["trace"] = {
    run: async (wanted) => ({
      stories: [],
      ended: ENDED,
      untilMs: 60_000,
      ...tell(wanted),
    }),
    steps: async () => new Map(STEPS.map((step, i) => [step, i])),
    names: async () => ({ region: ["sz"], carrier: ["mobile"], access: ["wifi"], set: ["set-00", "set-01"] }),
  };
  return fakeEngine({ trace });
}

async function traced(words: string[], tell: (wanted: TraceFilter) => object = () => ({})) {
  const terminal = fakeTerminal();
  const code = await main(["trace", "a.yaml", "--quiet", ...words], terminal, engineOf(tell));
  return { code, ...terminal.printed };
}

test("trace follows --count requests of the given --step from the time --at on, and prints how each ended", async () => {
  let asked: TraceFilter | undefined;
  const { code, stdout, stderr } = await traced(
    ["--step", "open", "--at", "20:00:05", "--count", "1"],
    (wanted) => {
      asked = wanted;
      return { stories: [STORY] };
    },
  );
  expect([asked?.step, asked?.fromMs, asked?.count]).toEqual([3, 5000, 1]);
  expect([code, stderr]).toEqual([0, ""]);
  expect(stdout.split("\n")[0]).toBe(
    "open request 1 of 1: complete response (opened) after 100 ms and one attempt",
  );
});

test("trace simulates at the scale that run would choose, unless --scale is given", async () => {
  const asked: (number | undefined)[] = [];
  const { trace } = (await engineOf(() => ({})).load({ file: "a.yaml" }, [])) as LoadedScenario;
  const run: LoadedScenario["trace"]["run"] = async (wanted, options) => {
    asked.push(options.k);
    return trace.run(wanted, options);
  };
  const engine = fakeEngine({ finerK: () => 80, trace: { ...trace, run } });
  for (const words of [[], ["--scale", "1/106"]])
    await main(["trace", "a.yaml", "--quiet", ...words], fakeTerminal(), engine);
  expect(asked).toEqual([80, 106]);
});

test("--where set=1 finds requests of set-01", async () => {
  const found = async (set: string) => {
    let accepted: boolean | undefined;
    await traced(["--where", `set=${set}`], ({ accepts }) => {
      accepted = accepts({ ...STORY, sets: ["set-01"] });
      return {};
    });
    return accepted;
  };
  expect([await found("1"), await found("set-01"), await found("0")]).toEqual([true, true, false]);
});

test("if no request matches, the message names the searched requests, and the exit code is 3", async () => {
  expect(await traced(["--ended", "failed", "--count", "2"])).toEqual({
    code: 3,
    stdout: "",
    stderr:
      "Found 0 of 2 matching requests. The grab requests from 20:00:00 to 20:01:00 ended like this: 3 full, 0 degraded, 1 refused, 0 failed\n",
  });
});

test("--perfetto writes the trace to a file for the Perfetto viewer, and still prints it", async () => {
  const folder = mkdtempSync(join(tmpdir(), "hongbao-trace-"));
  const file = join(folder, "story.json");
  const { stdout, stderr } = await traced(["--perfetto", file], () => ({ stories: [STORY] }));
  expect(stderr).toBe(`Wrote ${file}\n`);
  expect(stdout).toContain("sends attempt 1");
  expect(JSON.parse(readFileSync(file, "utf8")).displayTimeUnit).toBe("ms");
  rmSync(folder, { recursive: true });
});

test.each([
  [["--step", "opne"], '--step: "opne" is unknown, did you mean open?'],
  [["--ended", "lost"], '--ended of a grab: "lost" is unknown'],
  [
    ["--step", "shake", "--ended", "opened"],
    '--ended of a shake: "opened" is unknown, expected one of full, degraded, refused, failed, answered, noLuck, won',
  ],
  [["--where", "sett=3"], '--where: "sett" is unknown, did you mean set?'],
  [["--where", "set=7"], '--where set: "7" is unknown, expected one of set-00, set-01'],
  [["--where", "set=0", "--where", "set=1"], "--where: set is given twice"],
  [["--perfetto", "./a.yaml"], "cannot write ./a.yaml: it is an input"],
  [["--count", "0"], '--count: found "0", expected a whole number from 1'],
  [["--at", "20:00:05", "--from", "20:01"], "--at 20:00:05 is before the start of the run"],
])("%j is refused", async (words, message) => {
  const { code, stderr } = await traced(words);
  expect(code).toBe(2);
  expect(stderr).toContain(message);
});
