import { CHECK_VERSION, checkReportSchema } from "../../analysis/check/check-report.ts";
import { judgedComparisonSchema } from "../../analysis/check/compare/compare-sides.ts";
import { MEASURED_SCALE_VERSION, measuredScaleSchema } from "../../findings/compare/measured-scale.ts";
import { ASKED_VERSION, askedSchema } from "../../result/ask/asked.ts";
import { CAPACITY_VERSION, capacityResultSchema } from "../../result/capacity/capacity-result.ts";
import { MIX_VERSION, mixResultSchema } from "../../result/capacity/mix-result.ts";
import { BASELINE_VERSION, baselineSchema } from "../../result/compare/baseline.ts";
import { COMPARISON_VERSION } from "../../result/compare/comparison.ts";
import { jsonSchemaOf, resultJsonSchema } from "../../result/json-schema.ts";
import { LAB_RESULT_VERSION, labResultSchema } from "../../result/lab/lab-result.ts";
import { MEASURED_VERSION, measuredRunSchema } from "../../result/measured/measured-run.ts";
import { SWEEP_VERSION, sweepResultSchema } from "../../result/sweep/sweep-result.ts";
import { scenarioJsonSchema } from "../../scenario/reference/json-schema.ts";
import { type Arguments, type Context, knownWord, positional } from "../command.ts";
import type { SCHEMA_SUBJECTS } from "../defaults.ts";
import { EXIT, type ExitCode } from "../exit-code.ts";

type SchemaName = keyof typeof SCHEMA_SUBJECTS;

const SCHEMAS: Readonly<Record<SchemaName, () => object>> = {
  scenario: scenarioJsonSchema,
  result: resultJsonSchema,
  "lab-result": () => jsonSchemaOf("lab result", LAB_RESULT_VERSION, labResultSchema),
  check: () => jsonSchemaOf("check", CHECK_VERSION, checkReportSchema),
  comparison: () => jsonSchemaOf("comparison", COMPARISON_VERSION, judgedComparisonSchema),
  baseline: () => jsonSchemaOf("baseline", BASELINE_VERSION, baselineSchema),
  sweep: () => jsonSchemaOf("sweep", SWEEP_VERSION, sweepResultSchema),
  capacity: () => jsonSchemaOf("capacity", CAPACITY_VERSION, capacityResultSchema),
  mix: () => jsonSchemaOf("mix", MIX_VERSION, mixResultSchema),
  measured: () => jsonSchemaOf("measured run", MEASURED_VERSION, measuredRunSchema),
  scale: () => jsonSchemaOf("measured scale", MEASURED_SCALE_VERSION, measuredScaleSchema),
  answer: () => jsonSchemaOf("answer", ASKED_VERSION, askedSchema),
};

export async function execute(args: Arguments, { terminal }: Context): Promise<ExitCode> {
  const name = knownWord("schema", positional(args, "of"), Object.keys(SCHEMAS) as SchemaName[]);
  await terminal.stdout.write(`${JSON.stringify(SCHEMAS[name](), null, 2)}\n`, "data");
  return EXIT.ok;
}
