import { z } from "zod";
import type { KeyOrder } from "../result/key-order.ts";

import { type LabScenario, labSchema } from "./lab/lab-scenario.ts";
import { accessSchema } from "./parts/access.ts";
import { actionsSchema, switchesSchema } from "./parts/actions.ts";
import { bankSchema } from "./parts/bank.ts";
import { budgetsSchema } from "./parts/budgets.ts";
import { carriersSchema } from "./parts/carriers.ts";
import { chainSchema } from "./parts/chain.ts";
import { clientSchema } from "./parts/client.ts";
import { clusterSchema } from "./parts/cluster.ts";
import { costsSchema } from "./parts/costs.ts";
import { databasesSchema } from "./parts/databases.ts";
import { failuresSchema } from "./parts/failures.ts";
import { faultsSchema } from "./parts/faults.ts";
import { ladderSchema } from "./parts/ladder.ts";
import { metricsSchema } from "./parts/metrics.ts";
import { bytesSchema, networkSchema } from "./parts/network.ts";
import { prioritiesSchema } from "./parts/overload.ts";
import { packetsSchema } from "./parts/packets.ts";
import { planSchema, reserveSchema } from "./parts/plan.ts";
import { publishedSchema } from "./parts/published.ts";
import { queuesSchema } from "./parts/queues.ts";
import { populationSchema, regionsSchema } from "./parts/regions.ts";
import { itemsSchema, partnersSchema, requestsSchema } from "./parts/requests.ts";
import { linesSchema, routesSchema } from "./parts/routes.ts";
import { runSchema } from "./parts/run.ts";
import { servicesSchema } from "./parts/services.ts";
import { setsSchema } from "./parts/sets.ts";
import { trafficSchema } from "./parts/traffic.ts";
import { wordsSchema } from "./parts/words.ts";
import { type CustomNames, NO_NAMES } from "./schema/custom-names.ts";
import { choice, enumLeaf, maybeText, text } from "./schema/leaf.ts";

/** Version of the file language that this hongbao reads. */
export const SCENARIO_VERSION = 1;

/**
 * The schema of an architecture scenario.
 *
 * A Scenario has the same keys as its file. The type of each number gives its unit: Ms, PerSecond, Bytes, BitsPerSecond,
 * Share (0..1), Fen, Count, Scale (the k of 1/k).
 *
 * @param custom the names that the scenario defines; by default any name is valid, for editors
 */
export function architectureSchema(custom?: CustomNames) {
  return z.strictObject({
    version: z.literal(SCENARIO_VERSION),
    kind: z.literal("architecture"),
    name: text("Name of the scenario"),
    description: maybeText("What the scenario is about"),
    published: publishedSchema,
    defaults: enumLeaf(
      DEFAULTS,
      "Values of omitted keys: those of the 2015 gala (gala), or of a modern system in one region (neutral)",
    ).optional(),
    run: runSchema,
    regions: regionsSchema,
    population: populationSchema,
    traffic: trafficSchema(custom),
    plan: planSchema,
    reserve: reserveSchema,
    requests: requestsSchema(custom),
    items: itemsSchema(custom),
    partners: partnersSchema(custom),
    services: servicesSchema(custom),
    databases: databasesSchema(custom),
    cluster: clusterSchema,
    packets: packetsSchema,
    bank: bankSchema,
    client: clientSchema,
    carriers: carriersSchema,
    bytes: bytesSchema,
    lines: linesSchema,
    routes: routesSchema,
    access: accessSchema,
    network: networkSchema,
    chain: chainSchema(custom),
    priorities: prioritiesSchema,
    sets: setsSchema,
    queues: queuesSchema(custom),
    ladder: ladderSchema(custom),
    faults: faultsSchema,
    actions: actionsSchema(custom),
    switches: switchesSchema(custom),
    budgets: budgetsSchema,
    failures: failuresSchema,
    costs: costsSchema,
    words: wordsSchema,
    metrics: metricsSchema,
    doubts: z
      .array(
        text(
          "Why the input may have been misread, such as a unit that contradicts its file. hongbao adds these entries when it loads a scenario. While there is one, no budget or gate passes",
        ),
      )
      .optional(),
  });
}

/** The schema of all kinds of scenarios. Without `kind`, a file is an architecture. */
export function scenarioSchema(custom: CustomNames = NO_NAMES) {
  return choice("kind", "architecture", [architectureSchema(custom), labSchema]);
}

/** A scenario of either kind. */
export type AnyScenario = Scenario | LabScenario;
/** An architecture with `extends`, --set and defaults applied. Only optional keys may be missing. */
export type Scenario = z.output<ReturnType<typeof architectureSchema>> & {
  /** Important keys that the file omits. */
  readonly silent?: readonly string[];
  /** The order of the maps whose keys the file names, if any has several keys. */
  readonly keyOrder?: KeyOrder;
};
/** A request that the scenario defines. */
export type RequestSpec = NonNullable<Scenario["requests"]>[string];
/** A fault that the scenario injects, discriminated by `kind`. */
export type Fault = Scenario["faults"][number];
/** A change that an operator makes during the run, discriminated by `set`. */
export type Action = Scenario["actions"][number];
/** A prepared change. It has no time until it is thrown. */
export type Switch = NonNullable<Scenario["switches"]>[number];
/** A limit on a figure, discriminated by `figure`. */
export type Budget = Scenario["budgets"][number];
export type { TrafficCurve } from "./parts/traffic.ts";

/** The values of `defaults`, which sets the meaning of omitted keys. */
export const DEFAULTS = ["gala", "neutral"] as const;
