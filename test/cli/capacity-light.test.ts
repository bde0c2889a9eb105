import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { EXIT } from "../../src/cli/exit-code.ts";
import { main } from "../../src/cli/main.ts";
import { capacityResultSchema } from "../../src/result/capacity/capacity-result.ts";
import { fakeTerminal } from "./fake-terminal.ts";

/** The hot rows are light by the estimate, but the slow database makes them busy. */
const SHOP = `version: 1
name: A few hot seats
defaults: neutral
run: {to: 30s}
client: {retries: 0}
traffic: {buy: {background: [{rate: 1400/s}]}}
requests: {buy: {does: [write: seats]}}
items: {seats: {count: 100, hot: {count: 4, share: 5%}}}
faults: [{kind: slowDatabase, set: set-00, factor: 30, at: 10s, for: 15s}]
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
  const { code, limit, tooCoarse } = await capacity("--scale", "1/5");
  expect([code, limit]).toEqual([EXIT.undecided, null]);
  expect(tooCoarse).toMatchObject({ k: 5, busy: ["items.seats"] });
});

test("At a stated scale, a light component that stays busy with any purchase leaves no plan.", async () => {
  const { order, tooCoarse } = await capacity("--scale", "1/5", "--plan", "1.1");
  expect([order, tooCoarse?.busy]).toEqual([undefined, ["items.seats"]]);
});

test("At a chosen scale, a run that finds a light component busy is repeated finer, and the table has its metrics.", async () => {
  const { limit, tooCoarse, tested } = await capacity("--vary", "traffic.load=0.8..1.2");
  expect(tested.plan.flags).toEqual(["--scale", "1/2"]);
  expect([tooCoarse, tested.complete]).toEqual([undefined, true]);
  expect(limit).not.toBeNull();
});
