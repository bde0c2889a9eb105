import { Arrivals } from "../../traffic/arrivals.ts";
import { SERVICE_VERB_CALL } from "../graph.ts";
import type { Sample } from "./sample.ts";
import type { SampleHost } from "./sample-host.ts";
import type { CallTerms } from "./sample-work.ts";

/** Sends each real call of rare long work to its shard's sample, at a random time that the traffic's curves give. */
export function sendRareCalls(host: SampleHost, sampleOf: (group: number) => Sample | undefined): void {
  const { sim, graph, work } = host;
  for (const [kind, rare] of work.rare.entries()) {
    if (rare === undefined) continue;
    const firstGroup = host.firstGroup[graph.serviceOf[kind]];
    for (const [shard, share] of rare.shares.entries())
      for (const curve of rare.curves) {
        const arrivals = new Arrivals(curve, share);
        const postAfter = (fromMs: number) => {
          const atMs = arrivals.next(fromMs, rare.random);
          if (atMs < work.during.toMs) sim.post(atMs, arrive);
        };
        const arrive = sim.register(() => {
          sampleOf(firstGroup + shard)?.addRareCall(termsOf(host, kind, rare.step));
          postAfter(sim.now);
        }, "rare long call reaches a sample");
        postAfter(Math.max(sim.now, work.during.fromMs));
      }
  }
}

/** The present terms of a service that makes such calls. Access servers and consumers cancel no work. */
function termsOf({ graph, links }: SampleHost, kind: number, step: number): CallTerms {
  const place = graph.which.findIndex((called, i) => called === kind && graph.verb[i] === SERVICE_VERB_CALL);
  const { timeoutMs = Number.POSITIVE_INFINITY, cancels = false } =
    place < 0 ? {} : links()[graph.link[place]].plan;
  return { kind, step, requests: undefined, patienceMs: timeoutMs, cancels };
}
