import { expect, test } from "vitest";
import { type Contradiction, contradictionsOf } from "../analysis/ask/contradictions/contradictions.ts";
import { RULES, type RuleName } from "../analysis/ask/contradictions/rules.ts";

/** Number of random systems, and the start of their seeds: `SYSTEMS=100 SEED=b npm run study -- test/study/contradictions.study.ts` */
const SYSTEMS = Number(process.env.SYSTEMS ?? 1000);
const SEED = process.env.SEED ?? "a";
/** More time than a system takes on a busy machine. */
const SYSTEM_MS = 30_000;

/** Searches for a load take longer than all other rules together, so only every twentieth system has them. */
const SLOW: readonly RuleName[] = ["headroom", "capacity", "faultTime", "ranges"];
const ALL = Object.keys(RULES) as RuleName[];

/** Prints each contradiction, the number of systems so far, and the number of contradictions by rule. */
test(
  `answers about ${SYSTEMS} random systems contradict each other in less than one of a hundred`,
  async () => {
    const found: Contradiction[] = [];
    for (let i = 0; i < SYSTEMS; i++) {
      const rules = ALL.filter((rule) => !SLOW.includes(rule) || i % 20 === 0);
      for (const contradiction of await contradictionsOf(`${SEED}/${i}`, rules)) {
        found.push(contradiction);
        process.stdout.write(`${contradiction.seed} ${contradiction.rule}: ${contradiction.text}\n`);
      }
      if (i % 10 === 9) process.stdout.write(`${i + 1} systems\n`);
    }
    for (const rule of ALL)
      process.stdout.write(
        `| ${rule} | ${found.filter((contradiction) => contradiction.rule === rule).length} |\n`,
      );
    expect(found.length).toBeLessThan(SYSTEMS / 100);
  },
  SYSTEM_MS * SYSTEMS,
);
