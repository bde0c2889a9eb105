import { sum } from "d3-array";
import { factorText, percentText, rateText } from "../result/number-text.ts";
import { InputError } from "../scenario/input-error.ts";
import { callsIn, type Traffic } from "./calls.ts";
import { openQuestions } from "./conclusions.ts";
import { keepEarlier } from "./earlier.ts";
import { listed } from "./listed.ts";
import { hasUnprovenCores, type ModelService, modelOf, THREADS } from "./model.ts";
import { processorUse } from "./processors.ts";
import { type QueueAutoscaler, queueAutoscalersIn } from "./queue-autoscalers.ts";
import { withoutQueues } from "./queueing.ts";
import type { FilesRead } from "./read-files.ts";
import { type FullPart, fullFirst } from "./saturation.ts";
import { periodText } from "./saved-counters.ts";
import { scenarioText } from "./scenario-text.ts";
import { type System, systemOf } from "./system.ts";
import { callableNames } from "./workloads.ts";

/** Words by which import knows a file that it may overwrite. */
export const OWN_MARK = "hongbao import wrote this file";

/** The findings of an import, and the scenario that it writes. */
export interface Imported {
  /** The text of NAME.measured.yaml. */
  readonly text: string;
  /** The most important findings, in sentences. */
  readonly summary: readonly string[];
  /** Values that the measurements do not determine, in sentences. */
  readonly notes: readonly string[];
  /** The request that is most frequent, with its mean latency [ms]; undefined without metrics. */
  readonly main: Pick<ModelService, "request" | "latencyMs"> | undefined;
  /** They are not in `text`, because only the user's file has queues. */
  readonly queueAutoscalers: readonly QueueAutoscaler[];
}

/**
 * Turns metrics and manifests into a scenario.
 *
 * @param isInMs whether the durations that are called seconds are milliseconds
 * @param earlier the text that the last import wrote, whose values stay where little has changed
 */
export async function importSystem(
  { counters, manifests, doubts = [] }: FilesRead,
  {
    name,
    command,
    earlier,
    isInMs = false,
  }: {
    readonly name: string;
    readonly command: string;
    readonly earlier?: string | undefined;
    readonly isInMs?: boolean;
  },
): Promise<Imported> {
  const traffic = callsIn(counters, callableNames(manifests), isInMs);
  const use = processorUse(counters, traffic?.period);
  const system = systemOf(traffic, use?.pods ?? [], manifests);
  if (traffic === undefined && (counters.length > 0 || system.services.length === 0))
    throw new InputError(
      "No file has calls between services. hongbao import --help shows how to save them: the metrics traces_service_graph_* or istio_request*",
    );
  if (system.services.length === 0)
    throw new InputError(
      "No service had requests in the measured period: save a period with traffic. hongbao import --help shows how",
    );
  const measured = await withoutQueues(modelOf(system));
  const model = earlier === undefined ? measured : keepEarlier(measured, earlier);
  const notes = [...doubts, ...openQuestions(system, model, traffic)];
  const namespaces = [...new Set(use?.pods.flatMap(({ namespace }) => namespace ?? []))].sort();
  const head = [
    `${OWN_MARK}, and will overwrite it. Put your changes into ${name}.yaml.`,
    `Again: ${command}`,
    ...(traffic === undefined ? [] : [`${PERIOD}${periodText(traffic.period)}.`]),
    // The weekly workflow saves the same namespaces.
    ...(namespaces.length === 0 ? [] : [`CPU usage: {namespace=~"${namespaces.join("|")}"}`]),
    ...notes.map((note) => `Note: ${note.replace(/[^?]$/, "$&.")}`),
    ...(system.unmeasured.length === 0 ? [] : [`Not measured: ${system.unmeasured.join(", ")}.`]),
    ...notUsedText([...system.unused, ...system.minor]),
    "",
  ];
  const text = scenarioText(model, { name, head, cluster: system.cluster, doubts });
  const entries = model.filter(({ entering }) => entering > 0);
  return {
    text: earlier !== undefined && withoutPeriod(earlier) === withoutPeriod(text) ? earlier : text,
    summary: [
      countsText(system, model, traffic),
      assumptionsText(system, model),
      ...notUsedText(system.unused),
    ],
    notes,
    main: entries.sort((a, b) => b.entering - a.entering)[0],
    queueAutoscalers: queueAutoscalersIn(manifests, model),
  };
}

const notUsedText = (parts: readonly string[]): string[] =>
  parts.length === 0 ? [] : [`Not used: ${parts.join("; ")}.`];

const PERIOD = "Measured: ";

/** A text without the line that changes with every import. */
const withoutPeriod = (text: string): string => text.replace(new RegExp(`^# ${PERIOD}.*\\n`, "m"), "");

function countsText(system: System, model: readonly ModelService[], traffic: Traffic | undefined): string {
  const services = counted(model.length, "service");
  if (traffic === undefined)
    return `${services}. No calls were measured, so the call graph, the request rates and the latencies are unknown.`;
  const kinds = counted(
    sum(model, ({ calls }) => calls.length),
    "dependency",
    "dependencies",
  );
  const messages = sum(model, ({ entering, from: { measured } }) =>
    measured?.entering ? (entering * measured.messages) / measured.entering : 0,
  );
  const requests = sum(model, ({ entering }) => entering) - messages;
  const rates = [
    [requests, "requests/s"] as const,
    ...(messages > 0 ? [[messages, "messages/s"] as const] : []),
  ];
  const rate = rates.map(([value, unit]) => rateText(value, 2).replace("/s", ` ${unit}`)).join(" and ");
  const when = traffic.peak > 1 ? " in the busiest 5 minutes" : "";
  const [first] = fullFirst(system);
  return `${services}, ${kinds}, ${rate}${when}. ${first === undefined ? unknownText(system) : fullText(first)}`;
}

const counted = (count: number, singular: string, many = `${singular}s`): string =>
  `${count} ${count === 1 ? singular : many}`;

/** Why it is unknown which service is full first. */
function unknownText({ services, withoutPods }: System): string {
  if (!services.some(({ measured }) => measured !== undefined))
    return "No service had requests in the measured period: save a period with traffic.";
  if (!services.some(({ usedCores }) => usedCores))
    return `${withoutPods.length > 0 ? "No pod matches a service" : "CPU usage was not measured"}, so it is unknown which service saturates first.`;
  return services.some(({ workload }) => workload?.cores !== undefined)
    ? "No service has both a CPU limit and measured CPU usage, so it is unknown which service saturates first."
    : "No CPU limits are known, so no service saturates in the model.";
}

function fullText({ name, load, limit }: FullPart): string {
  if (limit !== undefined) {
    const what =
      limit.namespace === undefined ? "The nodes are full" : `The quota of ${limit.namespace} is used up`;
    return load > 1
      ? `${what} first, at ${factorText(load, 2)} times the measured load.`
      : `${what} at the measured load, so no budget can pass. If that is wrong, set ${limit.key}.`;
  }
  return load > 1
    ? `${name} saturates first, at ${factorText(load, 2)} times the measured load.`
    : `${name} is saturated: it uses ${percentText(1 / load, 2)} of its CPU limit.`;
}

function assumptionsText({ unmeasured }: System, model: readonly ModelService[]): string {
  const threads = Math.max(THREADS, ...model.map((service) => service.threads ?? 0));
  const limits = model.flatMap(({ from }) => from.limits ?? []);
  const isLimited = limits.some(({ timeoutMs }) => timeoutMs !== undefined);
  const threadsWord =
    threads === THREADS ? `${THREADS} threads per server` : `${THREADS} to ${threads} threads per server`;
  const left = unmeasured.length === 0 ? "" : ` Not measured: ${unmeasured.join(", ")}.`;
  const sidecars = [...new Set(model.flatMap(({ from }) => from.workload?.sidecars ?? []))];
  const without = sidecars.length === 0 ? "" : ` CPU of other containers left out: ${sidecars.join(", ")}.`;
  const unproven = model.filter(hasUnprovenCores).map(({ name }) => name);
  const cores = unproven.length === 0 ? "" : `, a pod of ${listed(unproven)} can use several cores`;
  return `Assumed: ${threadsWord}, ${isLimited ? "no other timeouts than Istio's" : "no timeouts"}${cores}.${without}${left}`;
}
