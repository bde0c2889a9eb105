import { fileURLToPath } from "node:url";
import { inPackage } from "../result/in-package.ts";

const manualLine = (): string => `Manual: ${fileURLToPath(inPackage("docs/README.md"))}`;

/** The last lines of a command's help. They are not given to yargs, which would wrap a long path. */
export const helpFooter = (): string =>
  `Exit codes: 0 ok, 1 budget missed, 2 wrong input, 3 undecided, 4 bug, 130 Ctrl-C\n${manualLine()}`;

/** The text of `hongbao --help`: all commands on one screen of 24 lines. `hongbao COMMAND --help` shows options. */
export const overview =
  (): string => `Usage: hongbao COMMAND ...   Everyday commands (FILE: a scenario; - for stdin):
  init [FILE]              write a scenario to start from, or a CI workflow
  open [FILE]              draw and change a system in the browser
  run FILE                 simulate; write the result, tables and a report
  check FILE...            check budgets, with as many seeds as needed
  capacity FILE            find the largest load at which all budgets are met
  ask FILE failures        break each component in turn; ask has more questions
  validate FILE...         check scenario files, and report all problems
  keys [PLACE]             explain the keys of scenario files
Other commands (all have options and examples under --help; see also --version):
  import NAME FILES        write a scenario from saved metrics and manifests
  fit FILE DASHBOARD       estimate unknown times from measurements
  trace FILE               follow single requests hop by hop
  report RESULT...         regenerate the report of a result, or compare two
  compare A B              show changes between two scenarios or results
  baseline write|check F   store metrics in a file, and later check changes
  results diff A B         show where two results first differ
  sweep FILE               run with varied values, each with several seeds
  merge FOLDER...          merge the parts of a sweep
  worker                   execute runs from a queue, on any machine
  schema [OF]              print the JSON Schema of scenarios or results
  selftest                 compare simulations with known exact answers
${manualLine()}`;
