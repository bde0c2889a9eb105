import { parse, stringify } from "yaml";
import { windowOf } from "../../src/ask/base-run.ts";
import { withGoals } from "../../src/ask/goals.ts";
import { memoryStore } from "../../src/ask/memory-store.ts";
import { QUESTIONS } from "../../src/ask/questions.ts";
import { Trials } from "../../src/ask/trials.ts";
import { inProcess } from "../../src/execute/in-process.ts";
import { seedsOf } from "../../src/result/seeds.ts";
import { scenarioOf } from "../laws/small-night.ts";
import { simulator } from "../result/findings/claims-of.ts";
import type { Answer } from "../result/findings/reader/answer-runs.ts";
import { falseAnswers } from "../result/findings/reader/read-answer.ts";
import { variedSystem } from "../result/findings/varied-system.ts";
import { asked } from "./asked.ts";

type Question = keyof typeof QUESTIONS;

/** A random system with switches, and with goals that refer to its first fault, which questions shorten, stretch and leave out. */
export function systemWithReferences(seed: string): string {
  const system = parse(variedSystem(seed));
  system.switches = [
    { name: "more servers", set: "services.stock.servers", to: 6 },
    { name: "less browsing", set: "requests.browse.admit", to: "50%" },
  ];
  const [first] = system.faults;
  if (first?.for !== undefined) {
    first.name = "first";
    system.budgets.push(
      { id: "during", figure: "availability", when: { during: "first" }, min: "90%" },
      { id: "after", figure: "availability", when: { after: "first", for: "2s" }, min: "90%" },
      { id: "back", figure: "recovery", fault: "first", good: "90%", max: "3s" },
    );
  }
  return stringify(system);
}

/** Alerts need files of rules. */
export const ASKED = (Object.keys(QUESTIONS) as Question[]).filter((question) => question !== "alerts");

/** Asks questions about a system, which share their runs, and reads the answers back. */
export function questioned(text: string) {
  const read = (sets: readonly string[]) => withGoals(scenarioOf(text, sets));
  const scenario = read([]);
  const setup = { sets: [], read, window: windowOf(scenario), seeds: seedsOf(scenario.run.seed, 20) };
  const trials = new Trials(setup, { version: "test", store: memoryStore(), executor: inProcess() });
  const simulate = simulator(read);
  const isValid = (set: readonly string[]) => trials.isValid(set);
  return {
    trials,
    ask: (question: Question) => asked(question, { trials, scenario }),
    /** The sentences that runs refute. */
    refuted: async (answer: Answer) => falseAnswers({ answer, own: await simulate([]), simulate, isValid }),
  };
}

/** The sentences of the answer to a question about a system. */
export async function answerAbout(text: string, question: Question): Promise<string[]> {
  const { headline, told } = await questioned(text).ask(question);
  return [headline, ...told];
}
