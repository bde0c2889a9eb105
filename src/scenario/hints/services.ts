import { memberId } from "../../result/component-id.ts";
import { isJsonRecord, type JsonRecord } from "../../result/resolved.ts";
import { withoutUndefined } from "../../result/without-undefined.ts";
import type { Edit } from "../problem.ts";
import { count, duration } from "../units/unit.ts";
import { add, remove, set } from "./edit.ts";
import {
  amountOf,
  calleeOf,
  listOf,
  moved,
  namesAt,
  onlyOf,
  recordOf,
  stepsOf,
  type Translate,
  valueAt,
  withNames,
  wordOf,
} from "./written.ts";

/** Other names of the keys of `scaling` and of `breaker`. */
export const SCALING_NAMES = { cpu: "target", targetCpu: "target", cooldown: "calm" };
export const BREAKER_NAMES = { errorRate: "failures", errorThreshold: "failures", openFor: "open" };

export const autoscaleAsScaling: Translate = (written) => {
  if (!isJsonRecord(written.value)) return undefined;
  const { startup, ...rule } = withNames(written.value, SCALING_NAMES);
  const { scaling, note } = withoutMetric(rule);
  const hint = moved(written, "scaling", scaling, note);
  const start = startup === undefined ? [] : [set([...written.here, "start", "takes"], startup)];
  return hint && { ...hint, edits: [...hint.edits, ...start] };
};

/** A rule that scales by the depth of a queue, as the nearest rule that is simulated. Other rules stay. */
function withoutMetric(rule: JsonRecord): { scaling: JsonRecord; note?: string } {
  const { metric, target: _, ...others } = rule;
  if (metric !== "queueDepth") return { scaling: rule };
  return {
    scaling: { ...others, by: "threads" },
    note: "only the consumers of a queue scale by its depth, with `queues.NAME.scaling`. For a service, the closest substitute is the utilisation of its threads",
  };
}

export const metricOfScaling: Translate = ({ here, beside }) => {
  const { scaling, note } = withoutMetric(beside);
  const old = ["metric", "target"].flatMap((key) => (key in beside ? remove([...here, key]) : []));
  return note === undefined ? undefined : { edits: [set([...here, "by"], scaling.by), ...old], note };
};

export const startupAsStart: Translate = ({ path, name, value }) => ({
  edits: [remove(path), set(["services", name, "start", "takes"], value)],
});

export const circuitBreakerAsBreaker: Translate = (written) =>
  moved(written, "breaker", withNames(recordOf(written.value), BREAKER_NAMES));

export const rateLimitAsOverload: Translate = (written) =>
  moved(written, "overload", { kind: "tokenBucket", rate: written.value }, "the rate is per server");

export const rateLimitOfPartner: Translate = (written) => {
  const hint = moved(written, "limit", written.value);
  const whenFull = [...written.here, "whenFull"];
  if (hint === undefined || written.has(whenFull)) return hint;
  return {
    edits: [...hint.edits, set(whenFull, "refuse")],
    note: "calls beyond the `limit` wait, unless the external service refuses them",
  };
};

/** `backoff: 100ms`, or `backoff: {initial: 100ms, multiplier: 2, max: 2s}`. */
export const backOffAsPause: Translate = (written) => {
  const { path, here, value, has } = written;
  const { initial = value, multiplier, ...others } = recordOf(value);
  if (amountOf(duration, initial) === undefined || has([...here, "retryPause"])) return undefined;
  const { max, ...rest } = others;
  const hasLongest = here[0] === "client" || here[0] === "queues";
  const terms = withoutUndefined({
    retryPause: initial,
    backOff: multiplier,
    retryPauseMax: hasLongest ? max : undefined,
  });
  const old = String(path.at(-1)) in terms ? [] : [remove(path)];
  return {
    edits: [...Object.entries(terms).map(([key, to]) => set([...here, key], to)), ...old],
    note: `\`backOff\` is the factor by which each further pause is longer${leftOutText(Object.keys(hasLongest ? rest : others))}`,
  };
};

const leftOutText = (keys: readonly string[]): string =>
  keys.length === 0 ? "" : `. Left out: ${keys.map((key) => `\`${key}\``).join(", ")}`;

/** `{call: api/buy, timeout: 1s, retries: 1}` */
export const termsOfStep: Translate = ({ here, name, beside }) => {
  const callee = calleeOf(beside.call);
  if (callee === "") return undefined;
  const terms = ["timeout", "retries"].filter((key) => key in beside);
  return {
    edits: terms.flatMap((key) => [
      set(["services", name, "calls", callee, key], beside[key]),
      remove([...here, key]),
    ]),
    note: `a service uses the same settings for all its calls to ${callee}`,
  };
};

/** `errorRate` of a partner or service. */
export const errorsAsFault: Translate = ({ path, name, value }) => {
  const part =
    path[0] === "partners" ? { kind: "grayPartner", partner: name } : { kind: "grayService", service: name };
  return {
    edits: [remove(path), add(["faults"], { ...part, failures: value, at: "0s" })],
    note: "errors are a fault, here for the whole run",
  };
};

/** A consumer for each thread that a service can have, so that scaling adds to the work done; 0 without a limit. */
function consumersFor(service: unknown): number {
  const { servers, threads, autoscale, scaling = autoscale } = recordOf(service);
  const most = amountOf(count, valueAt(scaling, "max")) ?? amountOf(count, servers) ?? 1;
  return most * (amountOf(count, threads) ?? 0);
}

/** `consumer: workers/store` or `consumers: workers/store` of a queue. */
export const serviceAsConsumer: Translate = ({ path, here, value, file, has }) => {
  const service = valueAt(file, "services", calleeOf(value));
  if (service === undefined || has([...here, "calls"])) return undefined;
  const consumers = consumersFor(service);
  const isOurKey = path.at(-1) === "consumers";
  const isSized = consumers > 0 && (isOurKey || !has([...here, "consumers"]));
  return {
    edits: [
      set([...here, "calls"], value),
      ...(isSized ? [set([...here, "consumers"], consumers)] : []),
      ...(isSized && isOurKey ? [] : [remove(path)]),
    ],
    note: "`consumers` is the number of messages processed at a time, and `calls` names the service that does the work",
  };
};

/** `consumes: orders` of a service. */
export const consumerOfQueue: Translate = ({ path, name, value, beside, file, has }) => {
  const queue = wordOf(value);
  const kinds = namesAt(beside, "does");
  const at = ["queues", queue];
  if (!namesAt(file, "queues").includes(queue) || kinds.length > 1 || has([...at, "calls"])) return undefined;
  const consumers = consumersFor(beside);
  const size = consumers === 0 || has([...at, "consumers"]) ? [] : [set([...at, "consumers"], consumers)];
  const called = kinds[0] === undefined ? name : memberId(name, kinds[0]);
  return { edits: [remove(path), set([...at, "calls"], called), ...size] };
};

/** `does` of a queue. The new service has no limit, because the consumers are the limit. */
export const workOfQueue: Translate = (written) => {
  const { name, value, beside, has } = written;
  const worker = `${name}-worker`;
  const service = { servers: Math.max(1, listOf(beside.in).length), threads: "none", does: value };
  const hint =
    Array.isArray(value) && !has(["services", worker]) ? moved(written, "calls", worker) : undefined;
  return (
    hint && {
      edits: [...hint.edits, set(["services", worker], service)],
      note: "consumers call a service, which does the work",
    }
  );
};

const EXAMPLE_ENTRIES = "10k";

/** A section `caches`, and the steps that name one: `cache: products`, or `{call: pages, onMiss: [...]}`. */
export const cachesOfCalls: Translate = ({ path, value, file }) => {
  const caches = recordOf(value);
  const uses = stepsOf(file).flatMap(({ service, path: at, step }) => {
    const { cache: named, call, onMiss, ...others } = step;
    const cache = valueAt(caches, calleeOf(named ?? call));
    if (cache === undefined) return [];
    const { hitRate: hit, miss = onMiss, in: campuses, ...rest } = recordOf(cache);
    const next = onlyOf(listOf(miss));
    const behind = typeof next === "string" ? { call: next } : recordOf(next);
    const edit = hit === undefined ? undefined : cacheBefore(behind, service, hit, campuses);
    const lost = withoutUndefined({ ...rest, in: "read" in behind ? campuses : undefined });
    return [{ edits: edit && [set(at, { ...behind, ...others }), edit], lost, isOfSets: "read" in behind }];
  });
  if (uses.length === 0 || uses.some(({ edits }) => edits === undefined)) return undefined;
  const lost = [...new Set(uses.flatMap((use) => Object.keys(use.lost)))];
  const meaning = uses.every(({ isOfSets }) => isOfSets)
    ? "the cache of the sets serves a share of every `read`"
    : `a cache serves a share of a service's calls to another component, and ${EXAMPLE_ENTRIES} entries are only an example`;
  const note = `${meaning}${leftOutText(lost)}`;
  return { edits: [remove(path), ...uses.flatMap(({ edits = [] }) => edits)], note };
};

function cacheBefore(step: JsonRecord, service: string, hit: unknown, campuses: unknown): Edit | undefined {
  if (typeof step.read === "number") return set(["sets", "cache", "hit"], hit);
  const callee = calleeOf(step.call);
  return callee === ""
    ? undefined
    : set(
        ["services", service, "calls", callee, "cache"],
        withoutUndefined({ hit, entries: EXAMPLE_ENTRIES, in: campuses }),
      );
}

export const replicasAsServers: Translate = (written) =>
  amountOf(count, written.value) === undefined ? undefined : moved(written, "servers", written.value);

/** `dependsOn: [db, mails]` of a service with one kind of work. Those that it uses already need no further step. */
export const dependenciesAsSteps: Translate = ({ path, here, name, value, beside, file }) => {
  const used = stepsOf(file).flatMap(({ service, step }) =>
    service === name ? calleeOf(step.call ?? step.publish) : [],
  );
  const names = listOf(value).map(wordOf);
  const steps = names.filter((other) => !used.includes(other)).map((other) => stepTo(other, file));
  const { does = [] } = beside;
  // A dependency that is written as a map says more than a name.
  if (!Array.isArray(does) || names.includes("") || steps.includes(undefined)) return undefined;
  return {
    edits: [remove(path), ...(steps.length === 0 ? [] : [set([...here, "does"], [...does, ...steps])])],
    note: "a service calls others in its `does`, one after another",
  };
};

/** The step that uses a component; undefined if there is no such component, or several kinds of work to choose from. */
function stepTo(name: string, file: JsonRecord): JsonRecord | undefined {
  const isIn = (section: string) => namesAt(file, section).includes(name);
  if (isIn("queues")) return { publish: name };
  const kinds = [
    ...namesAt(file, "services", name, "does"),
    ...["reads", "writes"].flatMap((kind) => namesAt(file, "databases", name, kind)),
  ];
  if (kinds.length === 0) return isIn("services") || isIn("partners") ? { call: name } : undefined;
  const kind = onlyOf(kinds);
  return kind === undefined ? undefined : { call: memberId(name, kind) };
}
