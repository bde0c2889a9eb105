import { NAME, NAME_MAX, RESERVED } from "../scenario/checks/requests.ts";
import type { CallLimits } from "./mesh.ts";
import type { System, SystemService } from "./system.ts";
import { type Times, timesOf } from "./work.ts";

/** A service of the scenario to be written. Times are means in ms. */
export interface ModelService extends Times {
  readonly name: string;
  /** The request of the scenario that comes to it from outside. */
  readonly request: string;
  /** Measured requests a second. */
  readonly rate: number;
  /** Cores that each server uses for requests at the peak. */
  readonly coresAtPeak: number;
  /** Measured latency, in the mean; 0 if it was not measured [ms]. */
  readonly latencyMs: number;
  /** Whether the spread of that request's latency is known. */
  readonly hasSpread: boolean;
  /** Lines with times that `hongbao fit` wrote, which replace the measured wait. */
  readonly fitted: readonly string[];
  readonly from: SystemService;
  readonly threads: number | undefined;
  readonly calls: readonly ModelCall[];
  /** Requests a second from outside, or for whose answer nobody waits. */
  readonly entering: number;
}

export interface ModelCall {
  readonly to: string;
  readonly times: number;
  /** Number of measured calls. */
  readonly count: number;
  /** How long the caller waits, in the mean [ms]. */
  readonly waitMs: number;
  /** Istio's settings for these calls. */
  readonly limits: CallLimits | undefined;
  /** The part of this wait that the called service does not explain [ms]. */
  readonly networkMs: number;
}

/** Threads of a server, if it does not need more. No metric shows them. */
export const THREADS = 100;
/** A server has at least this multiple of the threads that were busy in the mean. */
const SPARE = 2;

/** The services of the scenario, as far as metrics and manifests determine them. */
export function modelOf({ services }: System): ModelService[] {
  const names = scenarioNames(services.map(({ name }) => name));
  const nameOf = (name: string) => names.get(name) ?? name;
  return services.map((service): ModelService => {
    const { measured, workload, name } = service;
    const { rate = 0, latencyMs = 0, calls = [], atPeak, isUnseen = false } = measured ?? {};
    const perServer = (atPeak?.rate ?? 0) / 1000 / (workload?.servers || 1);
    const busy = SPARE * perServer * latencyMs;
    const times = timesOf(service);
    return {
      ...times,
      coresAtPeak: perServer * times.workMs,
      name: nameOf(name),
      from: service,
      rate,
      latencyMs,
      fitted: [],
      hasSpread: false,
      request: SUFFIXED.includes(nameOf(name)) ? `${nameOf(name)}${OF_REQUEST}` : nameOf(name),
      threads: isUnseen ? undefined : Math.max(1, Math.ceil(busy / THREADS)) * THREADS,
      entering: atPeak?.entering ?? 0,
      calls: calls.map(({ to, times, count, waitMs = 0, tookMs = 0 }) => ({
        to: nameOf(to),
        times,
        count,
        waitMs,
        limits: services.find((called) => called.name === to)?.limits,
        networkMs: Math.max(0, waitMs - tookMs),
      })),
    };
  });
}

/** Whether a server gets several cores, but was never measured to use more than one. */
export const hasUnprovenCores = ({ from, coresAtPeak }: ModelService): boolean =>
  (from.workload?.cores ?? 1) > 1 && coresAtPeak > 0 && coresAtPeak <= 1;

/** The names of services in the scenario, which allows fewer signs and shorter names than Kubernetes. */
function scenarioNames(names: readonly string[]): ReadonlyMap<string, string> {
  const isValid = (name: string) =>
    NAME.test(name) && !isYamlWord(name) && [...name].length <= NAME_MAX - OF_REQUEST.length;
  const taken = new Set(names.filter(isValid));
  return new Map(
    names.map((name) => {
      if (isValid(name)) return [name, name];
      const letters = name.replace(/[^\p{L}\p{M}\p{N}_-]+/gu, "-").replace(/^(?!\p{L})/u, "at-");
      const plain = isYamlWord(letters) ? `service-${letters}` : letters;
      const short = [...plain].slice(0, NAME_MAX - OF_REQUEST.length - 3).join("");
      let own = short;
      let number = 2;
      while (taken.has(own)) own = `${short}-${number++}`;
      taken.add(own);
      return [name, own];
    }),
  );
}

/** A name of Kubernetes or of a broker, as a scenario can have it. */
export const scenarioName = (name: string): string => scenarioNames([name]).get(name) ?? name;

/** Whether a scenario would read a name as something else: as no value, as the author's own key, or as a part of every map. */
const isYamlWord = (name: string): boolean =>
  /^(?:null|true|false|x-.*)$/i.test(name) || name in Object.prototype;

/** Services whose request type gets a suffix. A request type may be called `send`, but users' files refer to an imported `send-request`. */
const SUFFIXED = [...RESERVED, "send"];
const OF_REQUEST = "-request";
