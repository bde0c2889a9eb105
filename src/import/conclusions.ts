import { group, max, median } from "d3-array";
import { durationText } from "../result/number-text.ts";
import type { Traffic } from "./calls.ts";
import { listed } from "./listed.ts";
import type { ModelService } from "./model.ts";
import { withoutSuffix } from "./processors.ts";
import { STATEFUL_UPDATE } from "./scenario-text.ts";
import type { System } from "./system.ts";

/** Share of a latency above which an unexplained wait is worth a note, and its least length [ms]. */
const UNEXPLAINED = { share: 0.3, leastMs: 20 };
/** Processor time of a request, as a multiple of its latency, above which requests are missing. */
const MISSING = 2;

/** From this latency of most services on, the unit of the metrics is doubtful [ms]. */
const ODD_MS = 2000;

/** Sentences about values that the measurements do not determine, or contradict. */
export function openQuestions(
  { services, withoutPods }: System,
  model: readonly ModelService[],
  traffic: Traffic | undefined,
): string[] {
  if (traffic === undefined) return settingsLeftOut(services);
  const named = (matches: (service: System["services"][number]) => boolean) =>
    services.filter(matches).map(({ name }) => name);
  const parallel = named(({ measured }) => (measured?.ownMs ?? 0) < 0);
  const unknown = named(
    ({ name, usedCores, measured }) =>
      !usedCores && measured?.isUnseen === false && !withoutPods.some((service) => service.name === name),
  );
  const sampled = model.filter(
    ({ source, workMs, latencyMs, idleCores }) =>
      idleCores !== undefined || (source === "processor" && latencyMs > 0 && workMs > MISSING * latencyMs),
  );
  const untimed = named(
    ({ measured }) => measured !== undefined && measured.latencyMs === undefined && !measured.isAssumed,
  );
  const assumed = named(({ measured }) => measured?.isAssumed === true);
  const above = named(
    ({ usedCores = 0, workload }) =>
      usedCores > (workload?.cores ?? Number.POSITIVE_INFINITY) * (workload?.servers ?? 1),
  );
  const timed = services.flatMap(({ measured }) => measured?.latencyMs ?? []);
  const usualMs = median(timed) ?? 0;
  const isOdd = !traffic.isOfIstio && usualMs >= ODD_MS;
  const waiting = model.filter(
    ({ waitMs, latencyMs, from, source }) =>
      !isOdd &&
      source !== "unmeasured" &&
      from.measured?.isUnseen === false &&
      waitMs > UNEXPLAINED.leastMs &&
      waitMs > UNEXPLAINED.share * latencyMs,
  );
  const release = releaseOf(services, withoutPods);
  return [
    ...traffic.notes,
    ...(isOdd
      ? [
          `most services take ${durationText(usualMs)} or longer for a request. OpenTelemetry Collectors before 0.89 wrote milliseconds as seconds. If it is really ${durationText(usualMs / 1000)}, import again with --milliseconds`,
        ]
      : []),
    ...settingsLeftOut(services),
    ...(assumed.length === 0
      ? []
      : [
          `no metrics show the requests of ${listed(assumed)}, so the request rate is assumed to equal that of the most frequent outgoing call. The latency is unknown`,
        ]),
    ...(parallel.length === 0
      ? []
      : [
          `${listed(parallel)} spent more time in calls than in the whole request: either the calls were parallel, or the measured period was too short`,
        ]),
    ...(untimed.length === 0
      ? []
      : [
          `the latency of ${untimed.length === services.length ? "the services" : listed(untimed)} was not saved, so the model has no waits there: save the metrics that end in _sum and _count, too`,
        ]),
    ...waiting.map(
      ({ name, waitMs }) =>
        `${name} spends ${Math.round(waitMs)} ms of each request on something that no metric shows, such as a database or calls without traces`,
    ),
    ...(unknown.length === 0
      ? []
      : [
          `the CPU usage of ${unknown.length === services.length ? "the services" : listed(unknown)} was not measured, so the model does not show when those servers are saturated: save container_cpu_usage_seconds_total`,
        ]),
    ...(release !== undefined
      ? [
          `the manifests have Helm's placeholder ${PLACEHOLDER} in their names, where the pods have ${release}: save the output of helm template ${release} CHART`,
        ]
      : withoutPods.length === 0
        ? []
        : [
            `no pod matches ${listed(withoutPods.map(podText))}, so the model does not show when those servers are saturated. To match a pod, set its label app.kubernetes.io/name in the manifest to the name of the service`,
          ]),
    ...(sampled.length === 0
      ? []
      : [
          `${listed(sampled.map(({ name }) => name))}: the CPU time per request is longer than the latency. If only some traces are recorded, correct the counts, in Tempo with span_multiplier_key${sampled.some(({ idleCores }) => idleCores !== undefined) ? ". Otherwise the rest is background work, which the model keeps constant" : ""}`,
        ]),
    ...(above.length === 0
      ? []
      : [
          `${listed(above)} used more cores than the CPU limit allows: are these the manifests of the measured system?`,
        ]),
  ];
}

/** Settings of the cluster that the model does not have. */
const settingsLeftOut = (services: System["services"]): string[] => [
  ...services.flatMap(({ workload }) => workload?.unused ?? []),
  ...withoutLimits(services),
  ...statefulUpdates(services),
];

/** A user's `faults` replace those that import writes. */
function statefulUpdates(services: System["services"]): string[] {
  const names = services.flatMap(({ name, workload }) => (workload?.isStatefulSet ? name : []));
  return names.length === 0
    ? []
    : [
        `a StatefulSet stops each pod before it starts the new one, so a fault restartServers of ${listed(names)} needs ${STATEFUL_UPDATE}`,
      ];
}

/** Names each service whose CPU limit is unknown, and why. */
function withoutLimits(services: System["services"]): string[] {
  const open = services.filter(
    ({ measured, workload }) =>
      measured?.isUnseen !== true && (workload === undefined || workload.whyUnlimited !== undefined),
  );
  const [first] = open;
  if (first === undefined) return [];
  const reasons = group(open, ({ workload }) => workload?.whyUnlimited ?? "no manifest has these servers");
  const names = [...reasons].map(([why, own]) => `${own.map(({ name }) => name).join(", ")} (${why})`);
  const cores = open.map(({ workload }) => workload?.cores);
  const what = `no CPU limit is known for ${names.join("; ")}`;
  if (!open.some(({ usedCores }) => usedCores)) return [what];
  return cores.includes(undefined)
    ? [
        `${what}. So there is no verdict above the measured load: set services.${first.name}.cores, or save the nodes' manifests, too (see hongbao import --help)`,
      ]
    : [`${what}. Each server there gets the ${max(cores, Number)} cores of a node`];
}

/** The name that `helm template` gives to a release without a name. */
const PLACEHOLDER = "release-name";

/** The name of the release in the names of pods, if the manifests were rendered without it. */
function releaseOf(services: System["services"], withoutPods: System["withoutPods"]): string | undefined {
  const found = withoutPods.flatMap(({ name, nearest }) => {
    const [deployment = ""] = services.find((service) => service.name === name)?.workload?.deployments ?? [];
    const pod = withoutSuffix(nearest ?? "");
    const rest = deployment.slice(PLACEHOLDER.length);
    return deployment.startsWith(PLACEHOLDER) && pod.endsWith(rest)
      ? [pod.slice(0, pod.length - rest.length)]
      : [];
  });
  return found.find((release) => release !== "");
}

const podText = ({ name, nearest }: System["withoutPods"][number]): string =>
  nearest === undefined ? name : `${name} (nearest: ${nearest})`;
