import { expect, test } from "vitest";
import { formOf } from "../../../src/findings/form/form.ts";
import type { Cell, Row } from "../../../src/result/schema/form.ts";
import { explained, readerOf } from "./ask.ts";
import { wrongCells } from "./reruns.ts";

const SHOP = `
version: 1
name: a slow provider, and a delay that hardly matters
defaults: neutral
run: {from: 2026-01-01 12:00, to: 40s, drain: 5s, scale: 1/1}
client: {retries: 0}
traffic: {buy: {background: [{from: 0s, to: 40s, rate: 20/s}]}}
requests: {buy: {does: [call: shop]}}
services: {shop: {servers: 1, threads: 10, does: [call: provider]}}
partners: {provider: {serviceTime: 100ms}}
faults:
  - {kind: grayPartner, partner: provider, delay: 20s, at: 10s, for: 15s}
  - {kind: grayService, service: shop, delay: 1ms, at: 2s, for: 2s}
budgets: [{id: buying, figure: availability, min: 99%}]
`;

test("Reruns find a wrong count, a wrong figure, a false pass and a swapped cause.", async () => {
  const read = readerOf(SHOP);
  const result = await explained(read, "causes");
  const form = formOf(result);
  const wrongWith = (kind: Row["kind"], change: Partial<Cell>) => {
    const changed = (row: Row) => ({
      ...row,
      cells: row.cells.map((cell, i) => (i === 0 ? { ...cell, ...change } : cell)),
    });
    return wrongCells(
      { ...form, rows: form.rows.map((row) => (row.kind === kind ? changed(row) : row)) },
      read,
      result.seed,
    );
  };
  expect(await wrongWith("goal", {})).toEqual([]);
  expect(await wrongWith("unanswered", { value: 1 })).toHaveLength(1);
  expect(await wrongWith("figure", { value: 1 })).toHaveLength(1);
  expect(await wrongWith("goal", { state: "met" })).toHaveLength(1);
  const columns = form.columns.map((one) =>
    one.kind === "cause" ? { ...one, set: ["faults.1.off=true"] } : one,
  );
  expect(await wrongCells({ ...form, columns }, read, result.seed)).not.toEqual([]);
});
