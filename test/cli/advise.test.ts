import { expect, test } from "vitest";
import { decodeResult } from "../../src/result/decode.ts";
import { hongbao, inSmallProject, textOf } from "./small-project.ts";

inSmallProject();

test("--advise prints the changes that would have met the goals, and stores them in result.json", async () => {
  const overloaded = "--set services.web.cores=1 --set traffic.load=6";
  const { code, stdout } = await hongbao(`run shop.yaml --advise --no-report --out out ${overloaded}`);
  expect(code).toBe(0);
  const { cures = [], command } = decodeResult(textOf("out/result.json"));
  const fix = cures.find(({ more }) => more !== undefined);
  expect(fix).toMatchObject({ goals: expect.arrayContaining(["fast"]), more: [{ from: 1 }] });
  expect(stdout).toContain(fix?.set[0]);
  // This command repeats the run with the same result.
  expect(command).toContain("--advise");
});
