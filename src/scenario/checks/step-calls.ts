import { contradiction, type Finding } from "../finding.ts";
import type { Scenario } from "../scenario.ts";
import { asksSet, callsOfKinds, kindsOfWork } from "../services/work.ts";

/** Services that are called before a step must not use sets, because the step itself calls its packet's set. */
export function checkStepCalls({ chain, services = {} }: Scenario): Finding[] {
  const kinds = kindsOfWork(services);
  const calls = callsOfKinds(services);
  return Object.entries(chain.calls ?? {}).flatMap(([step, called]) => {
    const seen = new Set<string>();
    const setUser = (kind: string): string | undefined => {
      if (seen.has(kind)) return undefined;
      seen.add(kind);
      const work = kinds.get(kind)?.work ?? [];
      if (asksSet(work)) return kind;
      return calls
        .get(kind)
        ?.map(setUser)
        .find((found) => found !== undefined);
    };
    const kind = called === undefined ? undefined : setUser(called);
    if (kind === undefined) return [];
    const found = kind === called ? `${kind}, which uses a set` : `${called}, for which ${kind} uses a set`;
    const expected = "services without work in sets: only logic, wait and calls";
    return [contradiction(["chain", "calls", step], expected, [["services"]], found)];
  });
}
