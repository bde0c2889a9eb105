import type { Result } from "../../src/result/result.ts";
import { run } from "../../src/run/run.ts";
import { atMs, townOf } from "../system/gallery/town.ts";

interface Night {
  readonly file: string;
  readonly from: string;
  readonly to: string;
  readonly set?: readonly string[];
}

/** A third of the town's traffic, in the gala's round by name. */
const TOWN = ["run.drain=10s", "traffic.load=0.3", "traffic.shake.rounds.0.name=round 22:30"];

/** Nights of many kinds in a small town, unscaled: half a minute around what happens in each. */
export const NIGHTS: readonly (readonly [string, Night])[] = [
  ["in which a line is cut and consumers stop", { file: "bad-night.yaml", from: "22:31:05", to: "22:31:45" }],
  ["in which a database fails", { file: "set-db-failure.yaml", from: "22:33:20", to: "22:33:50" }],
  ["in which nothing happens", { file: "gala-peak.yaml", from: "22:30:10", to: "22:30:30" }],
  [
    "in which servers are asked too much and refuse nobody",
    {
      file: "avalanche.yaml",
      from: "22:30:00",
      to: "22:30:40",
      set: ["access.servers=18", "access.serviceTime.constant=250ms"],
    },
  ],
];

/** The result of a scenario, after it was written to a file and read again. */
export async function nightOf({ file, from, to, set = [] }: Night): Promise<Result> {
  const result = await run(townOf(file, "", [...TOWN, ...set]), { fromMs: atMs(from), toMs: atMs(to) });
  return JSON.parse(JSON.stringify(result)) as Result;
}
