import { expect, test } from "vitest";
import { load, messages, SMALL, small } from "../small.ts";

test("the schema converts the values of --set", () => {
  const { access, sets, run, client } = load(SMALL, [
    "access.servers=500",
    "sets.count=36",
    "run.scale=1/35",
    "run.seed=007",
    "client.retryWhenBusy=true",
  ]);
  expect([access.servers, sets.count, run.scale, run.seed, client.retryWhenBusy]).toEqual([
    500,
    36,
    35,
    "007",
    true,
  ]);
});

test("a segment of the path may be the id, name or index of an element", () => {
  const set = ["lines.sz-sh-main.bandwidth=40Gbps", "lines.1.delay=5ms", "ladder.rungs.detail pages.on=91%"];
  const { lines, ladder } = load(SMALL, set);
  expect([lines[0]?.bandwidth, lines[1]?.delay, ladder.rungs[1]?.on]).toEqual([40e9, 5, 0.91]);
});

test("a segment may be a kind that no other element has", () => {
  const cut = (line: string) => `{kind: cutLine, line: ${line}, at: 1min}`;
  const one = `faults: [${cut("sz-sh-main")}]`;
  const two = `faults: [${cut("sz-sh-main")}, ${cut("sz-sh-backup")}]`;
  expect(load(small(one), ["faults.cutLine.off=true"]).faults).toMatchObject([{ off: true }]);
  expect(messages(small(two), ["faults.cutLine.off=true"])).toEqual([
    '--set faults.cutLine.off=true: faults.cutLine.off: found "cutLine", expected 0, 1',
  ]);
});

test("a value may be a map or a list, as in a file", () => {
  const { access, faults } = load(SMALL, [
    "access.serviceTime={constant: 1ms}",
    "faults=[{kind: loseIdc, idc: sz-1, at: 1min}]",
  ]);
  expect([access.serviceTime, faults.length]).toEqual([{ kind: "constant", value: 1 }, 1]);
});

test("--set replaces a distribution by another kind", () => {
  const text = small("access: {serviceTime: {lognormal: {median: 1ms, p99: 2ms}}}");
  expect(load(text, ["access.serviceTime.exponential=3ms"]).access.serviceTime).toEqual({
    kind: "exponential",
    mean: 3,
  });
  expect(load(text, ["access.serviceTime.lognormal.p99=4ms"]).access.serviceTime).toMatchObject({
    median: 1,
  });
});

test("a value may contain an equals sign", () => {
  expect(load(SMALL, ["name=a=b"]).name).toBe("a=b");
});

test.each([
  ["acess.servers=5", '--set acess.servers=5: unknown key "acess" (did you mean "access"?)'],
  ["access.sevrers=5", '--set access.sevrers=5: access: unknown key "sevrers" (did you mean "servers"?)'],
  [
    "access.servers=many",
    '--set access.servers=many: access.servers: found "many", expected a whole number such as 12 or 350M: it does not start with a number',
  ],
  [
    "lines.sz-sh-mian.delay=5ms",
    '--set lines.sz-sh-mian.delay=5ms: lines.sz-sh-mian.delay: found "sz-sh-mian", expected sz-sh-main, sz-sh-backup (did you mean "sz-sh-main"?)',
  ],
  [
    "run.scale=106",
    "--set run.scale=106: run.scale: found 106, expected a scale such as 1/106, or 1/1 to simulate every request: it has no unit",
  ],
  ["access", '--set access: found "access", expected path=value'],
  ["=5", '--set =5: found "=5", expected path=value'],
  [
    "sets.storage.write=4",
    "--set sets.storage.write=4: sets.storage.write: found 4, expected at most the 3 replicas",
  ],
  ["__proto__.x=1", '--set __proto__.x=1: unknown key "__proto__", expected one of'],
])("--set %s is a single error that names the flag", (set, message) => {
  const [first, ...more] = messages(SMALL, [set]);
  expect(first?.startsWith(message)).toBe(true);
  expect(more).toEqual([]);
});

test("a new kind for a map with keys of its old kind is an error that shows how to set the whole map", () => {
  const text = small("sets: {grab: {engine: fifo, serialTime: 1ms, transactionsMax: 2}}");
  expect(messages(text, ["sets.grab.engine=cas"])).toEqual([
    `--set sets.grab.engine=cas: sets.grab.engine: found "cas", expected --set 'sets.grab={engine: cas}', which replaces all of sets.grab: the previous engine has keys that the new engine does not have (serialTime, transactionsMax)`,
  ]);
  expect(load(text, ["sets.grab={engine: cas}"]).sets.grab.engine).toBe("cas");
  expect(load(SMALL, ["sets.grab.engine=cas"]).sets.grab.engine).toBe("cas");
  expect(messages(text, ["sets.grab.engine=cass"])[0]).toMatch(/expected one of fifo, .*did you mean "cas"/);
});

test("a path may only be set once", () => {
  expect(messages(SMALL, ["sets.count=4", "sets.count=5"])).toEqual([
    "--set sets.count=5: sets.count: the path is given twice, expected a single --set for each path",
  ]);
});

test("problems of the file come before problems of flags", () => {
  const found = messages(small("sets: {cuont: 3}"), ["access.sevrers=5"]);
  expect(found.map((message) => message.split(":")[0])).toEqual(["f.yaml", "--set access.sevrers=5"]);
});

test("a long flag takes only one line of the message", () => {
  const [message] = messages(SMALL, [`access.servers=${"x".repeat(1000)}`]);
  expect(message?.length).toBeLessThan(300);
});

test("null removes a value, as in an extending file", () => {
  const text = small("faults: [{kind: loseIdc, idc: sz-1, at: 1min, for: 1min}]");
  expect(load(text, ["faults.0.for=null"]).faults[0]?.for).toBe(undefined);
  expect(load(small("access: {servers: 700}"), ["access.servers=null"]).access.servers).toBe(638);
  expect(load(small("description: some text"), ["description=null"]).description).toBe(
    load(SMALL).description,
  );
});

test("a description may contain a colon", () => {
  expect(load(SMALL, ["description=a: b"]).description).toBe("a: b");
});

test("setting a whole map after one of its keys is an error", () => {
  expect(messages(SMALL, ["access.servers=500", "access={workers: 8}"])).toEqual([
    expect.stringContaining(
      "access: a part of it is given twice, expected the --set of the whole before the --set of its parts",
    ),
  ]);
});

test("a seed keeps its zeros in a file, too", () => {
  expect(load(SMALL.replace("name: small", "name: small\nrun: {seed: 007}")).run.seed).toBe("007");
});
