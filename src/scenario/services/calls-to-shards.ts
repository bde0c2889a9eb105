import type { ServiceWork } from "../parts/services.ts";
import type { Scenario } from "../scenario.ts";
import { type ServiceSpec, type ServiceSpecs, serviceOf } from "./work.ts";

type Steps = readonly Pick<ServiceWork, "all" | "does">[];

/** Counts the calls to all shards of a service in `times`, so that the load of parts includes them. */
export const withCallsToShards = (scenario: Scenario): Scenario =>
  recounted(scenario, (times, shards) => times * shards);

/** Undoes `withCallsToShards`: in a file, `times` counts the calls to each shard. */
export const withCallsPerShard = (scenario: Scenario): Scenario =>
  recounted(scenario, (times, shards) => times / shards);

type Recount = (times: number, shards: number) => number;

function recounted(scenario: Scenario, recount: Recount): Scenario {
  const { services } = scenario;
  if (services === undefined) return scenario;
  const counted = Object.entries(services).map(([name, service]): [string, ServiceSpec] => {
    const { does } = service;
    const work = Array.isArray(does)
      ? countedIn(does, services, recount)
      : Object.fromEntries(
          Object.entries(does).map(([kind, steps]) => [kind, countedIn(steps, services, recount)]),
        );
    return [name, { ...service, does: work as ServiceSpec["does"] }];
  });
  return { ...scenario, services: Object.fromEntries(counted) };
}

const countedIn = (steps: Steps, services: ServiceSpecs, recount: Recount): Steps =>
  steps.map((step) => ({
    ...step,
    ...(step.does === undefined ? {} : { does: countedIn(step.does, services, recount) }),
    ...(step.all === undefined
      ? {}
      : {
          all: step.all.map((call) => {
            const shards = call.shards === "all" ? (services[serviceOf(call.call)]?.shards ?? 1) : 1;
            return shards === 1 || shards === "sets"
              ? call
              : { ...call, times: recount(call.times ?? 1, shards) };
          }),
        }),
  })) as Steps;

/** Notes on parallel calls that all go to one shard, although their number is that of the shards. */
export function notesOnCallsToShards({ services = {} }: Scenario): string[] {
  return Object.entries(services).flatMap(([name, { does }]) =>
    (Array.isArray(does) ? does : Object.values(does).flat())
      .flatMap((step) => [step, ...(step.does ?? [])])
      .flatMap(({ all = [] }) => all)
      .filter(({ call, times, shards = "one" }) => {
        const there = services[serviceOf(call)]?.shards ?? 1;
        return shards === "one" && there !== 1 && times === there;
      })
      .map(
        ({ call, times }) =>
          `services.${name}: its ${times} parallel calls to ${call} all go to the shard with the user's data. {call: ${call}, shards: all} calls each shard once`,
      ),
  );
}
