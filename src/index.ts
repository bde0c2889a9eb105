/** What a program can use: read a scenario, run it, write, read and draw its result. */

// Present a result as text or as an HTML report.
export { type SummaryOptions, summary } from "./findings/summary.ts";
export { renderReport } from "./report/report.ts";
// Store, load and export a result.
export { csvText, type Table } from "./result/csv/table.ts";
export { tables } from "./result/csv/tables.ts";
export { decodeResult, ResultFormatError } from "./result/decode.ts";
export { encodeResult } from "./result/encode.ts";
export { resultJsonSchema } from "./result/json-schema.ts";
export type { LabRequest } from "./result/lab/lab-requests.ts";
export type { LabResult } from "./result/lab/lab-result.ts";
export { labSummary } from "./result/lab/lab-summary.ts";
export { type Result, STEPS, type Step } from "./result/result.ts";
export { coreStepsOf, stepsOf } from "./result/steps.ts";
// Run a scenario or a lab.
export { type LabRunOptions, runLab } from "./run/lab/lab-run.ts";
export { run } from "./run/run.ts";
export type { Progress, RunOptions } from "./run/run-options.ts";
export { ScenarioFault } from "./run/scenario-fault.ts";
// Read and check a scenario.
export type { LabScenario } from "./scenario/lab/lab-scenario.ts";
export { type Loaded, type LoadOptions, loadAny, loadScenario, type ScenarioInput } from "./scenario/load.ts";
export { formatProblem, type Problem } from "./scenario/problem.ts";
export { scenarioJsonSchema } from "./scenario/reference/json-schema.ts";
export type { Scenario } from "./scenario/scenario.ts";
export { scenarioTemplate } from "./scenario/write/template.ts";
