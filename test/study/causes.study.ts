import { expect, test } from "vitest";
import { why } from "../../src/analysis/causes/find-causes.ts";
import { RandomStream } from "../../src/kernel/random.ts";
import { type NumberParameter, numberParametersOf } from "../../src/scenario/reasoning/parameters/dials.ts";
import type { Scenario } from "../../src/scenario/scenario.ts";
import { asked } from "../analysis/ask/asked.ts";
import { madeUpTrials } from "../analysis/ask/made-up.ts";
import { plantedText, trialsOf } from "../analysis/ask/planted.ts";
import { plantedGala } from "../analysis/ask/planted-gala.ts";

/**
 * Hides causes in many scenarios, and counts how often a question finds them. Only scenarios of the gala are simulated. In the others,
 * the losses of each cause are given, with the random noise of `REQUESTS` requests.
 */
const REQUESTS = 24_000;
const SUSPECTS = 10;
/** The share of requests that each harmless fault costs, if 1 % may be lost. */
const HARMLESS = 0.0002;

/** Number of answered requests if this share of them is lost on average. */
function chancy(lost: number, ...parts: readonly unknown[]): number {
  return 1 - new RandomStream(JSON.stringify(parts)).binomial(REQUESTS, lost) / REQUESTS;
}

/** A night with faults, read from text that names nothing else. */
const textOf = () => plantedText(new Array(SUSPECTS).fill(0.001)).split("\n").slice(2).join("\n");

/** What is hidden: what each cause costs, what is lost anyway, and whether the goal is kept without any one of the causes. */
const KINDS = [
  { name: "one cause", losses: [0.03], anyway: 0, isEachEnough: true },
  { name: "two that each suffice", losses: [0.03, 0.02], anyway: 0, isEachEnough: false },
  { name: "two that harm only together", losses: [0.0072, 0.0072], anyway: 0, isEachEnough: true },
  { name: "three that each suffice", losses: [0.03, 0.02, 0.025], anyway: 0, isEachEnough: false },
  { name: "nothing, and all is well", losses: [], anyway: 0, isEachEnough: true },
  { name: "nothing, and the goal is missed", losses: [], anyway: 0.02, isEachEnough: true },
] as const;

test('Of 60 nights with causes among ten suspects, "why" finds those of 19 in 20, and blames falsely in one of 20 at most', async () => {
  const nights = 60;
  const wrong = [] as string[];
  let blamedFalsely = 0;
  for (let night = 0; night < nights; night++) {
    const { name, losses, anyway, isEachEnough } = KINDS[night % KINDS.length] as (typeof KINDS)[number];
    const places = losses.map((_, i) => (3 * night + 4 * i) % SUSPECTS).sort((a, b) => a - b);
    const costOf = (i: number) => losses[places.indexOf(i)] ?? HARMLESS;
    const answered = ({ faults }: Scenario, seed: number) => {
      const there = faults.flatMap(({ off }, i) => (off === true ? [] : [i]));
      const lost = there.reduce((sum, i) => sum + costOf(i), anyway);
      return { answered: chancy(lost, night, seed, there) };
    };
    const { trials, scenario } = madeUpTrials({ text: textOf(), answered });
    const { causes } = await why(trials, scenario);
    const expected = losses.length === 0 ? [] : isEachEnough ? places.map((i) => [i]) : [places];
    const found = causes.flatMap(({ ways }) => ways.map((way) => [...way].sort((a, b) => a - b)));
    if (found.flat().some((i) => !places.includes(i))) blamedFalsely++;
    if (JSON.stringify(found) !== JSON.stringify(expected))
      wrong.push(`night ${night}, ${name}: ${JSON.stringify(found)}, not ${JSON.stringify(expected)}`);
  }
  expect([wrong.length <= nights / 20, blamedFalsely <= nights / 20, wrong]).toEqual([true, true, wrong]);
});

/** The same hidden in a simulated night of the gala: shares of its calls that a cell fails, where one grab in a hundred may fail. */
const GALA = [
  { name: "one cause", failures: [0.3], isEachEnough: true },
  { name: "two that each suffice", failures: [0.5, 0.5], isEachEnough: false },
  { name: "two that harm only together", failures: [0.09, 0.09], isEachEnough: true },
  { name: "three that each suffice", failures: [0.5, 0.5, 0.5], isEachEnough: false },
  { name: "nothing", failures: [], isEachEnough: true },
] as const;

test('Of ten simulated nights of the gala with causes among ten suspects, "why" finds those of nine at least', async () => {
  const wrong: string[] = [];
  for (let night = 0; night < 10; night++) {
    const { name, failures, isEachEnough } = GALA[night % GALA.length] as (typeof GALA)[number];
    const places = failures.map((_, i) => (3 * night + 4 * i) % SUSPECTS).sort((a, b) => a - b);
    const shares = Array.from({ length: SUSPECTS }, (_, i) => failures[places.indexOf(i)] ?? 0.0005);
    const read = plantedGala(shares);
    const { causes } = await why(trialsOf(read, `gala ${night}`), read([]));
    const expected = places.length === 0 ? [] : isEachEnough ? places.map((i) => [i]) : [places];
    const found = causes.flatMap(({ ways }) => ways.map((way) => [...way].sort((a, b) => a - b)));
    if (JSON.stringify(found) !== JSON.stringify(expected))
      wrong.push(`night ${night}, ${name}: ${JSON.stringify(found)}, not ${JSON.stringify(expected)}`);
  }
  expect([wrong.length <= 1, wrong]).toEqual([true, wrong]);
});

test('Of 20 nights with a helpful, a harmful and an idle switch, "plan" tells them apart in 19', async () => {
  const wrong: string[] = [];
  for (let night = 0; night < 20; night++) {
    const sets = ["population.shakeGap", "access.admit", "packets.release.rate"];
    const helpful = sets[night % 3];
    const harmful = sets[(night + 1) % 3];
    const lostIn = ({ actions }: Scenario) => {
      const isThrown = (set: string | undefined) => actions.some((action) => action.set === set);
      return (isThrown(helpful) ? 0.004 : 0.02) + (isThrown(harmful) ? 0.01 : 0);
    };
    const { trials, scenario } = madeUpTrials({
      text: `
traffic: {shake: {background: [{from: "20:00", to: "20:30", rate: 1M/s}]}, send: {}}
run: {to: "20:30"}
switches:
  - {name: population.shakeGap, set: population.shakeGap, to: 8s}
  - {name: access.admit, set: access.admit, to: 70%}
  - {name: packets.release.rate, set: packets.release.rate, to: 20k/s}
budgets: [{id: core, figure: availability, min: 99%}]`,
      answered: (scenario, seed, k) => ({ core: chancy(lostIn(scenario), night, seed, k, scenario.actions) }),
      lostAt: (scenario, seed, k) => 1.8e9 * (1 - chancy(lostIn(scenario), night, seed, k, scenario.actions)),
    });
    const { plan } = await asked("plan", { trials, scenario });
    const found = plan?.switches.map(({ text, does }) => `${text} ${does}`) ?? [];
    if (
      !found.includes(`${helpful} helps`) ||
      !found.includes(`${harmful} harms`) ||
      !found.includes(`${sets[(night + 2) % 3]} nothing`)
    )
      wrong.push(`night ${night}: ${found.join(", ")}`);
  }
  expect([wrong.length <= 1, wrong]).toEqual([true, wrong]);
});

test('Of ten nights in which one value turns the verdict, "guesses" names it first in all', async () => {
  const wrong: string[] = [];
  const text = `
traffic: {shake: {background: [{from: "20:00", to: "20:30", rate: 1M/s}]}, send: {}}
budgets: [{id: core, figure: availability, min: 99%}]`;
  // The number of sets is known, like that of servers, so the question does not vary it.
  const isGuess = ({ path, mark }: NumberParameter) =>
    mark === "assumed" && path !== "sets.count" && /^(?:client|sets|queues|packets)\./.test(path);
  for (let night = 0; night < 10; night++) {
    let hidden = "";
    const textIn = (scenario: Scenario) =>
      numberParametersOf(scenario).find(({ path }) => path === hidden)?.text;
    let own: string | undefined;
    const { trials, scenario } = madeUpTrials({
      text,
      answered: (scenario, seed, k) => ({
        core: chancy(textIn(scenario) === own ? 0.002 : 0.03, night, seed, k),
      }),
    });
    const all = numberParametersOf(scenario).filter(isGuess);
    hidden = all[(17 * night) % all.length]?.path ?? "";
    own = textIn(scenario);
    const { guesses } = await asked("guesses", { trials, scenario });
    const found = guesses?.turning.map(({ key }) => key).join();
    if (found !== hidden) wrong.push(`night ${night}, ${hidden}: ${found}`);
  }
  expect(wrong).toEqual([]);
});
