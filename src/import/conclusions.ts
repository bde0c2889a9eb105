import { max, median } from "d3-array";
import { durationText } from "../result/number-text.ts";
import type { Traffic } from "./calls.ts";
import { listed } from "./listed.ts";
import type { ModelService } from "./model.ts";
import { withoutSuffix } from "./processors.ts";
import { STATEFUL_UPDATE } from "./scenario-text.ts";
import type { System, SystemService } from "./system.ts";

type Services = readonly SystemService[];

/** Sentences about values that the measurements do not determine, or contradict. */
export function openQuestions(
  system: System,
  model: readonly ModelService[],
  traffic: Traffic | undefined,
): string[] {
  const { services } = system;
  if (traffic === undefined) return settingsLeftOut(services);
  const unitNotes = doubtfulUnit(services, traffic);
  // With a wrong unit, every service would seem to wait.
  const waitNotes = unitNotes.length > 0 ? [] : unexplainedWaits(model);
  return [
    ...traffic.notes,
    ...unitNotes,
    ...settingsLeftOut(services),
    ...assumedRates(services),
    ...parallelCalls(services),
    ...unsavedLatencies(services),
    ...waitNotes,
    ...unmeasuredCpu(system),
    ...unmatchedPods(system),
    ...cpuAboveLatency(model),
    ...cpuAboveLimit(services),
  ];
}

const namesOf = (services: readonly { readonly name: string }[]): string =>
  listed(services.map(({ name }) => name));

const namesOrAll = (some: Services, all: Services): string =>
  some.length === all.length ? "the services" : namesOf(some);

/** If most services take this long, the unit of the metrics is doubtful [ms]. */
const DOUBTFUL_LATENCY_MS = 2000;

function doubtfulUnit(services: Services, { isOfIstio }: Traffic): string[] {
  const usualMs = median(services, ({ measured }) => measured?.latencyMs) ?? 0;
  if (isOfIstio || usualMs < DOUBTFUL_LATENCY_MS) return [];
  return [
    `most services take ${durationText(usualMs)} or longer for a request. OpenTelemetry Collectors before 0.89 wrote milliseconds as seconds. If it is really ${durationText(usualMs / 1000)}, import again with --milliseconds`,
  ];
}

function assumedRates(services: Services): string[] {
  const assumed = services.filter(({ measured }) => measured?.isAssumed);
  if (assumed.length === 0) return [];
  return [
    `no metrics show the requests of ${namesOf(assumed)}, so the request rate is assumed to equal that of the most frequent outgoing call. The latency is unknown`,
  ];
}

function parallelCalls(services: Services): string[] {
  const parallel = services.filter(({ measured }) => (measured?.ownMs ?? 0) < 0);
  if (parallel.length === 0) return [];
  return [
    `${namesOf(parallel)} spent more time in calls than in the whole request: either the calls were parallel, or the measured period was too short`,
  ];
}

function unsavedLatencies(services: Services): string[] {
  const untimed = services.filter(
    ({ measured }) => measured !== undefined && measured.latencyMs === undefined && !measured.isAssumed,
  );
  if (untimed.length === 0) return [];
  return [
    `the latency of ${namesOrAll(untimed, services)} was not saved, so the model has no waits there: save the metrics that end in _sum and _count, too`,
  ];
}

/** Share of a latency above which an unexplained wait is worth a note, and its least length [ms]. */
const UNEXPLAINED = { share: 0.3, leastMs: 20 };

function unexplainedWaits(model: readonly ModelService[]): string[] {
  return model
    .filter(({ source, from }) => source !== "unmeasured" && from.measured?.isUnseen === false)
    .filter(({ waitMs, latencyMs }) => waitMs > UNEXPLAINED.leastMs && waitMs > UNEXPLAINED.share * latencyMs)
    .map(
      ({ name, waitMs }) =>
        `${name} spends ${Math.round(waitMs)} ms of each request on something that no metric shows, such as a database or calls without traces`,
    );
}

function unmeasuredCpu({ services, withoutPods }: System): string[] {
  const unmeasured = services
    .filter(({ usedCores, measured }) => !usedCores && measured?.isUnseen === false)
    // A service that no pod matches gets a note of its own.
    .filter(({ name }) => !withoutPods.some((service) => service.name === name));
  if (unmeasured.length === 0) return [];
  return [
    `the CPU usage of ${namesOrAll(unmeasured, services)} was not measured, so the model does not show when those servers are saturated: save container_cpu_usage_seconds_total`,
  ];
}

function unmatchedPods(system: System): string[] {
  if (system.withoutPods.length === 0) return [];
  const release = helmReleaseOf(system);
  if (release !== undefined)
    return [
      `the manifests have Helm's placeholder ${PLACEHOLDER} in their names, where the pods have ${release}: save the output of helm template ${release} CHART`,
    ];
  const names = system.withoutPods.map(({ name, nearest }) =>
    nearest === undefined ? name : `${name} (nearest: ${nearest})`,
  );
  return [
    `no pod matches ${listed(names)}, so the model does not show when those servers are saturated. To match a pod, set its label app.kubernetes.io/name in the manifest to the name of the service`,
  ];
}

/** The name that `helm template` gives to a release without a name. */
const PLACEHOLDER = "release-name";

/** The name of the release in the names of pods, if the manifests were rendered without it. */
function helmReleaseOf({ services, withoutPods }: System): string | undefined {
  for (const { name, nearest } of withoutPods) {
    const deployment = services.find((service) => service.name === name)?.workload?.deployments[0];
    if (nearest === undefined || !deployment?.startsWith(PLACEHOLDER)) continue;
    // The Deployment "release-name-api" and the pods "shop-api" give "shop".
    const ending = deployment.slice(PLACEHOLDER.length);
    const pod = withoutSuffix(nearest);
    if (pod.endsWith(ending) && pod !== ending) return pod.slice(0, pod.length - ending.length);
  }
  return undefined;
}

/** If the CPU time of a request is more than this multiple of its latency, the metrics probably miss requests. */
const CPU_PER_LATENCY_MAX = 2;

function cpuAboveLatency(model: readonly ModelService[]): string[] {
  const hasBackgroundWork = ({ idleCores }: ModelService) => idleCores !== undefined;
  const hasTooMuchWork = ({ source, workMs, latencyMs }: ModelService) =>
    source === "processor" && latencyMs > 0 && workMs > CPU_PER_LATENCY_MAX * latencyMs;
  const services = model.filter((service) => hasBackgroundWork(service) || hasTooMuchWork(service));
  if (services.length === 0) return [];
  const note = `${namesOf(services)}: the CPU time per request is longer than the latency. If only some traces are recorded, correct the counts, in Tempo with span_multiplier_key`;
  if (!services.some(hasBackgroundWork)) return [note];
  return [`${note}. Otherwise the rest is background work, which the model keeps constant`];
}

function cpuAboveLimit(services: Services): string[] {
  const aboveLimit = services.filter(
    ({ usedCores = 0, workload }) =>
      workload?.cores !== undefined && usedCores > workload.cores * workload.servers,
  );
  if (aboveLimit.length === 0) return [];
  return [
    `${namesOf(aboveLimit)} used more cores than the CPU limit allows: are these the manifests of the measured system?`,
  ];
}

/** Settings of the cluster that the model does not have. */
const settingsLeftOut = (services: Services): string[] => [
  ...services.flatMap(({ workload }) => workload?.unused ?? []),
  ...unknownLimits(services),
  ...statefulUpdates(services),
];

/** Names each service whose CPU limit is unknown, and why. */
function unknownLimits(services: Services): string[] {
  const unlimited = services
    .filter(({ measured }) => !measured?.isUnseen)
    .filter(({ workload }) => workload === undefined || workload.whyUnlimited !== undefined);
  const [first] = unlimited;
  if (first === undefined) return [];
  const byReason = Map.groupBy(
    unlimited,
    ({ workload }) => workload?.whyUnlimited ?? "no manifest has these servers",
  );
  const names = [...byReason].map(([why, alike]) => `${alike.map(({ name }) => name).join(", ")} (${why})`);
  const note = `no CPU limit is known for ${names.join("; ")}`;
  if (!unlimited.some(({ usedCores }) => usedCores)) return [note];
  const cores = unlimited.map(({ workload }) => workload?.cores);
  if (cores.includes(undefined))
    return [
      `${note}. So there is no verdict above the measured load: set services.${first.name}.cores, or save the nodes' manifests, too (see hongbao import --help)`,
    ];
  return [`${note}. Each server there gets the ${max(cores, Number)} cores of a node`];
}

/** Users need to know how to restart a StatefulSet, because their own `faults` replace those that import writes. */
function statefulUpdates(services: Services): string[] {
  const stateful = services.filter(({ workload }) => workload?.isStatefulSet);
  if (stateful.length === 0) return [];
  return [
    `a StatefulSet stops each pod before it starts the new one, so a fault restartServers of ${namesOf(stateful)} needs ${STATEFUL_UPDATE}`,
  ];
}
