import { expect, test, vi } from "vitest";
import { perform } from "../../../src/analysis/execute/perform.ts";
import { Ledger } from "../../../src/model/red-packets/storage/ledger.ts";
import { smallNight } from "../../system/laws/small-night.ts";

test("a run fails in every executor if its money does not add up", async () => {
  const audit = vi.spyOn(Ledger.prototype, "audit").mockReturnValueOnce(["a fen is missing"]);
  try {
    const short = smallNight("run.to=20:00:01", "run.drain=1s");
    expect(await perform({ scenario: short, seed: "a" })).toEqual({
      kind: "failed",
      message: "the simulated money does not add up: a fen is missing",
    });
  } finally {
    audit.mockRestore();
  }
});
