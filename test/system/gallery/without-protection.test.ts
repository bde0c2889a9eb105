import { expect, test } from "vitest";
import { scenarioOf } from "../laws/small-night.ts";
import { verdictsOf } from "./judged.ts";

/** What each file names under "Try": the protection switched off, and the budget that it keeps. */
const NIGHTS = [
  ["masks, when a campus is lost", "campus-loss.yaml", "sets.health.maskedMax=0%", "won"],
  ["a third of the access servers", "gala-peak.yaml", "access.servers=500", "shake-quick"],
  ["a way round a lost entry", "lost-entry.yaml", "access.failover=1h", "way-round"],
] as const;

/** As much of each night, and as coarse, as tells. */
const SPANS: Readonly<Record<string, readonly string[]>> = {
  "campus-loss.yaml": [
    "run.begin=21:35:30",
    "run.to=21:36:20",
    "budgets.after.severity=off",
    "budgets.back.max=30s",
  ],
  "gala-peak.yaml": ["run.scale=1/2000", "run.begin=22:30:10", "run.to=22:30:30"],
  "lost-entry.yaml": [
    "run.scale=1/2000",
    "run.begin=22:33:10",
    "run.to=22:34:00",
    'budgets.way-round.when.to="22:34:00"',
  ],
};

test.each(NIGHTS)("without %s its budget fails, and with it does not", async (_, file, without, budget) => {
  const night = (...set: string[]) =>
    verdictsOf(
      scenarioOf(`version: 1\nextends: ${file}\nname: a part of it`, [
        "run.drain=10s",
        ...(SPANS[file] ?? []),
        ...set,
      ]),
    );
  expect((await night())[budget]).toBe("pass");
  expect((await night(without))[budget]).toBe("fail");
});
