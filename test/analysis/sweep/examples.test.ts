import { expect, test } from "vitest";
import { parseDocument } from "yaml";
import { blocksOf } from "../../manual/pages.ts";

const manifests = [
  ...blocksOf("docs/how-to/changes.md").filter(({ mark }) => mark === "not a scenario"),
  ...blocksOf("src/analysis/execute/README.md").filter(({ language }) => language === "yaml"),
].map(({ text }) => parseDocument(text));

test("the manifests for sweeps on many machines are valid YAML", () => {
  expect(manifests.map(({ errors }) => errors)).toEqual([[], []]);
});

test("the Kubernetes job gives every part a number of its own, from 1 to all", () => {
  const job = manifests[1]?.toJS();
  expect(job).toMatchObject({ apiVersion: "batch/v1", kind: "Job", spec: { completionMode: "Indexed" } });
  const { completions, template } = job.spec;
  expect(template.spec.containers[0].args.join()).toContain(`$((JOB_COMPLETION_INDEX + 1))/${completions} `);
});

test("the matrix of the CI example has as many parts as its command says", () => {
  const { part } = manifests[0]?.toJS().jobs ?? {};
  expect(JSON.stringify(part.steps)).toContain(`/${part.strategy.matrix.part.length} `);
});
