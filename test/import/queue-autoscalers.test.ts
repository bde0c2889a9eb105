import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { main } from "../../src/cli/main.ts";
import { manifestsIn } from "../../src/import/manifests.ts";
import { queueAdvice } from "../../src/import/queue-advice.ts";
import { queueAutoscalersIn } from "../../src/import/queue-autoscalers.ts";
import { loadScenario } from "../../src/scenario/load.ts";
import { queuesByName } from "../../src/scenario/parts/queues.ts";
import type { Scenario } from "../../src/scenario/scenario.ts";
import { fakeTerminal } from "../cli/fake-terminal.ts";
import { deployment } from "./made-up-manifests.ts";
import { answer, graphSeries } from "./made-up-metrics.ts";

const KAFKA = '{type: kafka, metadata: {topic: orders, lagThreshold: "50"}}';
const SIZES = "minReplicaCount: 2, maxReplicaCount: 21,";
const RULE = { min: 2, max: 21, backlog: 50 };

const scaledObject = ({ target = "worker", triggers = KAFKA, spec = SIZES, about = "" } = {}): string =>
  `{kind: ScaledObject, metadata: {name: ${target}-lag, ${about}}, spec: {scaleTargetRef: {name: ${target}}, ${spec} triggers: [${triggers}]}}\n---\n`;

/** No Service leads to these pods. */
const WORKER = `{kind: Deployment, metadata: {name: worker},
  spec: {template: {spec: {containers: [{name: worker, readinessProbe: {initialDelaySeconds: 15}}]}}}}\n---\n`;

const read = (text: string) => queueAutoscalersIn(manifestsIn(text, "k8s.yaml"), []);

/** A folder with metrics and manifests, in which a test imports and loads versions of the user's file. */
function project(manifests: string) {
  const folder = mkdtempSync(join(tmpdir(), "hongbao-keda-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = join(folder, "shop.yaml");
  const textOf = (own: string) => `version: 1\nextends: shop.measured.yaml\n${own}\n`;
  const inputs = [join(folder, "k8s.yaml"), join(folder, "calls.json")] as const;
  const calls = graphSeries([
    { from: "user", to: "api", count: 60, waitMs: 0, tookMs: 5, type: "virtual_node" },
  ]);
  writeFileSync(inputs[0], deployment("api") + WORKER + manifests);
  writeFileSync(inputs[1], answer(calls));
  return {
    async importWith(own: string) {
      writeFileSync(file, textOf(own));
      const terminal = fakeTerminal();
      expect(await main(["import", file, ...inputs], terminal)).toBe(0);
      expect(readFileSync(file, "utf8")).toBe(textOf(own));
      const { stdout, stderr } = terminal.printed;
      const measured = readFileSync(join(folder, "shop.measured.yaml"), "utf8");
      const yaml = stdout.split("\n").filter((line) => line.startsWith("  "));
      return { yaml: yaml.join("\n"), stdout, measured, all: stdout + stderr + measured };
    },
    load(own: string): Scenario {
      const loaded = loadScenario({ name: file, text: textOf(own) });
      if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
      return loaded.scenario;
    },
  };
}

test.for([
  ["kafka", "topic: jobs, bootstrapServers: b, consumerGroup: g, allowIdleConsumers: 'false'", 10],
  ["apache-kafka", "topic: jobs, lagThreshold: '7', activationLagThreshold: '0'", 7],
  ["rabbitmq", "queueName: jobs, mode: QueueLength, value: '100.4', hostFromEnv: H", 100],
  ["rabbitmq", "queueName: jobs, queueLength: '7'", 7],
  ["rabbitmq", "queueName: jobs", 20],
  ["aws-sqs-queue", "queueURL: 'https://sqs.example/123/jobs', awsRegion: r, scaleOnInFlight: 'true'", 5],
  ["redis", "listName: jobs, address: a", 5],
  ["redis-streams", "stream: jobs, consumerGroup: g, lagCount: '7'", 7],
  ["nats-jetstream", "stream: jobs, consumer: c, account: a", 10],
  ["azure-servicebus", "topicName: jobs, subscriptionName: s", 5],
  ["pulsar", "topic: 'persistent://public/default/jobs', subscription: s", 10],
  ["gcp-pubsub", "subscriptionName: projects/p/subscriptions/jobs, mode: SubscriptionSize", 10],
] as const)(
  "A trigger gives its topic and backlog, with KEDA's defaults: %s {%s}",
  ([type, metadata, backlog]) => {
    expect(
      read(scaledObject({ spec: "", triggers: `{type: ${type}, metadata: {${metadata}}}` })),
    ).toMatchObject([{ topic: "jobs", rule: { min: 0, max: 100, backlog }, leftOut: [] }]);
  },
);

test.for([
  [{ about: "annotations: {autoscaling.keda.sh/paused-replicas: '3'}" }, "paused"],
  [{ spec: "advanced: {scalingModifiers: {formula: a + b}}," }, "scalingModifiers"],
  [{ triggers: "{type: kafka, metricType: Value}" }, "metricType"],
  [{ triggers: "{type: kafka, metadata: {lagThreshold: many}}" }, "lagThreshold"],
  [{ triggers: "{type: rabbitmq, metadata: {mode: MessageRate, value: '5'}}" }, "mode"],
  [{ triggers: "{type: redis-streams, metadata: {consumerGroup: g}}" }, "pendingEntriesCount"],
] as const)(
  "A ScaledObject that follows no backlog per pod gives a reason, and no keys: %j",
  async ([object, reason]) => {
    const { yaml, stdout } = await project(scaledObject(object)).importWith("");
    expect(yaml).toBe("");
    expect(stdout).toContain(reason);
  },
);

test("A ScaledObject gives no keys if the autoscaler that KEDA made does not work", () => {
  const made = `{kind: HorizontalPodAutoscaler, metadata: {name: made, ownerReferences: [{kind: ScaledObject, name: worker-lag}]},
    status: {conditions: [{type: ScalingActive, status: "False", reason: FailedGetExternalMetric}]}}`;
  expect(read(scaledObject() + made)).toMatchObject([{ rule: { obstacle: "status" } }]);
});

test("Settings without a key are named, and addresses are not printed", async () => {
  const { stdout, all } = await project(
    scaledObject({
      spec: "pollingInterval: 5, cooldownPeriod: 60, advanced: {horizontalPodAutoscalerConfig: {behavior: {}}},",
      triggers: `{type: kafka, metadata: {bootstrapServers: hidden, allowIdleConsumers: "true", activationLagThreshold: "9"}},
        {type: rabbitmq, metadata: {host: "amqp://u:hidden@hidden/", queueName: a, zebra: hidden}},
        {type: aws-sqs-queue, metadata: {queueURL: "https://hidden/hidden/b"}},
        {type: aws-sqs-queue, metadata: {queueURL: "https://hidden"}},
        {type: aws-sqs-queue, metadata: {queueURL: "arn:aws:sqs:r:hidden:c"}}`,
    }),
  ).importWith("");
  const named = [
    "pollingInterval",
    "cooldownPeriod",
    "behavior",
    "allowIdleConsumers",
    "activationLag",
    "zebra",
  ];
  for (const field of named) expect(stdout).toContain(field);
  expect(all).not.toContain("hidden");
});

test("The printed lines define shared queues, which the next import recognises", async () => {
  const { importWith, load } = project(scaledObject() + scaledObject({ target: "api" }));
  const first = await importWith("sets: {count: 4}");
  const own = `sets: {count: 4}\nqueues:\n${first.yaml}`;
  const queues = queuesByName(load(own).queues);
  expect(queues.get("orders")).toMatchObject({ isShared: true, scaling: RULE, start: { takes: 15_000 } });
  expect(queues.get("api-queue")).toMatchObject({ isShared: true, scaling: RULE });
  expect(await importWith(own)).toMatchObject({ yaml: "", measured: first.measured });
});

test.for([
  ["consumers: {all: 8}", { scaling: RULE, consumers: 8, start: { takes: 15_000 } }],
  ["consumers: 3", { scaling: { min: 1, max: 5, backlog: 50 }, consumers: 3 }],
  ["start: {takes: 1min}", { start: { takes: 60_000 } }],
] as const)("The printed keys fit a queue of four sets with %s", async ([keys, expected]) => {
  const { importWith, load } = project(scaledObject());
  const own = `sets: {count: 4}\nqueues:\n  orders:\n    ${keys}\n`;
  const { yaml } = await importWith(own);
  expect(queuesByName(load(own + yaml).queues).get("orders")).toMatchObject(expected);
});

test.for([
  ["mails: {calls: api}", { kind: "add", queue: "mails" }],
  ["orders: {}, mails: {calls: api}", { kind: "define", queue: "api-queue" }],
  ["orders: {calls: api}, mails: {calls: api}", { kind: "add", queue: "orders" }],
  ["api: {}", { kind: "define", queue: "orders" }],
  ["orders: {consumers: none}", { kind: "add", keys: { consumers: 2 } }],
  ["orders: {scaling: {max: 84, backlog: 12}}", { kind: "differs", keys: { scaling: RULE } }],
] as const)(
  "An autoscaler is tied only to a queue that is clearly its own: %s",
  async ([queues, expected]) => {
    const manifests = scaledObject({ target: "api" });
    const { importWith, load } = project(manifests);
    const own = `sets: {count: 1}\nqueues: {${queues}}`;
    const { stdout } = await importWith(own);
    const autoscalers = read(manifests).map((autoscaler) => ({ ...autoscaler, service: "api" }));
    const [advice] = queueAdvice(autoscalers, load(own));
    expect(advice).toMatchObject(expected);
    if (expected.kind === "add" && "queue" in expected) expect(stdout).toContain(`queues.${expected.queue}`);
  },
);
