import { expect, test } from "vitest";
import { shopTrials, surveyed } from "./surveyed.ts";

const rowOf = async (failure: string, stock: string) => {
  const trials = shopTrials([
    "sets.count=3",
    "sets.health.maskedMax=50%",
    "requests.browse={home: new, does: [call: stock]}",
    "services.stock.does=[write: 1]",
    stock,
  ]);
  return (await surveyed([failure], trials)).rows[0];
};

test("a masked set and a removed server are different reactions", async () => {
  const inSets = await rowOf("server/stock/down", "services.stock.shards=sets");
  expect(inSets?.reactions[0]).toMatchObject({ kind: "masked", of: "set" });
  const shared = await rowOf("server/stock/down", "services.stock.servers=3");
  expect(shared?.reactions).toMatchObject([{ kind: "masked", of: "server" }]);
});

test("a lost data centre gets the hint to move its sets only if no service runs in them", async () => {
  const omittedWith = async (stock: string) => (await rowOf("campus/main-1/down", stock))?.omitted;
  expect(await omittedWith("services.stock.servers=3")).toContain("sets.elsewhere");
  expect(await omittedWith("services.stock.shards=sets")).not.toContain("sets.elsewhere");
});
