import { readFileSync } from "node:fs";
import { join } from "node:path";
import { decodeResult } from "../../src/result/decode.ts";
import { encodeResult } from "../../src/result/encode.ts";
import type { Result } from "../../src/result/result.ts";
import { run } from "../../src/run/run.ts";
import { stored } from "../findings/stored.ts";
import { ROOT } from "../house/sources.ts";
import { scenarioOf } from "../system/laws/small-night.ts";

const STORED = join(import.meta.dirname, "stored");

/** The result of a small scenario of the gallery, as `result.json` has it. */
export const simulated = async (file: string, ...set: string[]): Promise<Result> =>
  decodeResult(encodeResult(await run(scenarioOf(readFileSync(join(ROOT, "scenarios", file), "utf8"), set))));

/** Systems whose reports differ most. The two galas are stored, because they take long to simulate. */
export const PAGES = {
  /** `npm start` */
  night: async () => stored("night-and-twin", STORED),
  /** Three regions, a detour, and five missed goals with their causes. */
  cities: async () => stored("three-cities", STORED),
  shop: async () => stored("shop"),
  regions: () => simulated("standby-region.yaml"),
  cells: () => simulated("bad-release-cells.yaml"),
  healthy: () => simulated("start/web-shop.yaml", "faults=[]"),
};
