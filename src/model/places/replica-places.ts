import { range } from "d3-array";
import { CUT } from "../network/paths.ts";
import { during, turnsOf } from "../network/step-function.ts";
import type { WorldParams } from "../parameters/world-params.ts";
import type { CopyPlaces } from "../replicas/replica-delays.ts";
import { isServedAt, locationsOfReplicas } from "./set-places.ts";

type Params = Pick<WorldParams, "scenario" | "paths" | "setPlaces" | "endMs">;

/** What the paths mean for the replicas of a set, from some time on. */
export interface ReplicaReach {
  readonly atMs: number;
  /** Replicas in lost campuses, and running replicas that the set's callers cannot reach. */
  readonly lost: readonly number[];
  readonly unreachable: readonly number[];
  /** Whether calls can reach the set. */
  readonly isServed: boolean;
  /** Replicas that are down while the set only pauses. */
  readonly paused: readonly number[];
  /** Replicas whose campuses are present, or will be again. */
  readonly survivors: readonly number[];
  readonly places: CopyPlaces;
}

/** The delays between the replicas of the sets in `home`, before any fault. */
export const usualPlaces = (params: Params, home: number): CopyPlaces =>
  placesAt(params, home, locationsOfReplicas(params.scenario, home), Number.NEGATIVE_INFINITY);

/** Each change for the replicas of the sets in the campus at `home`, in order. */
export function reachOfReplicas(params: Params, home: number): ReplicaReach[] {
  const { scenario, paths, setPlaces } = params;
  const replicas = locationsOfReplicas(scenario, home);
  const all = [...new Set([home, ...replicas])];
  // Replicas fail over if their set moves, or if its campus never returns. Otherwise the set only pauses, and loses no write.
  const givenUp = during(
    paths.gone[home]
      .periodsOf(1)
      .filter(
        ({ fromMs, toMs }) =>
          toMs === Number.POSITIVE_INFINITY ||
          all.some(
            (other) =>
              other !== home &&
              setPlaces[home].periodsOf(other).some((moved) => fromMs <= moved.fromMs && moved.fromMs < toMs),
          ),
      ),
  );
  const inputs = all.flatMap((from) => [
    paths.lost[from],
    paths.gone[from],
    ...all.map((to) => paths.between(from, to)),
  ]);
  let lost: readonly number[] = [];
  let unreachable: readonly number[] = [];
  let callers = home;
  return turnsOf([...inputs, setPlaces[home]]).map((atMs) => {
    const isGivenUp = givenUp.at(atMs) === 1;
    const isServed = isServedAt(params, home, atMs);
    if (isServed) callers = setPlaces[home].at(atMs);
    else if (isGivenUp) callers = replicas.find((at) => paths.isPresent(at, atMs)) ?? home;
    const isPaused = !isGivenUp && callers === home && !paths.isUp(home, atMs);
    const where = (test: (location: number) => boolean) =>
      range(replicas.length).filter((i) => test(replicas[i]));
    // A set that pauses makes no write that a replica could miss.
    if (!isPaused) {
      unreachable = where((at) => paths.isUp(at, atMs) && paths.between(callers, at).at(atMs) === CUT);
      lost = where((at) => !paths.isUp(at, atMs));
    }
    const survivors = where((at) => paths.gone[at].periodsOf(0).some(({ toMs }) => toMs > atMs));
    const paused = where((at) => isPaused && !paths.isUp(at, atMs));
    const places = placesAt(params, callers, replicas, atMs);
    return { atMs, lost, unreachable, isServed, paused, survivors, places };
  });
}

function placesAt(
  { scenario, paths, endMs }: Params,
  callers: number,
  replicas: readonly number[],
  atMs: number,
): CopyPlaces {
  // Without a placement the legs include the delays.
  const isPlaced = scenario.sets.storage.placement !== undefined;
  const delayMs = (from: number, to: number) => {
    const path = paths.between(from, to);
    return isPlaced ? Math.max(0, path.at(path.leaveMs(atMs))) : 0;
  };
  const delaysMs = (from: number) => replicas.map((to) => delayMs(from, to));
  const heldMs = (from: number) =>
    replicas.map((to) => Math.min(paths.between(from, to).leaveMs(atMs), 2 * endMs));
  return {
    fromCallersMs: delaysMs(callers),
    toCallersMs: replicas.map((from) => delayMs(from, callers)),
    betweenMs: replicas.map(delaysMs),
    held: { fromCallersMs: heldMs(callers), betweenMs: replicas.map(heldMs) },
  };
}
