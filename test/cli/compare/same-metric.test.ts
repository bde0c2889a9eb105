import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { readChecked } from "../../../src/cli/files/read-printed.ts";
import { decodeResult } from "../../../src/result/decode.ts";
import { compared, failing, hongbao, portalFolder, printed, QUIETLY, verdictsOf, web } from "./portal.ts";

const { newPath, portal } = portalFolder();
const P95 = "figure: latency, step: page, clock: service, quantile: 95%";
const MEAN = "figure: meanLatency, step: page, clock: service";
const UP = "id: up, figure: availability, min: 50%";
const ERRORS = { faults: failing("50%") };
const SLOWER = { services: web("logic: 60ms") };

const byId = <Of extends { id: string }>(all: readonly Of[] = []) =>
  Object.fromEntries(all.map((one) => [one.id, one]));

async function resultOf(file: string, out = newPath(), seed = "1") {
  await hongbao("run", file, "--seed", seed, "--out", out, "--no-why", "--no-report", ...QUIETLY);
  return decodeResult(readFileSync(join(out, "result.json"), "utf8"));
}

test("A is measured with B's rule for errors, and misses its own budgets by its own rule", async () => {
  const mean = `id: mean, ${MEAN}, max: 500ms, maxIncrease: 10%`;
  const { verdicts, figures, missed } = await compared(
    portal([mean], ERRORS),
    portal([mean, UP], { ...ERRORS, ...SLOWER }),
    [...QUIETLY, "--html", newPath(".html")],
  );
  expect(verdicts).toMatchObject([
    { verdict: "fail", estimate: expect.closeTo(byId(figures).mean?.relative ?? 0) },
  ]);
  expect(missed).toEqual({ a: ["mean"], b: [] });
});

test("new errors miss a limit on an increase unless the budget ignores them", async () => {
  const budgets = [`id: a, ${P95}, maxIncrease: 50%`, `id: b, ${P95}, maxIncrease: 50%, errors: ignore`];
  const { verdicts, leftOut } = await compared(portal([]), portal(budgets, ERRORS));
  const { a, b } = byId(verdicts);
  expect([a?.verdict, b?.verdict]).toEqual(["fail", "pass"]);
  expect(byId(leftOut)).not.toHaveProperty("a");
});

test("the fixed time of errors hides no increase", async () => {
  const budgets = [`id: a, ${P95}, max: 1s, maxIncrease: 50%`, `id: b, ${MEAN}, max: 1s, maxIncrease: 50%`];
  const verdictsWith = async (services: string) =>
    (await compared(portal(budgets, ERRORS), portal(budgets, { ...ERRORS, services }))).verdicts?.map(
      ({ verdict }) => verdict,
    );
  expect(await verdictsWith(SLOWER.services)).toEqual(["fail", "fail"]);
  expect(await verdictsWith(web("logic: 19ms"))).toEqual(["no data", "pass"]);
});

test.each([[[]], [[UP]]])("`errors` decides how errors count, with the other budgets %j", async (others) => {
  const file = portal(
    [...["slow", "ignore"].map((errors) => `id: ${errors}, ${P95}, max: 1s, errors: ${errors}`), ...others],
    ERRORS,
  );
  expect(byId(await verdictsOf("check", file, "--seeds", "5"))).toMatchObject({
    slow: { verdict: "fail", why: expect.stringContaining("errors: ignore") },
    ignore: { verdict: "pass", why: expect.stringMatching(/1\d(\.\d)?\s%/) },
  });
  expect(byId((await resultOf(file)).goals)).toMatchObject({
    slow: { isMissedByErrors: true },
    ignore: { ignoredErrors: expect.closeTo(0.15, 1) },
  });
});

test("`errors: slow` needs a limit that errors count towards", async () => {
  const codeWith = async (limit: string) =>
    (await hongbao("validate", portal([`id: a, ${P95}, errors: slow, ${limit}: 1s`]))).code;
  expect([await codeWith("min"), await codeWith("max")]).toEqual([2, 0]);
});

test("a baseline shows no change if a budget gains a maximum, or counts errors differently", async () => {
  const fast = `id: fast, ${P95}, maxIncrease: 10%`;
  const baseline = newPath(".json");
  await hongbao("baseline", "write", portal([fast], ERRORS), "--out", baseline, ...QUIETLY);
  const check = (...budgets: string[]) =>
    verdictsOf("baseline", "check", portal(budgets, ERRORS), "--baseline", baseline);
  expect(await check(`${fast}, max: 1s`)).toMatchObject([{ verdict: "pass", estimate: 0 }]);
  expect(await check(`${fast}, max: 1min`)).toMatchObject([{ verdict: "no data" }]);
  expect(await check(fast, UP)).toMatchObject([{ verdict: "no data" }]);
});

test("a baseline that an edited queueAge budget makes incomparable names allowedLag", async () => {
  const mails = (max: string) =>
    portal([`id: soon, figure: queueAge, queue: mails, max: ${max}, maxIncreaseBy: 1s`], {
      services: web("publish: mails"),
      queues: "{mails: {consumers: 8, serviceTime: 200ms}}",
    });
  const baseline = newPath(".json");
  await hongbao("baseline", "write", mails("10s"), "--out", baseline, ...QUIETLY);
  expect(await hongbao("baseline", "check", mails("20s"), "--baseline", baseline)).toMatchObject({
    code: 2,
    stderr: expect.stringContaining("queues.mails.allowedLag"),
  });
});

test("a period keeps its clock times if B starts earlier, and has no data if it is ambiguous", async () => {
  const calm = `${MEAN}, when: {from: "09:00:10", to: "09:00:20"}, maxIncrease: 10%`;
  const from = (time: string) => ({
    run: `{from: "2026-01-01 ${time}", to: "09:00:30"}`,
    faults: '[{kind: grayService, service: web, slower: 10, at: "09:00:20", for: 10s}]',
  });
  const { verdicts } = await compared(
    portal([`id: both, ${calm}`], from("09:00:10")),
    portal([`id: both, ${calm}`, `id: new, ${calm}`], { ...from("09:00:00"), ...SLOWER }),
  );
  expect(verdicts).toMatchObject([
    { verdict: "fail", estimate: expect.closeTo(2, 0) },
    { verdict: "no data" },
  ]);
});

test("stored results give the change that their scenarios give, or no data", async () => {
  const budgets = [
    "clock: service",
    "errors: ignore",
    "judge: worst",
    "regions: [us]",
    "when: {to: 10s}",
    "slices: {each: 10s}",
    "samples: 1000000",
  ].map((key, i) => `id: b${i}, figure: latency, step: page, quantile: 50%, maxIncrease: 20%, ${key}`);
  const regions = {
    regions: "[{id: eu, users: 80%, campuses: [e1]}, {id: us, users: 20%, campuses: [u1]}]",
    services: web("logic: 20ms", "{eu: 3, us: 3}"),
  };
  const files = [portal([], regions), portal(budgets, { ...regions, ...ERRORS })] as const;
  const folders = [newPath(), newPath()] as const;
  for (const [i, file] of files.entries()) await resultOf(file, folders[i]);
  const { verdicts: fresh = [] } = await compared(...files, [...QUIETLY, "--seed", "1", "--seeds", "1"]);
  const { verdicts: stored = [] } = await compared(...folders, []);
  expect(stored.map(({ estimate }) => estimate)).toEqual(
    fresh.map(({ estimate }, i) => (i < 2 ? estimate : null)),
  );
});

test.each([50, 51])(
  "an edited scope applies to both sides, and A keeps its own limit (%d threads in B)",
  async (threads) => {
    const busy = (keys: string, count: number) =>
      portal([`id: busy, figure: utilisation, of: services, maxIncrease: 5%, ${keys}`], {
        services: `{web: {servers: 3, cores: 4, threads: ${count}, does: [logic: 20ms, call: search]}, search: {servers: 1, cores: 1, threads: 20, does: [logic: 25ms]}}`,
      });
    const { figures, missed } = await compared(
      busy("parts: [web], max: 20%", 50),
      busy("parts: [search], max: 90%", threads),
    );
    expect(byId(figures).busy?.change).toBe(0);
    expect(missed).toBeUndefined();
  },
);

test("budgets on components that only B has are left out", async () => {
  const budgets = [
    "figure: queueAge, queue: mails",
    "figure: latency, step: mail",
    "figure: recovery, fault: grayService",
  ].map((keys, i) => `id: b${i}, ${keys}, maxIncrease: 5%`);
  const b = portal(budgets, {
    ...ERRORS,
    traffic: "{page: {background: [{rate: 20/s}]}, mail: {background: [{rate: 5/s}]}}",
    requests: "{page: {does: [call: web]}, mail: {does: [call: web]}}",
    services: web("publish: mails"),
    queues: "{mails: {consumers: 8, serviceTime: 200ms}}",
  });
  const { verdicts = [], leftOut } = await compared(portal([]), b, [...QUIETLY, "--seeds", "1"]);
  expect(verdicts).toMatchObject(
    [0, 1, 2].map((i) => ({ verdict: "no data", why: byId(leftOut)[`b${i}`]?.why })),
  );
});

test("a report shows no verdict on a budget that has been edited since the check", async () => {
  const budgets = (limit: string, scope: string) =>
    portal([`id: a, ${MEAN}, max: ${limit}`, `id: b, ${scope}, max: 1s`, UP]);
  const check = newPath(".json");
  writeFileSync(
    check,
    JSON.stringify(await printed("check", budgets("1s", MEAN), "--seeds", "5", ...QUIETLY)),
  );
  const { verdicts } = await readChecked(check, await resultOf(budgets("1ms", P95)));
  expect(verdicts.map(({ verdict }) => verdict)).toEqual(["undecided", "undecided", "pass"]);
});

test("an increase from 0 is marked as such", async () => {
  const budgets = ["id: a, figure: failed, maxIncrease: 10%"];
  const { verdicts } = await compared(portal(budgets), portal(budgets, { faults: failing("100%") }));
  expect(verdicts).toMatchObject([{ verdict: "fail", isFromZero: true }]);
});

test("a change must pass at both ends of workRange", async () => {
  const work = (median: string) => `[logic: {lognormal: {median: ${median}, sigma: 0.1}}]`;
  const shop = (cores: number) =>
    portal([`id: a, ${MEAN}, maxIncrease: 50%`], {
      traffic: "{page: {background: [{rate: 30/s}]}, list: {background: [{rate: 10/s}]}}",
      requests: "{page: {does: [call: web/page]}, list: {does: [call: web/list]}}",
      services: `{web: {servers: 1, cores: ${cores}, threads: 50, does: {page: ${work("50ms")}, list: ${work("15ms")}}, workRange: [{page: 100ms, list: 10ms}, {page: 10ms, list: 19ms}]}}`,
    });
  expect((await compared(shop(8), shop(3))).verdicts).toMatchObject([{ verdict: "undecided" }]);
  expect((await compared(shop(8), shop(7))).verdicts).toMatchObject([{ verdict: "pass" }]);
});

test("a new period is not moved to another time of an overlapping run, but to another day", async () => {
  const budget = `id: a, ${MEAN}, when: {from: "09:00:00", to: "09:00:10"}, maxIncrease: 10%`;
  const from = (time: string) => ({ run: `{from: "${time}", to: "09:00:20"}` });
  const b = portal([budget], { ...from("2026-01-02 09:00:00"), ...SLOWER });
  const verdictFrom = async (time: string) =>
    (await compared(portal([], from(time)), b)).verdicts?.[0]?.verdict;
  expect(await verdictFrom("2026-01-02 09:00:10")).toBe("no data");
  expect(await verdictFrom("2026-01-01 09:00:00")).toBe("fail");
});

/** With 30 s for each message, the backlog outlasts the default drain. */
const backlog = (max: string | undefined, serviceTime = "30s", servers = "3") =>
  portal([`id: soon, figure: queueAge, queue: mails, maxIncrease: 10%${max ? `, max: ${max}` : ""}`], {
    traffic: "{page: {background: [{from: 0s, to: 2s, rate: 20/s}]}}",
    services: web("publish: mails", servers),
    queues: `{allowedLag: 5s, mails: {consumers: 1, failure: 0%, serviceTime: ${serviceTime}}}`,
  });

test.each([undefined, "10s"])(
  "a backlog that outlasts the drain hides no increase, with the maximum %s",
  async (max) => {
    const verdictOn = async (a: string, b: string) =>
      (await compared(backlog(max, a), backlog(max, b))).verdicts?.find(({ change }) => change)?.verdict;
    expect([await verdictOn("30s", "90s"), await verdictOn("2s", "1s")]).toEqual(["no data", "pass"]);
  },
);

test("an age limit that lengthens the drain does so on both sides", async () => {
  const { figures } = await compared(backlog("30min"), backlog("10s", "30s", "4"));
  expect(byId(figures).soon?.relative).toBeCloseTo(0);
});

test.each([
  ["30s", 2],
  ["10ms", 0],
])("a baseline with another drain is refused only if that matters (%s per message)", async (time, code) => {
  const baseline = newPath(".json");
  await hongbao("baseline", "write", backlog("30min", time), "--out", baseline, ...QUIETLY);
  expect(
    await hongbao("baseline", "check", backlog("10s", time), "--baseline", baseline, ...QUIETLY),
  ).toMatchObject({ code });
});
