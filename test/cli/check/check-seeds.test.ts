import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import type { CheckReport } from "../../../src/analysis/check/check-report.ts";
import { main } from "../../../src/cli/main.ts";
import { verdictsOf } from "../compare/portal.ts";
import { fakeTerminal } from "../fake-terminal.ts";

const SHOP = `version: 1
name: shop
defaults: neutral
run: {to: 16s}
client: {retries: 0}
requests: {page: {does: [call: web]}}
services:
  web: {servers: 3, cores: 4, threads: 50, does: [logic: 20ms, call: db], calls: {db: {timeout: 1min, retries: 1}}}
  db: {threads: 50, does: [logic: 1ms]}
`;
const OPEN = "traffic: {page: {background: [{rate: 10/s}]}}";

async function checked(text: string, ...flags: string[]) {
  const terminal = fakeTerminal({ input: SHOP + text });
  const exitCode = await main(["check", "-", "--json", "--no-why", "--workers", "1", ...flags], terminal);
  const { seeds = [], verdicts = [] } =
    (JSON.parse(terminal.printed.stdout) as CheckReport).scenarios[0] ?? {};
  return { exitCode, seeds: seeds.length, verdicts: verdicts.map(({ verdict }) => verdict) };
}

test("A check stops looking for a rare collapse once it has failed, but not if it still exits with 0.", async () => {
  const text = `${OPEN}
budgets: [{id: missed, figure: meanLatency, step: page, max: 1ms}, {id: met, figure: meanLatency, step: page, max: 5s}]`;
  expect(await checked(text)).toEqual({ exitCode: 1, seeds: 5, verdicts: ["fail", "pass"] });
  expect(await checked(text, "--fail-on", "never")).toMatchObject({ exitCode: 0, seeds: 160 });
});

test("The progress of a check gives a total only for its first seeds, so further seeds do not set it back.", async () => {
  const budgets = "budgets: [{id: met, figure: meanLatency, step: page, max: 5s}]";
  const terminal = fakeTerminal({ input: `${SHOP}${OPEN}\n${budgets}` });
  // Each update of the progress is due.
  terminal.now = () => (terminal.nowMs += 10_000);
  await main(["check", "-", "--workers", "1"], terminal);
  const { stderr } = terminal.printed;
  expect(new Set(stderr.match(/(?<=\d of )\d+(?= runs)/g))).toEqual(new Set(["5"]));
  expect(stderr.match(/\d+(?= runs so far)/g)?.at(-1)).toBe("160");
});

test("A budget without data fails the check at a scale that is too coarse, too.", async () => {
  const text = `${OPEN}\nbudgets: [{id: tail, figure: latency, step: page, quantile: 99.999%, max: 10s}]`;
  const found = await checked(text, "--seeds", "5", "--scale", "1/10", "--on-undecided", "warn");
  expect(found).toMatchObject({ exitCode: 3, verdicts: ["no data"] });
});

test("A slice in which all closed clients wait has a goodput of 0.", async () => {
  const text = `traffic: {page: {closed: {clients: 4, think: 200ms}}}
faults: [{kind: grayService, service: web, frozen: true, at: 4s, for: 8s}]
budgets:
  - {id: two, figure: goodput, slices: {each: 2s, bad: 2}, min: 5/s}
  - {id: four, figure: goodput, slices: {each: 2s, bad: 4}, min: 5/s}`;
  expect((await checked(text, "--seeds", "5")).verdicts).toEqual(["fail", "pass"]);
});

test.each([
  ["bad-quiet", ["fail"]],
  ["ok-fixed-fault", ["pass", "fail"]],
])("The budgets with slices of %s get their verdicts.", async (name, expected) => {
  const file = fileURLToPath(new URL(`../../analysis/check/slices/${name}.yaml`, import.meta.url));
  const verdicts = await verdictsOf("check", file, "--no-why");
  expect(verdicts.map(({ verdict }) => verdict)).toEqual(expected);
});
