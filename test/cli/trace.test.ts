import { beforeEach, expect, test } from "vitest";
import { COARSE_GALA, hongbao, inSmallProject, save, textOf } from "./small-project.ts";

inSmallProject();
beforeEach(() => save("a.yaml", COARSE_GALA));

const traced = (options: string) => hongbao(`trace a.yaml --quiet ${options}`);

test("trace follows --count requests of the given --step from the time --at on, and prints how each ended", async () => {
  const { code, stdout, stderr } = await traced("--step open --at 20:00:25 --count 2");
  expect([code, stderr]).toEqual([0, ""]);
  expect(stdout.match(/^\w+ request \d of \d: complete response/gm)).toEqual([
    "open request 1 of 2: complete response",
    "open request 2 of 2: complete response",
  ]);
  const times = [...(stdout.match(/20:0\d:\d\d/g) ?? [])].sort();
  expect(times[0]).toMatch(/^20:00:2[5-9]$/);
});

test("trace simulates at the scale that run would choose, unless --scale is given", async () => {
  const { stdout } = await traced("--count 3");
  expect((await traced("--count 3 --scale 1/1060")).stdout).toBe(stdout);
  expect((await traced("--count 3 --scale 1/2000")).stdout).not.toBe(stdout);
});

test("--where set=1 finds requests of set-01", async () => {
  const setsOf = async (set: string) =>
    new Set((await traced(`--where set=${set}`)).stdout.match(/set-\d+/g));
  const found = [await setsOf("1"), await setsOf("set-01"), await setsOf("0")];
  expect(found).toEqual([new Set(["set-01"]), new Set(["set-01"]), new Set(["set-00"])]);
});

test("if no request matches, the message names the searched requests, and the exit code is 3", async () => {
  expect(await traced("--ended degraded --count 2")).toEqual({
    code: 3,
    stdout: "",
    stderr: expect.stringMatching(
      /^Found 0 of 2 matching requests\. The grab requests from 20:00:00 to 20:01:\d\d ended like this: [1-9]\d* full, 0 degraded, \d+ refused, \d+ failed\n$/,
    ),
  });
});

test("--perfetto writes the trace to a file for the Perfetto viewer, and still prints it", async () => {
  const { stdout, stderr } = await traced("--perfetto story.json");
  expect(stderr).toBe("Wrote story.json\n");
  expect(stdout).toContain("sends attempt 1");
  expect(JSON.parse(textOf("story.json")).displayTimeUnit).toBe("ms");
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
  [["--at", "20:00:05", "--from", "20:00:30"], "--at 20:00:05 is before the start of the run"],
])("%j is refused", async (words, message) => {
  const { code, stderr } = await traced(words.join(" "));
  expect(code).toBe(2);
  expect(stderr).toContain(message);
});
