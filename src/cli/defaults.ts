/** Values that both a help text and the work of its command need. */

/** Number of seeds of a baseline, a comparison and each point of a sweep. */
export const SEEDS = 5;
/** Maximum number of runs of a question. */
export const ASK_RUNS = 1000;

export const USUAL_FILE = "scenario.yaml";

/** Without --full, the cases of `selftest` run this many times shorter than their files say. */
export const SHORTER = 20;

/** Prometheus' own example file scrapes this often, its operator for Kubernetes half as often, and Prometheus by default once a minute. */
export const EVERY = ["15s", "30s", "1min"];

/** Unlike a password in an option, one in the environment appears in no process list and no shell history. */
export const PASSWORD_VARIABLE = "HONGBAO_QUEUE_PASSWORD";

/** The documents that follow each schema, by the argument of `hongbao schema`. */
export const SCHEMA_SUBJECTS = {
  scenario: "scenario files",
  result: "a run's result.json",
  "lab-result": "a lab's result.json",
  check: "check --json",
  comparison: "compare --json",
  baseline: "baseline write",
  sweep: "a sweep's sweep.json",
  capacity: "a search's capacity.json",
  mix: "mix.json of a search for the cheapest mix",
  measured: "measured.json of --measured",
  scale: "run --measure-scale --json",
  answer: "the results of ask",
};
