import type { z } from "zod";
import type { Engine } from "./engine.ts";

interface PublishedSchema {
  /** The documents that follow the schema. */
  of: string;
  schema(engine: Engine): Promise<object>;
}

/** Schemas of all documents that hongbao reads or writes, by the argument of `hongbao schema`. */
export const PUBLISHED_SCHEMAS = {
  scenario: { of: "scenario files", schema: (engine) => engine.scenarioSchema() },
  result: {
    of: "a run's result.json",
    schema: async () => (await import("../result/json-schema.ts")).resultJsonSchema(),
  },
  "lab-result": document("a lab's result.json", "lab result", async () => {
    const { LAB_RESULT_VERSION, labResultSchema } = await import("../result/lab/lab-result.ts");
    return [LAB_RESULT_VERSION, labResultSchema];
  }),
  check: document("check --json", "check", async () => {
    const { CHECK_VERSION, checkReportSchema } = await import("../analysis/check/check-report.ts");
    return [CHECK_VERSION, checkReportSchema];
  }),
  comparison: document("compare --json", "comparison", async () => {
    const { COMPARISON_VERSION } = await import("../result/compare/comparison.ts");
    const { judgedComparisonSchema } = await import("../analysis/check/compare/compare-sides.ts");
    return [COMPARISON_VERSION, judgedComparisonSchema];
  }),
  baseline: document("baseline write", "baseline", async () => {
    const { BASELINE_VERSION, baselineSchema } = await import("../result/compare/baseline.ts");
    return [BASELINE_VERSION, baselineSchema];
  }),
  sweep: document("a sweep's sweep.json", "sweep", async () => {
    const { SWEEP_VERSION, sweepResultSchema } = await import("../result/sweep/sweep-result.ts");
    return [SWEEP_VERSION, sweepResultSchema];
  }),
  capacity: document("a search's capacity.json", "capacity", async () => {
    const { CAPACITY_VERSION, capacityResultSchema } = await import("../result/capacity/capacity-result.ts");
    return [CAPACITY_VERSION, capacityResultSchema];
  }),
  mix: document("mix.json of a search for the cheapest mix", "mix", async () => {
    const { MIX_VERSION, mixResultSchema } = await import("../result/capacity/mix-result.ts");
    return [MIX_VERSION, mixResultSchema];
  }),
  measured: document("measured.json of --measured", "measured run", async () => {
    const { MEASURED_VERSION, measuredRunSchema } = await import("../result/measured/measured-run.ts");
    return [MEASURED_VERSION, measuredRunSchema];
  }),
  scale: document("run --measure-scale --json", "measured scale", async () => {
    const { MEASURED_SCALE_VERSION, measuredScaleSchema } = await import(
      "../findings/compare/measured-scale.ts"
    );
    return [MEASURED_SCALE_VERSION, measuredScaleSchema];
  }),
  answer: document("the results of ask", "answer", async () => {
    const { ASKED_VERSION, askedSchema } = await import("../result/ask/asked.ts");
    return [ASKED_VERSION, askedSchema];
  }),
} satisfies Record<string, PublishedSchema>;

function document(of: string, name: string, load: () => Promise<[number, z.ZodType]>): PublishedSchema {
  return {
    of,
    schema: async () => {
      const { jsonSchemaOf } = await import("../result/json-schema.ts");
      const [version, schema] = await load();
      return jsonSchemaOf(name, version, schema);
    },
  };
}
