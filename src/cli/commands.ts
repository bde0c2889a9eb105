/** All commands and their options. `--help` needs only this file, so it imports nothing heavy. The work of each is in `commands/`. */

import type { Argv } from "yargs";
import { QUESTIONS } from "../analysis/ask/questions.ts";
import { MIX_RUNS, RUNS } from "../analysis/capacity/run-limits.ts";
import type { Command } from "./command.ts";
import {
  ASK_RUNS,
  EVERY,
  PASSWORD_VARIABLE,
  SCHEMA_SUBJECTS,
  SEEDS,
  SHORTER,
  USUAL_FILE,
} from "./defaults.ts";

/** An option with one value. */
function oneValue(describe: string) {
  return { type: "string", nargs: 1, describe } as const;
}

/** An option that may be given many times. */
function manyValues(describe: string) {
  return { ...oneValue(describe), array: true } as const;
}

/** `--set path=value`, any number of times. `subject` says what is changed, such as "the scenario". */
function setOption(subject: string) {
  return manyValues(`Override a value of ${subject}: path=value; repeatable`);
}

const QUIET = { type: "boolean", describe: "Show no progress" } as const;
const NO_WHAT_IF = {
  type: "boolean",
  describe: 'Write the report without "What if", which saves 2 MB',
} as const;

/** `--workers` of commands with many runs. */
const WORKERS = oneValue("Number of parallel runs [default: number of cores]");

/** `--workers` and `--queue`. */
const WHERE_OPTIONS = {
  workers: WORKERS,
  queue: oneValue(
    "Send the runs to this queue (redis:// or rediss://), for hongbao worker to execute on any machine",
  ),
};

/** `--scale`, `--from` and `--to`: the options of every command that runs scenarios. */
const WINDOW_OPTIONS = {
  scale: oneValue("1/k: simulate one in k requests"),
  from: oneValue("Start at this time of the scenario's clock"),
  to: oneValue("Stop at this time of the scenario's clock"),
} as const;

/** The options of `hongbao ask FILE alerts RULES`. */
const ALERT_OPTIONS = {
  metrics: oneValue(
    "For alerts: a file that says what your own metrics measure, such as 'calls_total: requests'",
  ),
  series: oneValue("For alerts: the series of your Prometheus, as saved from /api/v1/series"),
  every: oneValue(
    `For alerts: the scrape interval and evaluation interval of Prometheus [default: each of ${EVERY.join(", ")}]`,
  ),
} as const;

/** The options of every command that compares a scenario with measurements. */
const MEASURED_OPTIONS = {
  measured: oneValue(
    "Measurements over time to compare with the simulation: CSV, a Prometheus response or a log",
  ),
  "measured-as": manyValues(
    "The metric in each column, if its name does not say it: 'p99 [s]' for all, 'shake rate [/s]=http_requests' for one",
  ),
  "measured-set": manyValues(
    "How to read the file, with the keys of a traffic file: covers=before, zone=+02:00, at=22:30, rows=/pay, time=start",
  ),
} as const;

const { measured: _, ...HOW_MEASURED } = MEASURED_OPTIONS;

/** Commands that save the files. No line is longer than 79 characters, because yargs would wrap it. */
const HOW_TO_SAVE = `Save the last hour of your Prometheus, and the settings of your cluster:
  range() { curl -sG http://localhost:9090/api/v1/query_range \\
    -d start=$(($(date +%s)-3600)) -d end=$(date +%s) -d step=60 \\
    --data-urlencode "query=$1"; }
  range '{__name__=~"traces_service_graph_.*(total|sum|count)"}' > calls.json
  range 'container_cpu_usage_seconds_total{namespace="default"}' > cpu.json
  kubectl get deploy,sts,ds,cj,jobs,pods,svc,hpa,limits,quota,nodes \\
    -o yaml > k8s.yaml
With KEDA, also save:
  kubectl get scaledobjects -o yaml > keda.yaml
With Istio, save these instead of the service graph of Tempo or OpenTelemetry:
  range '{__name__=~"istio_request.*(total|sum|count)"}' > calls.json
  kubectl get virtualservices,destinationrules -o yaml > istio.yaml`;

/**
 * Declares the options of commands that judge budgets.
 *
 * @param reworded changes each description, for a command of which only one action has these options
 */
function declareVerdicts(parser: Argv, reworded: (describe: string) => string = (text) => text): Argv {
  const text = (describe: string) => oneValue(reworded(describe));
  const flag = (describe: string) => ({ type: "boolean", describe: reworded(describe) }) as const;
  return parser
    .option(
      "fail-on",
      text(
        "The lowest severity at which a missed budget fails the check: error, warn or never [default: error]",
      ),
    )
    .option("on-undecided", text("How to treat an undecided budget: fail, warn or pass [default: fail]"))
    .option("json", flag("Print the verdicts as JSON instead of text"))
    .option("junit", text("Also write JUnit XML to this file"))
    .option("markdown", text("Also write Markdown to this file"))
    .option("html", text("Also write an HTML page to this file"))
    .option(
      "github",
      flag("Print GitHub annotations for the lines of the budgets [default: on in GitHub Actions]"),
    );
}

export const COMMANDS: readonly Command[] = [
  {
    usage: "run <file>",
    describe: "Simulate a scenario, print what happened, and write a report",
    readsInput: true,
    inputs: ["file", "beside", "measured"],
    declare: (parser) =>
      parser
        .positional("file", { type: "string", describe: "Scenario file (YAML)" })
        .option("out", oneValue("Folder for the results [default: reports/<name of the file>]"))
        .option("seed", oneValue("Seed of the random numbers; the same seed gives the same result"))
        .option("set", setOption("the scenario"))
        .options(WINDOW_OPTIONS)
        .option("measure-scale", {
          type: "boolean",
          describe:
            "Measure the error that scaling down causes: simulate at two scales and compare the metrics. Writes no result",
        })
        .option(
          "finer",
          oneValue("With --measure-scale: the finer scale, down to 1/1 [default: 8 times finer]"),
        )
        .option(
          "workers",
          oneValue(
            "Number of threads, each of which simulates one or more regions; it does not change the result [default: 1]",
          ),
        )
        .option("advise", {
          type: "boolean",
          describe:
            "Complete the search for a fix, which by default ends after a limited number of simulated events. Also search if a long run meets all budgets",
        })
        .option(
          "beside",
          oneValue(
            "Also simulate this scenario, which must cover the same period, and chart both runs together",
          ),
        )
        .option("attempts", {
          type: "boolean",
          describe: "Also record attempts by status, cause and duration, at the gateway and in each service",
        })
        .options(MEASURED_OPTIONS)
        .option("json", { type: "boolean", describe: "Print the result as JSON instead of the summary" })
        .option("markdown", oneValue("Also write the summary as Markdown to this file"))
        .option(
          "requests",
          oneValue("For a lab (a small queueing model): write each request to this CSV file"),
        )
        .option("quiet", QUIET)
        .option("no-report", { type: "boolean", describe: "Do not write report.html" })
        .option("no-what-if", NO_WHAT_IF)
        .option("no-why", {
          type: "boolean",
          describe: "Do not search for causes and fixes, which takes further runs",
        })
        .example("$0 run sale.yaml", "write the results to reports/sale/")
        .example("$0 run sale.yaml --set services.shop.servers=8", "change a value of the file")
        .example("$0 run sale.yaml --beside sale-with-timeouts.yaml", "compare two scenarios in one chart")
        .example("$0 run sale.yaml --measured metrics.csv", "compare the simulation with your own metrics")
        .example("$0 run sale.yaml --json --quiet", "print the result for a program")
        .example("$0 run scenarios/night.yaml --from 22:30 --to 22:32", "simulate only two minutes")
        .example("$0 run scenarios/night.yaml --scale 1/35", "simulate 1 in 35 requests")
        .example("$0 run scenarios/night.yaml --workers 2", "simulate two regions on two cores")
        .example(
          "$0 run scenarios/night.yaml --measure-scale --from 22:30 --to 22:31",
          "measure the error of its scale",
        )
        .example("$0 run scenarios/avalanche.yaml --advise", "find how many servers would have been enough")
        .example("$0 run scenarios/lab/mm1.yaml --requests requests.csv", "write each request of a lab"),
    work: () => import("./commands/run.ts"),
  },
  {
    usage: "open [file]",
    describe: "Draw and change a system in the browser, and see at once what happens",
    declare: (parser) =>
      parser
        .positional("file", {
          type: "string",
          describe: "Scenario file (YAML) to edit; without it, your work is stored in the browser",
        })
        .option("no-browser", { type: "boolean", describe: "Only print the page's address" })
        .option(
          "port",
          oneValue("Serve the page on this port of 127.0.0.1; by default the same one whenever it is free"),
        )
        .option("rehearse", {
          type: "boolean",
          describe: "Begin with an exercise: a component fails, and you have to find out which",
        })
        .option("alerts", {
          type: "array",
          describe:
            "With --rehearse: files with your Prometheus alerting rules. The page shows which alerts fire",
        })
        .example("$0 open", "choose an example to start from")
        .example("$0 open sale.yaml", "edit this file"),
    work: () => import("./commands/open.ts"),
  },
  {
    usage: "ask <file> <question> [rules..]",
    describe: "Answer a question about a scenario by simulating it with changes",
    readsInput: true,
    inputs: ["file", "rules", "metrics", "series"],
    declare: (parser) =>
      parser
        .positional("file", { type: "string", describe: "Scenario file (YAML)" })
        .positional("question", {
          type: "string",
          describe: Object.entries(QUESTIONS)
            .map(([word, { asks }]) => `${word}: ${asks}`)
            .join("\n"),
        })
        .positional("rules", { type: "string", describe: "For alerts: Prometheus rule files" })
        .option("set", setOption("the scenario"))
        .options(WINDOW_OPTIONS)
        .option("seed", oneValue("Seed of the first run; the other seeds derive from it"))
        .option("runs", oneValue(`Maximum number of runs [default: ${ASK_RUNS}]`))
        .option(
          "out",
          oneValue(
            "Folder for the result; finished runs in it are reused [default: reports/<name of the file>-ask]",
          ),
        )
        .option(
          "only",
          manyValues(
            "For failures: test only GROUP, GROUP/COMPONENT or GROUP/COMPONENT/MODE, and show the details of each failure; repeatable",
          ),
        )
        .option("no-why", {
          type: "boolean",
          describe:
            "For failures: do not search for changes that repair the weak points, which takes further runs",
        })
        .options(ALERT_OPTIONS)
        .options(WHERE_OPTIONS)
        .option("json", { type: "boolean", describe: "Print the result as JSON instead of text" })
        .option("quiet", QUIET)
        .option("no-report", {
          type: "boolean",
          describe: "Do not write report.html, the run's report with the results of why, cure and plan",
        })
        .example("$0 ask sale.yaml why", "which fault or bottleneck caused the missed budgets?")
        .example("$0 ask sale.yaml failures", "which single failures does the system not survive?")
        .example("$0 ask sale.yaml alerts rules.yml", "would our alerts have fired?"),
    work: () => import("./commands/ask.ts"),
  },
  {
    usage: "fit <file> <dashboard..>",
    describe: "Estimate unknown service times from measurements at low load, and test them at the peak",
    inputs: ["file", "dashboard"],
    declare: (parser) =>
      parser
        .positional("file", {
          type: "string",
          describe: "Scenario file (YAML); fitted times are written into it",
        })
        .positional("dashboard", {
          type: "string",
          describe:
            "Exported measurements over time: request rates, latencies and, if possible, CPU use; one or more files",
        })
        .option("out", oneValue("Folder for the report [default: reports/<name of the file>-fit]"))
        .option("dry-run", { type: "boolean", describe: "Show the changes without writing them" })
        .option("set", setOption("the scenario"))
        .options(HOW_MEASURED)
        .options(WHERE_OPTIONS)
        .option("quiet", QUIET)
        .example(
          "$0 fit shop.yaml dashboard.csv",
          "fit the service times, and test the prediction for the peak",
        ),
    work: () => import("./commands/fit.ts"),
  },
  {
    usage: "import <name> <files..>",
    describe: "Write a scenario of your system from saved metrics and Kubernetes manifests",
    inputs: ["files"],
    declare: (parser) =>
      parser
        .positional("name", {
          type: "string",
          describe: "Name of the system: writes NAME.measured.yaml, and NAME.yaml if there is none",
        })
        .positional("files", {
          type: "string",
          array: true,
          describe: "Saved Prometheus responses, and manifests or folders of them",
        })
        .option("milliseconds", {
          type: "boolean",
          describe:
            "Read durations as milliseconds, although their metrics say seconds (OpenTelemetry Collector before 0.89)",
        })
        .example("$0 import shop calls.json cpu.json k8s.yaml", "")
        .epilogue(HOW_TO_SAVE),
    work: () => import("./commands/import.ts"),
  },
  {
    usage: "check <files..>",
    describe:
      "Check that scenarios meet their budgets (SLOs) and tolerate the failures that they list, for example in CI",
    readsInput: true,
    inputs: ["files"],
    declare: (parser) =>
      declareVerdicts(
        parser
          .positional("files", { type: "string", array: true, describe: "Scenario files (YAML)" })
          .option("set", setOption("each scenario"))
          .options(WINDOW_OPTIONS)
          .option(
            "seeds",
            oneValue(
              "Numbers of runs, each with another seed, after which the budgets are evaluated. The check stops when each is clearly met or missed [default: 5,10,20, and up to 640 for short runs]",
            ),
          )
          .options(WHERE_OPTIONS)
          .option(
            "store",
            oneValue(
              "Keep the runs of the failure gate, and those that confirm a chosen scale, in this folder, so that a repeated check can reuse them",
            ),
          ),
      )
        .option("no-why", {
          type: "boolean",
          describe: "Skip the extra runs that test whether a default setting causes a missed budget",
        })
        .option("quiet", QUIET)
        .example("$0 check scenarios/line-cut.yaml", "one scenario")
        .example(
          "$0 check scenarios/*.yaml --junit check.xml",
          "all examples, with JUnit XML for a CI server",
        )
        .example("$0 check scenarios/night.yaml --set access.servers=500", "are fewer servers enough?")
        .example(
          "$0 check scenarios/night.yaml --seeds 5 --on-undecided warn",
          "a quick check, which an undecided budget does not fail",
        ),
    work: () => import("./commands/check.ts"),
  },
  {
    usage: "compare <files..>",
    describe: "Show what changed between two scenarios or results, and by how much their metrics differ",
    readsInput: true,
    inputs: ["files"],
    declare: (parser) =>
      parser
        .positional("files", {
          type: "string",
          array: true,
          describe: "Two scenarios, two results (files or folders), or one scenario with --a and --b",
        })
        .option("a", manyValues("Override a value of side A: path=value; repeatable"))
        .option("b", manyValues("Override a value of side B: path=value; repeatable"))
        .option("set", setOption("both sides"))
        .option("seeds", oneValue(`Number of seeds; each side is run once with each [default: ${SEEDS}]`))
        .option("seed", oneValue("First seed of both sides; the others derive from it [default: A's]"))
        .options(WINDOW_OPTIONS)
        .option("workers", WORKERS)
        .option(
          "fail-on",
          oneValue(
            "Fail if B changes a metric by too much, or misses a budget that A meets: error, warn or never",
          ),
        )
        .option(
          "on-undecided",
          oneValue("With --fail-on, how to treat an undecided budget: fail, warn or pass [default: fail]"),
        )
        .option("json", { type: "boolean", describe: "Print the comparison as JSON instead of text" })
        .option("markdown", oneValue("Also write Markdown to this file"))
        .option("html", oneValue("Also write an HTML page with both runs in each chart"))
        .option("junit", oneValue("Also write the verdicts as JUnit XML"))
        .option("github", {
          type: "boolean",
          describe: "Annotate the budgets' lines [default: with --fail-on in GitHub Actions]",
        })
        .option("quiet", QUIET)
        .example("$0 compare before.yaml after.yaml", "two scenarios")
        .example("$0 compare scenarios/night.yaml --b access.servers=500", "as it is, and with fewer servers")
        .example(
          "$0 compare scenarios/night.yaml --a sets.count=36 --b sets.count=60 --seeds 10",
          "two variants of one scenario",
        )
        .example(
          "$0 compare before.yaml after.yaml --fail-on error",
          "fail where maxIncrease: 5% is exceeded",
        )
        .example("$0 compare reports/a reports/b --html change.html", "two results, without a new run"),
    work: () => import("./commands/compare.ts"),
  },
  {
    usage: "baseline <action> <file>",
    describe: "Store a scenario's metrics in a file, and later check how they changed",
    readsInput: true,
    inputs: ["file", "baseline"],
    declare: (parser) =>
      declareVerdicts(
        parser
          .positional("action", { type: "string", describe: "write or check" })
          .positional("file", { type: "string", describe: "Scenario file (YAML)" })
          .option("set", setOption("the scenario"))
          .options(WINDOW_OPTIONS)
          .option("out", oneValue("write: file to write; commit it [default: baseline.json]"))
          .option("seeds", oneValue(`write: number of seeds [default: ${SEEDS}]`))
          .option("baseline", oneValue("check: baseline file to compare with [default: baseline.json]"))
          .option("workers", WORKERS),
        (text) => `check: ${text.charAt(0).toLowerCase()}${text.slice(1)}`,
      )
        .option("quiet", QUIET)
        .example(
          "$0 baseline write sale.yaml --out sale.baseline.json",
          "store the metrics; then commit the file",
        )
        .example("$0 baseline check sale.yaml --baseline sale.baseline.json", "in CI"),
    work: () => import("./commands/baseline.ts"),
  },
  {
    usage: "validate <files..>",
    describe: "Check scenario files and report all problems at once",
    readsInput: true,
    inputs: ["files"],
    declare: (parser) =>
      parser
        .positional("files", { type: "string", array: true, describe: "Scenario files (YAML)" })
        .option("set", setOption("the scenario before the check"))
        .example("$0 validate scenarios/*.yaml", "all scenarios of a folder")
        .example("$0 validate scenarios/night.yaml --set sets.count=36", "with one value changed"),
    work: () => import("./commands/validate.ts"),
  },
  {
    usage: "init [file]",
    describe: "Write a scenario file to start from, or a CI workflow that checks it",
    declare: (parser) =>
      parser
        .positional("file", { type: "string", default: USUAL_FILE, describe: "File to write" })
        .option("own", {
          type: "boolean",
          describe: "Write a scenario of a small system to adapt, instead of the gala",
        })
        .option("festival", {
          type: "boolean",
          describe: "Write the Red Packet architecture with your own services to adapt, instead of the gala",
        })
        .option("force", { type: "boolean", describe: "Overwrite the file if it exists" })
        .option(
          "ci",
          oneValue("Write a workflow for this CI server (github), and the scenario file if there is none"),
        )
        .option("weekly", {
          type: "boolean",
          describe:
            "With --ci: also write a workflow that imports your metrics every week, and fails if a verdict changes",
        })
        .option(
          "package",
          oneValue(
            "Git address or tarball from which the workflow installs hongbao [default: the version in your package.json]",
          ),
        )
        .example("$0 init", "writes scenario.yaml")
        .example("$0 init gala.yaml", "under another name")
        .example("$0 init shop.yaml --own", "a small system to adapt")
        .example("$0 init festival.yaml --festival", "carriers, lines, sets, replicas and a queue to adapt")
        .example("$0 init shop.yaml --ci github", "also a workflow that checks every push"),
    work: () => import("./commands/init.ts"),
  },
  {
    usage: "report [result..]",
    describe: "Regenerate a report: of one run, of several seeds, or of two runs to compare",
    inputs: ["result", "compare", "check", "scale-error", "measured"],
    declare: (parser) =>
      parser
        .positional("result", {
          type: "string",
          describe:
            "A result.json or its folder; several if they are runs of one scenario with different seeds: the charts show the first",
        })
        .option("compare", {
          type: "string",
          array: true,
          nargs: 2,
          describe: "Two results, before and after a change, to draw in the same charts",
        })
        .option("check", oneValue("Output of hongbao check --json for the scenario, to add its verdicts"))
        .option(
          "scale-error",
          oneValue("Output of hongbao run --measure-scale --json, to add the error of its scale"),
        )
        .options(MEASURED_OPTIONS)
        .option("out", oneValue("File to write [default: report.html or comparison.html beside the result]"))
        .option("no-what-if", NO_WHAT_IF)
        .option("open", { type: "boolean", describe: "Open the report in the browser" })
        .example("$0 report reports/line-cut", "writes reports/line-cut/report.html")
        .example("$0 report reports/mm1", "a lab's report")
        .example("$0 report last-year.json --out last-year.html", "under another name")
        .example("$0 report seed-*/result.json --out seeds.html", "with the worst of all seeds")
        .example("$0 report a/result.json --check check.json", "with verdicts on its budgets")
        .example("$0 report a/result.json --scale-error scale.json", "with the error of its scale")
        .example("$0 report a/result.json --measured metrics.csv", "compared with your measurements")
        .example("$0 report --compare a/result.json b/result.json --out change.html", "what changed"),
    work: () => import("./commands/report.ts"),
  },
  {
    usage: "results <action> <a> <b>",
    describe: "Show where two results first differ",
    inputs: ["a", "b"],
    declare: (parser) =>
      parser
        .positional("action", { type: "string", describe: "diff" })
        .positional("a", { type: "string", describe: "A result.json, or a folder that holds one" })
        .positional("b", { type: "string", describe: "Another result.json or folder" })
        .option("json", { type: "boolean", describe: "Print the difference as JSON instead of text" })
        .example("$0 results diff a/result.json b/result.json", "exit code 0: equal, 1: different")
        .example("$0 results diff reports/yesterday reports/today", "folders"),
    work: () => import("./commands/results.ts"),
  },
  {
    usage: "schema [of]",
    describe: "Print the JSON Schema of scenario files, or of a document that hongbao writes",
    declare: (parser) =>
      parser
        .positional("of", {
          type: "string",
          default: "scenario",
          describe: Object.entries(SCHEMA_SUBJECTS)
            .map(([word, contents]) => `${word} (${contents})`)
            .join(", "),
        })
        .example("$0 schema > scenario.schema.json", "for an editor")
        .example("$0 schema result", "for a program that reads results"),
    work: () => import("./commands/schema.ts"),
  },
  {
    usage: "keys [place]",
    describe: "Explain the keys of scenario files",
    declare: (parser) =>
      parser
        .positional("place", {
          type: "string",
          describe: "A section, a key, or a word to search for [default: all sections]",
        })
        .example("$0 keys services.calls", "how a service can call another")
        .example("$0 keys retries", "where retries can be set")
        .example("$0 keys kafka", "keys whose description contains this word")
        .example("$0 keys faults", "what each kind of fault does")
        .example("$0 keys lab.stations", "keys of labs"),
    work: () => import("./commands/keys.ts"),
  },
  {
    usage: "trace <file>",
    describe: "Follow single requests hop by hop",
    readsInput: true,
    inputs: ["file"],
    declare: (parser) =>
      parser
        .positional("file", { type: "string", describe: "Scenario file (YAML)" })
        .option(
          "step",
          oneValue(
            "Request type: shake, send, grab, open, share, or one that the scenario defines [default: grab, or the first defined]",
          ),
        )
        .option(
          "at",
          oneValue("Only requests sent at or after this time of the scenario's clock [default: the start]"),
        )
        .option(
          "where",
          manyValues(
            "Only requests of a region, carrier, access (wifi, 4g, 3g, 2g) or set, such as set=3; repeatable",
          ),
        )
        .option(
          "ended",
          oneValue(
            "Only requests that ended this way: full, degraded, refused, failed, or a reason such as won or timeout",
          ),
        )
        .option("count", oneValue("Number of requests to show [default: 1]"))
        .option("perfetto", oneValue("Also write a trace for the Perfetto viewer to this file"))
        .option("seed", oneValue("Seed of all random streams"))
        .option("set", setOption("the scenario"))
        .options(WINDOW_OPTIONS)
        .option("quiet", QUIET)
        .example(
          "$0 trace scenarios/line-cut.yaml --at 22:31:05 --ended failed",
          "the first failed grab after that time",
        )
        .example(
          "$0 trace scenarios/night.yaml --step open --where set=3 --count 5",
          "five “open” requests in one set",
        )
        .example(
          "$0 trace scenarios/night.yaml --step shake --ended won --perfetto won.json",
          "a winner, for a trace viewer",
        ),
    work: () => import("./commands/trace.ts"),
  },
  {
    usage: "selftest",
    describe: "Compare simulations with known exact answers",
    declare: (parser) =>
      parser
        .option("full", { type: "boolean", describe: "Run the cases at full length: minutes, not seconds" })
        .option("quiet", QUIET)
        .example("$0 selftest", `every case, at 1/${SHORTER} of its length`)
        .example("$0 selftest --full", "at full length, to the tolerance of each case"),
    work: () => import("./commands/selftest.ts"),
  },
  {
    usage: "sweep <file>",
    describe: "Run a scenario with varied values, each with several seeds",
    readsInput: true,
    inputs: ["file"],
    declare: (parser) =>
      parser
        .positional("file", { type: "string", describe: "Scenario or lab file (YAML)" })
        .option(
          "vary",
          manyValues(
            "Values to try: path=30..60, path=30..60:10 (in steps) or path=40Gbps,100Gbps; repeatable",
          ),
        )
        .option("list", {
          type: "boolean",
          describe: "Combine the n-th values of all --vary options, instead of all values with each other",
        })
        .option("random", oneValue("Try this many random combinations of values in the ranges"))
        .option(
          "seeds",
          oneValue(`Number of runs (different seeds) for each combination of values [default: ${SEEDS}]`),
        )
        .option("seed", oneValue("First seed; the others derive from it"))
        .option("set", setOption("all runs"))
        .options(WINDOW_OPTIONS)
        .option(
          "out",
          oneValue(
            "Folder for the results; finished runs in it are reused [default: reports/<name of the file>-sweep]",
          ),
        )
        .option("shard", oneValue("Run only part i of n: i/n. hongbao merge joins the parts"))
        .options(WHERE_OPTIONS)
        .option("results", { type: "boolean", describe: "Also keep the result.json of each run" })
        .option("quiet", QUIET)
        .example(
          "$0 sweep scenarios/gala-peak.yaml --vary sets.count=30..60:6",
          "six sizes, with five seeds each",
        )
        .example("$0 sweep lab.yaml --vary stations.desk.servers=8,10,12 --seeds 20", "a lab")
        .example(
          "$0 sweep scenarios/gala-peak.yaml --vary sets.count=30..60 --shard 2/8 --out part-2",
          "the second of eight parts",
        ),
    work: () => import("./commands/sweep.ts"),
  },
  {
    usage: "merge <folders..>",
    describe: "Merge the parts of a sweep",
    inputs: ["folders"],
    declare: (parser) =>
      parser
        .positional("folders", {
          type: "string",
          array: true,
          describe: "Folders written by hongbao sweep --shard",
        })
        .option("out", oneValue("Folder for the whole sweep [default: the first]"))
        .example("$0 merge part-1 part-2 --out whole", "merge a sweep that ran in two parts"),
    work: () => import("./commands/merge.ts"),
  },
  {
    usage: "capacity <file>",
    describe:
      "Show what each component needs, and find what to buy, or the largest load at which all budgets are met",
    readsInput: true,
    inputs: ["file"],
    declare: (parser) =>
      parser
        .positional("file", { type: "string", describe: "Scenario or lab file (YAML) with budgets" })
        .option(
          "vary",
          manyValues(
            "Range to search: path=lowest..highest, such as sets.count=24..96; repeat it to find the cheapest mix [default: traffic.load from the file's own on, until a budget is missed]",
          ),
        )
        .option("set", setOption("all runs"))
        .option(
          "plan",
          oneValue(
            "Traffic to make a capacity plan for: 1.5 (times today's), or 120k/s (in the busiest second) [default: the scenario's plan]",
          ),
        )
        .option("full", {
          type: "boolean",
          describe:
            "Go on after a plan's recommendation, even if runs are long: to the other options, today's limit, the next bottleneck and a change of design",
        })
        .options(WINDOW_OPTIONS)
        .option(
          "runs",
          oneValue(
            `Maximum number of runs, at least 10, not counting those for a capacity plan, and for the check of an answer [default: ${RUNS}, more for a load or if runs are short; for a mix ${MIX_RUNS}]`,
          ),
        )
        .option("seed", oneValue("First seed; the others derive from it"))
        .option(
          "out",
          oneValue(
            "Folder for the results; finished runs in it are reused [default: reports/<name of the file>-capacity]",
          ),
        )
        .options(WHERE_OPTIONS)
        .option("json", { type: "boolean", describe: "Print the result as JSON instead of text" })
        .option("quiet", QUIET)
        .example("$0 capacity scenarios/gala-peak.yaml", "what is the largest peak that it handles?")
        .example("$0 capacity scenarios/gala-peak.yaml --from 22:30 --to 22:31", "simulate only one minute")
        .example(
          "$0 capacity scenarios/campus-loss.yaml --vary sets.count=30..90",
          "how many sets does it need?",
        )
        .example(
          "$0 capacity scenarios/ticket-sale.yaml --vary access.servers=20..80 --vary sets.count=6..24",
          "which mix of sizes is the cheapest?",
        ),
    work: () => import("./commands/capacity.ts"),
  },
  {
    usage: "worker",
    describe: "Execute runs from a queue; start workers on any number of machines",
    declare: (parser) =>
      parser
        .option(
          "queue",
          oneValue(
            `Address of the queue, redis:// or rediss://; the password can also be set in ${PASSWORD_VARIABLE}`,
          ),
        )
        .option("workers", WORKERS)
        .option("idle", oneValue("Exit after this many seconds without a run"))
        .option("quiet", { type: "boolean", describe: "Print nothing" })
        .example("$0 worker --queue redis://queue.example:6379", "runs until it is stopped")
        .example(
          "$0 worker --queue rediss://queue.example:6380 --idle 60",
          "exits when there is no work, for a batch system",
        ),
    work: () => import("./commands/worker.ts"),
  },
];
