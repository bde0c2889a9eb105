import type { Overload } from "../../scenario/parts/overload.ts";
import { AdaptiveLimit } from "./adaptive-limit.ts";
import { BoundedQueue } from "./bounded-queue.ts";
import { CoDel } from "./codel.ts";
import { ConcurrencyLimit } from "./concurrency-limit.ts";
import { Dagor } from "./dagor.ts";
import { GRADIENT_LIMIT_MIN, GradientLimit } from "./gradient-limit.ts";
import { NoControl, type OverloadControl, type ServerView } from "./overload-control.ts";
import { QueueWaitControl } from "./queue-wait.ts";
import { TokenBucket } from "./token-bucket.ts";

/** A scenario's overload control, adapted to one server. */
export type OverloadParams = Overload & ServerView;

export function createOverloadControl(params: OverloadParams): OverloadControl {
  switch (params.kind) {
    case "none":
      return new NoControl();
    case "queueWait":
      return new QueueWaitControl(params);
    case "dagor":
      return new Dagor(params);
    case "codel":
      return new CoDel(params);
    case "tokenBucket":
      return new TokenBucket(params);
    case "concurrencyLimit":
      return new ConcurrencyLimit(params);
    case "adaptiveLimit":
      return new AdaptiveLimit(params);
    case "gradient":
      return new GradientLimit(params);
    case "boundedQueue":
      return new BoundedQueue(params);
  }
}

/** How a simulated server differs from a real one, and when its first window begins. */
interface Viewpoint {
  /** Number of business priorities. */
  businesses: number;
  /** Number of real requests that a simulated request stands for. */
  k: number;
  /** Number of real servers that the simulated server stands for; default 1. */
  speed?: number;
  /**
   * Speed compared with a real server, if below 1; default 1. A slower server takes longer for each request, so it
   * completes fewer in the same time.
   */
  shrunk?: number;
  /** When the first window ends, as a share of a window; default 1. Independent servers are not in step. */
  phase?: number;
}

/**
 * Adapts the scenario's overload control to a simulated server. Times and shares stay. Numbers of requests shrink, but
 * not below 1. Fixed numbers of places shrink with k only, because the rejected share depends on the load alone.
 */
export function overloadParams(overload: Overload, viewpoint: Viewpoint): OverloadParams {
  const { businesses, k, speed = 1, shrunk = 1, phase = 1 } = viewpoint;
  const scaledPlaces = (count: number) => Math.max(1, count / k);
  const scaledRequests = (count: number) => Math.max(1, scaledPlaces(count) * shrunk);
  const requestWeight = (1 / k) * shrunk;
  const firstWindow = "window" in overload ? overload.window * phase : 0;
  switch (overload.kind) {
    case "none":
    case "codel":
      return overload;
    case "queueWait":
      return { ...overload, firstWindow, levels: businesses };
    case "dagor": {
      const levels = Math.max(2, businesses * overload.users);
      return { ...overload, firstWindow, levels, requests: scaledRequests(overload.requests) };
    }
    case "tokenBucket":
      return { ...overload, rate: (overload.rate / k) * speed, burst: scaledPlaces(overload.burst) };
    case "concurrencyLimit":
      return { ...overload, limit: scaledPlaces(overload.limit) };
    case "adaptiveLimit": {
      const initial = scaledRequests(overload.initial);
      const min = scaledRequests(overload.min);
      const max = scaledRequests(overload.max);
      return { ...overload, firstWindow, requestWeight, initial, min, max };
    }
    case "gradient": {
      const max = scaledRequests(overload.max);
      const least = Math.min(max, scaledRequests(GRADIENT_LIMIT_MIN));
      return {
        ...overload,
        firstWindow,
        requestWeight,
        least,
        max,
        requests: scaledRequests(overload.requests),
      };
    }
    case "boundedQueue":
      return { ...overload, length: scaledPlaces(overload.length) };
  }
}
