import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { EXIT } from "../../src/cli/exit-code.ts";
import { main } from "../../src/cli/main.ts";
import { capacityResultSchema } from "../../src/result/capacity/capacity-result.ts";
import { fakeTerminal } from "./fake-terminal.ts";

/** The checkout is light by the estimate, but the slow provider uses up its pool. */
const SHOP = `version: 1
name: A small checkout
defaults: neutral
run: {to: 30s}
client: {retries: 0}
traffic: {buy: {background: [{rate: 1400/s}]}}
requests: {buy: {does: [call: checkout]}}
services:
  checkout:
    servers: 14
    cores: 2
    threads: 40
    does: [logic: {exponential: 6ms}, call: provider]
    calls: {provider: {timeout: 2s, pool: 40, whenFull: wait}}
partners: {provider: {serviceTime: 54ms}}
faults: [{kind: grayPartner, partner: provider, delay: 400ms, at: 10s, for: 10s}]
budgets: [{id: up, figure: availability, min: 95%}]
`;

const folder = mkdtempSync(join(tmpdir(), "hongbao-light-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

async function capacity(...words: string[]) {
  const file = join(folder, "shop.yaml");
  writeFileSync(file, SHOP);
  const options = ["--workers", "1", "--runs", "10", "--quiet", "--out", join(folder, "out")];
  const code = await main(["capacity", file, ...options, ...words], fakeTerminal());
  const text = readFileSync(join(folder, "out", "capacity.json"), "utf8");
  return { code, ...capacityResultSchema.parse(JSON.parse(text)) };
}

test("At a stated scale, a light component that becomes busy sets no limit, and is named.", async () => {
  const { code, limit, tooCoarse } = await capacity("--scale", "1/20");
  expect([code, limit]).toEqual([EXIT.undecided, null]);
  expect(tooCoarse).toMatchObject({ k: 20, busy: ["services.checkout"] });
});

test("At a stated scale, the cell of an option with a busy light component is undecided, and has no metrics.", async () => {
  const [today] = (await capacity("--scale", "1/20", "--plan", "1.1")).order?.choices ?? [];
  expect(today?.cells[0]).toMatchObject({
    verdict: "undecided",
    why: expect.stringContaining("services.checkout"),
  });
  expect([today?.cells[0]?.values, today?.components]).toEqual([undefined, []]);
});

test("At a chosen scale, a run that finds a light component busy is repeated finer, and the table has its metrics.", async () => {
  const { limit, tooCoarse, tested } = await capacity("--vary", "traffic.load=0.8..1.2");
  expect(tested.plan.flags).toEqual(["--scale", "1/2"]);
  expect([tooCoarse, tested.complete]).toEqual([undefined, true]);
  expect(limit).not.toBeNull();
});
