import { expect, test } from "vitest";
import { simulationHash } from "../../src/result/simulation-hash.ts";
import { run } from "../../src/run/run.ts";
import { load } from "../scenario/small.ts";

/** Ten seconds of a small town in which everything that may have a name has one. */
const TOWN = `version: 1
name: ten seconds
description: of a small town
run: {from: 2015-02-18 20:00, to: "20:00:10", drain: 20s, scale: 1/1, seed: town}
population: {users: 20k}
traffic:
  shake:
    rounds: [{name: first, at: "20:00:02", frames: [{after: 0s, rate: 100/s}, {after: 5s, rate: 300/s}]}]
  send:
    rounds: [{name: gifts, at: "20:00:02", frames: [{after: 0s, rate: 5/s}, {after: 5s, rate: 9/s}]}]
sets: {count: 6}
faults: [{kind: setDatabaseDown, set: set-03, at: "20:00:04", for: 2s, name: a disk}]
ladder: {access: {rungs: [{name: pictures, gives: pictures, on: 90%, off: 80%, saves: 10%}]}}
budgets: [{id: fast, figure: latency, step: shake, max: 4s}]
`;

type Leaves = Map<string, string>;

/** Every value of a scenario by its path, and the scenario's hash with that value alone changed. */
function hashesByPath(scenario: object): Leaves {
  const found: Leaves = new Map();
  const walk = (holder: Record<string, unknown>, at: string) => {
    for (const [key, value] of Object.entries(holder)) {
      const path = `${at}${Array.isArray(holder) ? "*" : key}`;
      if (value !== null && typeof value === "object") walk(value as Record<string, unknown>, `${path}.`);
      else {
        holder[key] =
          typeof value === "number" ? value + 1 : typeof value === "boolean" ? !value : `${value}x`;
        found.set(path, simulationHash(scenario));
        holder[key] = value;
      }
    }
  };
  walk(scenario as Record<string, unknown>, "");
  return found;
}

const named = () => load(TOWN, ["regions.sz.name=Shenzhen", "carriers.entries.mobile.name=Mobile"]);
const plain = (value: object) => JSON.parse(JSON.stringify(value)) as object;

test("a simulation is another one with any value but names, texts, budgets and the seed", () => {
  const scenario = plain(named());
  const own = simulationHash(scenario);
  const same = [...hashesByPath(scenario)].filter(([, hash]) => hash === own).map(([path]) => path);
  expect(same.filter((path) => !path.startsWith("budgets."))).toEqual([
    "name",
    "description",
    "run.seed",
    "run.study",
    "regions.*.name",
    "traffic.shake.rounds.*.name",
    "traffic.send.rounds.*.name",
    "carriers.entries.*.name",
    "ladder.rungs.*.name",
    "ladder.access.rungs.*.name",
    "faults.*.name",
  ]);
});

test("a rung's name counts where the rung is taken by hand", () => {
  const hashes = (byHand: string) =>
    ["avatars", "faces"].map((name) => {
      const rungs = `ladder.rungs=[{name: ${name}, gives: avatars, on: 85%, off: 70%, saves: 8%}]`;
      return simulationHash(load(TOWN, [rungs, `ladder.byHand=${byHand.replace("NAME", name)}`]));
    });
  expect(new Set(hashes("[]")).size).toBe(1);
  expect(new Set(hashes('[{rung: NAME, at: "20:00:05"}]')).size).toBe(2);
});

test("names, texts and budgets change nothing that comes out of a run", async () => {
  const other = load(
    TOWN.replace("ten seconds", "others")
      .replace("a small town", "the same town")
      .replace("first", "second")
      .replace("gifts", "presents")
      .replace("a disk", "a fan")
      .replace("name: pictures", "name: all pictures")
      .replace("step: shake, max: 4s", "step: grab, carriers: [mobile], slices: {each: 1s}, min: 1s"),
    ["regions.sz.name=S", "carriers.entries.mobile.name=M"],
  );
  expect(simulationHash(other)).toBe(simulationHash(named()));
  const a = await run(named());
  const b = await run(other);
  for (const member of ["events", "simulated", "histograms", "series", "money", "staleness"] as const)
    expect(b[member]).toEqual(a[member]);
});
