import { rollup, sum } from "d3-array";
import { nearest } from "../result/text/nearest.ts";
import { InputError } from "../scenario/input-error.ts";
import {
  type Counter,
  increase,
  mergeCounters,
  type Period,
  periodOf,
  periodText,
  secondsOf,
} from "./saved-counters.ts";

/** Processor use of a pod. */
export interface PodUse {
  readonly pod: string;
  readonly namespace: string | undefined;
  readonly cluster: string | undefined;
  /** Cores in use, in the mean. */
  readonly cores: number;
  /** The part of the measured time in which it ran, from 0 to 1. */
  readonly share: number;
  /** Cores that each of its containers uses; empty if only their sum was measured. */
  readonly containers: ReadonlyMap<string, number>;
}

const CPU = "container_cpu_usage_seconds_total";

/** Reads the processor use of each pod, in the period of the calls where the two overlap; undefined if there is none. */
export function processorUse(
  counters: readonly Counter[],
  calls: Period | undefined,
): { pods: readonly PodUse[]; period: Period } | undefined {
  const own = onceEach(counters.filter(({ name }) => name === CPU));
  if (own.length === 0) return undefined;
  const whole = periodOf(own);
  const shared = {
    fromMs: Math.max(whole.fromMs, calls?.fromMs ?? 0),
    toMs: Math.min(whole.toMs, calls?.toMs ?? whole.toMs),
  };
  const isShared = own.some(
    ({ readings }) => readings.filter(([at]) => at >= shared.fromMs && at <= shared.toMs).length > 1,
  );
  if (calls !== undefined && !isShared && secondsOf(shared) < LEAST_SHARED * secondsOf(calls))
    throw new InputError(
      `CPU usage was measured from ${periodText(whole)}, and the calls from ${periodText(calls)}: save both for the same period`,
    );
  const period = isShared ? shared : whole;
  const pods = Map.groupBy(own, podOf);
  pods.delete("");
  if (pods.size === 0)
    throw new InputError(
      `${CPU} has no label "pod": save it without sum(). hongbao import --help shows the command`,
    );
  return { period, pods: [...pods.values()].map((pod) => useOf(pod, period)) };
}

/** Labels that say whose processor time a counter holds. All others say how it was scraped. */
const OF_CONTAINER = /^(?:cluster|namespace|(?:pod|container)(?:_name)?|cpu|id|name)$/;

/** Counts each container once, however often its kubelet was scraped. */
function onceEach(counters: readonly Counter[]): Counter[] {
  const labels = new Set(counters.flatMap((counter) => Object.keys(counter.labels)));
  // The kubelet has the same counter under /metrics/resource, without the id that cAdvisor adds.
  const hasId = (counter: Counter) => counter.labels.id !== undefined;
  const withId = new Set(counters.filter(hasId).map(placeOf));
  return mergeCounters(
    counters.filter((counter) => hasId(counter) || !withId.has(placeOf(counter))),
    [...labels].filter((label) => !OF_CONTAINER.test(label)),
  );
}

const containerOf = ({ labels }: Counter): string => labels.container ?? labels.container_name ?? "";
const placeOf = (counter: Counter): string => `${podOf(counter)}/${containerOf(counter)}`;

/** Share of the calls' period that the processor use has to cover, if too few of its readings are in there. */
const LEAST_SHARED = 0.5;

const podOf = ({ labels }: Counter): string => {
  const pod = labels.pod ?? labels.pod_name ?? "";
  return pod === "" ? "" : `${labels.cluster ?? ""}/${labels.namespace ?? ""}/${pod}`;
};

/** Adds up a pod's containers. A counter without a container is the pod's total, and counts only if it stands alone. */
function useOf(counters: readonly Counter[], period: Period): PodUse {
  const containers = counters.filter((counter) => !["", "POD"].includes(containerOf(counter)));
  const coresOf = (all: readonly Counter[]) =>
    sum(all, (counter) => increase(counter, period)) / secondsOf(period);
  const [{ labels }] = counters as [Counter];
  const within = counters.map((counter) => ({
    ...counter,
    readings: counter.readings.filter(([at]) => at >= period.fromMs && at <= period.toMs),
  }));
  const pod = labels.pod ?? labels.pod_name ?? "";
  return {
    pod,
    namespace: labels.namespace,
    cluster: labels.cluster,
    cores: coresOf(containers.length > 0 ? containers : counters),
    share: Math.min(1, secondsOf(periodOf(within)) / secondsOf(period)),
    containers: rollup(containers, coresOf, containerOf),
  };
}

/** The name of the workload that a pod belongs to, among known names; undefined if none fits. */
export function workloadOfPod(pod: string, names: Iterable<string>): string | undefined {
  const fitting = [...names].filter(
    (name) => pod.startsWith(`${name}-`) && SUFFIX.test(pod.slice(name.length)),
  );
  return fitting.sort((a, b) => b.length - a.length)[0];
}

/** The name of a pod, without what Kubernetes appended. */
export const withoutSuffix = (pod: string): string => pod.replace(SUFFIX_AT_END, "");

/** The names of pods, without what Kubernetes appended. */
export const workloadNames = (pods: readonly PodUse[]): string[] => [
  ...new Set(pods.map(({ pod }) => withoutSuffix(pod))),
];

/** The pod whose name is most similar to that of a service; undefined if none is similar. */
export function nearestPod(service: string, pods: readonly PodUse[]): string | undefined {
  const word = service.toLowerCase();
  const names = pods.map(({ pod }) => ({ pod, name: withoutSuffix(pod) }));
  const shared = names.map(({ pod, name }) => ({
    pod,
    letters: sum(name.split(/[-.]/), (part) =>
      part.length > 1 && !USUAL.test(part) && word.includes(part) ? part.length : 0,
    ),
  }));
  const [first] = shared.sort((a, b) => b.letters - a.letters);
  if (first !== undefined && first.letters > 0) return first.pod;
  const close = nearest(
    service,
    names.map(({ name }) => name),
  );
  return names.find(({ name }) => name === close)?.pod;
}

/** Words that say nothing about a service. */
const USUAL = /^(?:service|svc|server|app)$/;

/** What Kubernetes appends to the name of a Deployment, a DaemonSet or a StatefulSet. Its random words have no vowels. */
const SUFFIX = /^(?:-[b-df-hj-np-tv-z\d]{5,10})?-[b-df-hj-np-tv-z\d]{5}$|^-\d+$/;
const SUFFIX_AT_END = new RegExp(SUFFIX.source.replaceAll("^", ""));
