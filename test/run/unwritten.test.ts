import { expect, test } from "vitest";
import { findingRecords } from "../../src/findings/form/records.ts";
import { run } from "../../src/run/run.ts";
import { usersTimeout } from "../../src/scenario/patience.ts";
import { scenarioOf } from "../system/laws/small-night.ts";

/** A system that is asked for `a` for 20 s. */
const system = (rate: string, does: string, more: string): string => `version: 1
name: what a file does not say
defaults: neutral
run: {from: 2026-01-01 09:00, to: 20s}
traffic: {a: {background: [{from: 0s, to: 20s, rate: ${rate}}]}}
requests: {a: {does: [${does}]}}
budgets: [{id: answered, figure: availability, steps: [a], min: 99%}]
${more}
`;

const ONCE = "client: {retries: 0}";

async function judged(text: string, ...set: string[]) {
  const result = await run(scenarioOf(text, set));
  const [goal] = result.goals ?? [];
  return {
    result,
    goal,
    isKept: goal?.isKept,
    says: findingRecords(result)
      .map(({ text }) => text)
      .join(" "),
  };
}

test("If the file sets no cores, the verdict names the number that each server used, and with this number the goal is met.", async () => {
  // 400/s x 25 ms on 2 servers are 5 busy cores in each.
  const shop = system(
    "400/s",
    "call: app",
    "services: {app: {servers: 2, threads: 99, does: [logic: 25ms]}}",
  );
  const open = await judged(shop);
  const [need] = open.result.needs ?? [];
  expect(need?.key).toBe("services.app.cores");
  expect(need?.most).toBeGreaterThanOrEqual(5);
  expect(need?.most).toBeLessThanOrEqual(8);
  expect(open.says).toContain(
    `note[assumed] this assumes that each server of app has ${need?.most} cores. Not set in the file: \`services.app.cores\`.`,
  );
  const written = await judged(shop, `services.app.cores=${need?.most}`);
  expect([written.isKept, written.result.needs]).toEqual([true, undefined]);
  expect(written.says).toMatch(/^MET/);
  expect(written.says).not.toContain("[assumed]");
});

test("If each server used more cores than usual, there is no verdict until the file sets them.", async () => {
  // 4,000/s x 40 ms on 2 servers are 80 busy cores in each.
  const shop = system(
    "4k/s",
    "call: app",
    "services: {app: {servers: 2, threads: 200, does: [logic: 40ms]}}",
  );
  const open = await judged(shop);
  expect([open.isKept, open.says]).toEqual([
    null,
    expect.stringMatching(
      /^UNDECIDED.* each server of app would need (8\d|9\d) cores\. .*`services\.app\.cores`/,
    ),
  ]);
  expect((await judged(shop, "services.app.cores=96")).isKept).toBe(true);
  expect((await judged(shop, "services.app.cores=8")).isKept).toBe(false);
});

test("By default there is one database without a cache, with the limits of the file.", async () => {
  const writes = `${ONCE}\nsets: {storage: {commits: 100/s}}`;
  expect((await judged(system("400/s", "write: 1", writes))).isKept).toBe(false);
  const reads = `${ONCE}\nsets: {storage: {reads: 500/s}}`;
  expect((await judged(system("2k/s", "read: 1", reads))).isKept).toBe(false);
});

test("If the only database is down, no request is answered.", async () => {
  const down = "faults: [{kind: setDatabaseDown, set: set-00, at: 5s, for: 10s}]";
  const { goal } = await judged(system("100/s", "write: 1", `${ONCE}\n${down}`));
  expect(goal?.value).toBeCloseTo(0.5, 1);
});

test("Dead letters are not repaired if the file sets no reconciliation.", async () => {
  // One in four tries fails, and there are two: 1 in 16 of 4,000 messages.
  const mails = "queues: {mails: {consumers: 20, serviceTime: 2ms, failure: 25%, retries: 1}}";
  const lost = async (...set: string[]) =>
    (await judged(system("200/s", "publish: mails", mails), ...set)).result.books?.mails?.missing ?? 0;
  const missing = await lost();
  expect(missing).toBeGreaterThan(200);
  expect(missing).toBeLessThan(300);
  expect(await lost("queues.reconciliation.every=1s")).toBe(0);
});

test("A goal has no verdict if only default retries meet it.", async () => {
  // One in ten fails: 99 % are answered if all of them try again.
  const faults = "faults: [{kind: grayService, service: app, failures: 7%, at: 0s}]";
  const flaky = system(
    "400/s",
    "call: app",
    `services: {app: {servers: 2, threads: 99, does: [wait: 5ms]}}\n${faults}`,
  );
  const open = await judged(flaky);
  expect([open.isKept, open.says]).toEqual([
    null,
    expect.stringMatching(
      /^UNDECIDED.* “answered” is met if clients retry, and missed if they do not \(9[23](\.\d)? %\)\. The scenario does not set `client\.retries`, so retries were assumed/,
    ),
  ]);
  expect((await judged(flaky, "client.retries=0")).isKept).toBe(false);
  expect((await judged(flaky, "client.retries=1")).isKept).toBe(true);
});

test("A timeout in the file applies even if it equals the default.", async () => {
  const slow = system("20/s", "call: app", "services: {app: {servers: 2, threads: none, does: [wait: 20s]}}");
  expect((await judged(slow)).isKept).toBe(true);
  expect((await judged(slow, "client.timeout={wifi: 12s, cellular: 15s}")).isKept).toBe(false);
});

test("Slow work does not fail because of a default timeout.", async () => {
  const patient = `${ONCE.replace("}", ", timeout: {wifi: 30s, cellular: 30s}}")}`;
  const paying = system("20/s", "call: card", `partners: {card: {serviceTime: 6s}}\n${patient}`);
  expect((await judged(paying)).isKept).toBe(true);
  expect((await judged(paying, "partners.card.timeout=5s")).isKept).toBe(false);
  const report = system("2/s", "logic: 3s, read: 10", ONCE);
  expect((await judged(report, "run.to=1min", "traffic.a.background.0.to=1min")).isKept).toBe(true);
});

test("Default health checks are named as a condition if they took servers out.", async () => {
  const faults = "faults: [{kind: grayService, service: app, servers: 1, silent: 100%, at: 1s}]";
  const { result } = await judged(
    system("40/s", "call: app", `services: {app: {servers: 4, threads: 99, does: [wait: 5ms]}}\n${faults}`),
    "run.to=2min",
    "traffic.a.background.0.to=2min",
  );
  expect(result.needs).toContainEqual({ key: "services.app.health", most: 1 });
});

test("Missing limits of a part do not affect goals whose requests do not use it.", async () => {
  const text = `${system("4k/s", "call: heavy", "")
    .replace("budgets: [", "budgets: [{id: light, figure: availability, steps: [b], min: 99%}, ")
    .replace("traffic: {", "traffic: {b: {background: [{from: 0s, to: 20s, rate: 50/s}]}, ")
    .replace("requests: {", "requests: {b: {does: [call: light]}, ")}
services:
  heavy: {servers: 2, threads: 200, does: [logic: 40ms]}
  light: {servers: 2, threads: 20, does: [logic: 1ms]}
`;
  const { goals = [] } = await run(scenarioOf(text));
  expect(goals.map(({ id, isKept }) => [id, isKept])).toEqual([
    ["light", true],
    ["answered", null],
  ]);
});

test("The more work an answer takes, the longer users wait by default, without a jump.", () => {
  const timeoutMs = (work: string) =>
    usersTimeout(
      scenarioOf(system("1/s", "call: a", `services: {a: {servers: 9, threads: 9, does: [logic: ${work}]}}`)),
      "a",
    ).wifi;
  const seconds = [0.1, 1, 2, 4, 5.9, 6, 6.1, 8, 16];
  for (const law of [(s: number) => `${s}s`, (s: number) => `{exponential: ${s}s}`]) {
    const all = seconds.map((s) => timeoutMs(law(s)));
    expect(all).toEqual([...all].sort((a, b) => a - b));
    expect((all[6] as number) / (all[5] as number)).toBeLessThan(1.02);
  }
  // The p99 of an exponential time is 4.6 times its mean.
  expect(timeoutMs("{exponential: 6s}") / 6000).toBeCloseTo(2 * Math.log(100), 1);
});

test("A goal that is only met if users wait longer than usual says so.", async () => {
  const model = system(
    "50/s",
    "call: llm",
    "services: {llm: {servers: 1, threads: none, does: [wait: {exponential: 6s}]}}",
  );
  const { isKept, says } = await judged(model);
  expect([isKept, says]).toEqual([
    true,
    expect.stringMatching(/note\[assumed\] this assumes that clients wait up to 56 s .*client\.timeout/),
  ]);
  expect((await judged(model, "client.timeout={wifi: 12s, cellular: 12s}", "client.retries=0")).isKept).toBe(
    false,
  );
});
