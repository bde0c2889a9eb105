import { openStream } from "../../../src/kernel/random.ts";
import { Simulation } from "../../../src/kernel/simulation.ts";
import { serversAtScale } from "../../../src/model/assembly/simulated-servers.ts";
import { CallContext } from "../../../src/model/services/call-context.ts";
import { compileServices } from "../../../src/model/services/compile.ts";
import { ENDING_OK } from "../../../src/model/services/link.ts";
import { Services } from "../../../src/model/services/services.ts";
import { loadScenario } from "../../../src/scenario/load.ts";
import type { Scenario } from "../../../src/scenario/scenario.ts";
import { kindsOfWork } from "../../../src/scenario/services/work.ts";

/** The services of a region, with functions that call them from outside. */
export interface Served {
  sim: Simulation;
  services: Services;
  /** Number of ended calls by ending, and end time by user [ms]. */
  endings: number[];
  endedMs: Map<number, number>;
  /** Users with a degraded answer. */
  degraded: Set<number>;
  /** Answered share of the ended calls of a kind. */
  answeredShare: (kind: string) => number;
  /** Makes a call for a user, now. */
  call: (kind: string, user?: number) => void;
  /** Makes calls at random times, at a rate [1/s], between two times [ms]. */
  flow: (kind: string, rateRps: number, fromMs: number, toMs: number) => void;
}

type Specs = NonNullable<Scenario["services"]>;

/** Replications differ in their seeds only: each text is read once. */
const specsByText = new Map<string, Specs>();

function specsOf(text: string): Specs {
  const known = specsByText.get(text);
  if (known !== undefined) return known;
  const indented = text
    .trim()
    .split("\n")
    .map((line) => `  ${line}`)
    .join("\n");
  const loaded = loadScenario({
    name: "services.yaml",
    text: `version: 1\nname: S\ndefaults: neutral\ntraffic: {ask: {}}\nrequests: {ask: {does: [logic: 1ms]}}\nservices:\n${indented}\n`,
  });
  if (!loaded.ok) throw new Error(loaded.problems.map((problem) => JSON.stringify(problem)).join("\n"));
  const specs = loaded.scenario.services ?? {};
  if (!text.includes("health:")) for (const spec of Object.values(specs)) spec.health.answeredBy = "nobody";
  specsByText.set(text, specs);
  return specs;
}

/**
 * Builds services from the text below `services` in a scenario file. Without `health` in the text there are no health checks,
 * because they would never end, and many tests run until no event is left.
 *
 * @param k one simulated call represents k calls
 */
export function served(text: string, seed = "1", k = 1): Served {
  const specs = specsOf(text);
  const kinds = [...kindsOfWork(specs).keys()];
  const sim = new Simulation();
  const graph = compileServices({
    services: specs,
    overloadOf: ({ overload }) => overload,
    serversOf: (
      _,
      { servers, shards, does },
      total = typeof servers === "number" ? servers : Number(shards),
    ) =>
      serversAtScale(
        Array.from({ length: Number(shards) }, () => Number(total) / Number(shards)),
        k,
        // At a scale, the tests' services either work or wait.
        JSON.stringify(does).includes('"logic"') ? 1 : 0,
      ),
  });
  const endings: number[] = new Array(7).fill(0);
  const endedMs = new Map<number, number>();
  const degraded = new Set<number>();
  const byKind = kinds.map(() => ({ ended: 0, answered: 0 }));
  const services = new Services({
    sim,
    k,
    graph,
    streams: graph.services.map(({ name }) => openStream(seed, name)),
    balancing: openStream(seed, "balancing"),
    ended: (slot, kind, ending, isDegraded) => {
      if (isDegraded) degraded.add(slot);
      const counts = byKind[kind] as { ended: number; answered: number };
      counts.ended++;
      if (ending === ENDING_OK) counts.answered++;
      endings[ending] = (endings[ending] as number) + 1;
      endedMs.set(slot, sim.now);
    },
  });
  let users = 0;
  const call = (kind: string, user = users++) => {
    const number = kinds.indexOf(kind);
    services.call(number, user, user, number, new CallContext());
  };
  const answeredShare = (kind: string) => {
    const { ended, answered } = byKind[kinds.indexOf(kind)] ?? { ended: 0, answered: 0 };
    return answered / ended;
  };
  const flow: Served["flow"] = (kind, rateRps, fromMs, toMs) => {
    const gaps = openStream(seed, `arrivals of ${kind} from ${fromMs}`);
    const arrive = sim.register(() => {
      call(kind);
      next();
    });
    const next = () => {
      const atMs = Math.max(sim.now, fromMs) + gaps.exponential(1000 / rateRps);
      if (atMs < toMs) sim.at(atMs, arrive);
    };
    next();
  };
  return { sim, services, endings, endedMs, degraded, answeredShare, call, flow };
}
