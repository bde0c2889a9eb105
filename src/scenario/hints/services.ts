import { isJsonRecord, type JsonRecord } from "../../result/resolved.ts";
import { count, duration } from "../units/unit.ts";
import { add, type Edit, remove, set } from "./edit.ts";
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
export const SCALING_NAMES = { cpu: "target", targetCpu: "target" };
export const BREAKER_NAMES = { errorRate: "failures", openFor: "open" };

export const autoscaleAsScaling: Translate = (written) => {
  if (!isJsonRecord(written.value)) return undefined;
  const { startup, ...scaling } = withNames(written.value, SCALING_NAMES);
  const hint = moved(written, "scaling", scaling);
  const start = startup === undefined ? [] : [set([...written.here, "start", "takes"], startup)];
  return hint && { edits: [...hint.edits, ...start] };
};

export const startupAsStart: Translate = ({ path, name, value }) => ({
  edits: [remove(path), set(["services", name, "start", "takes"], value)],
});

export const circuitBreakerAsBreaker: Translate = (written) =>
  moved(written, "breaker", withNames(recordOf(written.value), BREAKER_NAMES));

export const rateLimitAsOverload: Translate = (written) =>
  moved(written, "overload", { kind: "tokenBucket", rate: written.value }, "the rate is that of each server");

export const backOffAsPause: Translate = (written) =>
  amountOf(duration, written.value) === undefined
    ? undefined
    : moved(
        written,
        "retryPause",
        written.value,
        "`backOff` is the factor by which each further pause is longer",
      );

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
    note: `a service has one set of terms for all its calls to ${callee}`,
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

/** `consumes: orders` of a service. Each of its threads is a consumer. */
export const consumerOfQueue: Translate = ({ path, name, value, beside, file, has }) => {
  const [queue, kinds] = [wordOf(value), namesAt(beside, "does")];
  const at = ["queues", queue];
  if (!namesAt(file, "queues").includes(queue) || kinds.length > 1 || has([...at, "calls"])) return undefined;
  const consumers = (amountOf(count, beside.servers) ?? 1) * (amountOf(count, beside.threads) ?? 0);
  const size = consumers === 0 || has([...at, "consumers"]) ? [] : [set([...at, "consumers"], consumers)];
  return { edits: [remove(path), set([...at, "calls"], [name, ...kinds].join("/")), ...size] };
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
    const cache = valueAt(caches, wordOf(named ?? call));
    if (cache === undefined) return [];
    const { hitRate: hit, miss = onMiss, ...lost } = recordOf(cache);
    const behind = recordOf(onlyOf(listOf(miss)));
    const edit = hit === undefined ? undefined : cacheBefore(behind, service, hit);
    return [{ edits: edit && [set(at, { ...behind, ...others }), edit], lost, isOfSets: "read" in behind }];
  });
  if (uses.length === 0 || uses.some(({ edits }) => edits === undefined)) return undefined;
  const lost = [...new Set(uses.flatMap((use) => Object.keys(use.lost)))].map((key) => `\`${key}\``);
  const note = [
    uses.every(({ isOfSets }) => isOfSets)
      ? "the cache of the sets answers a share of every `read`"
      : `a cache answers a share of a service's calls to another part, and ${EXAMPLE_ENTRIES} entries are only an example`,
    ...(lost.length === 0 ? [] : [`Not simulated: ${lost.join(", ")}`]),
  ].join(". ");
  return { edits: [remove(path), ...uses.flatMap(({ edits = [] }) => edits)], note };
};

function cacheBefore(step: JsonRecord, service: string, hit: unknown): Edit | undefined {
  if (typeof step.read === "number") return set(["sets", "cache", "hit"], hit);
  const callee = calleeOf(step.call);
  return callee === ""
    ? undefined
    : set(["services", service, "calls", callee, "cache"], { hit, entries: EXAMPLE_ENTRIES });
}
