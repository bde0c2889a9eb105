import { rollup, sort } from "d3-array";
import { oncePer } from "../../result/once-per.ts";

/** The direct calls of each caller. */
export type CallGraph = ReadonlyMap<string, readonly string[]>;

/** Result of a depth-first traversal of calls. */
interface Traversal {
  /** The callers and all that they call, directly or indirectly, in the order of the first visit. */
  readonly met: ReadonlySet<string>;
  /** The members of `met`, each after all that it calls, except in a cycle. */
  readonly calledFirst: readonly string[];
}

/** Traverses calls without recursion, because a chain of calls may exceed the stack. @param known names to skip */
export function traverseCalls(
  callers: Iterable<string>,
  calls: CallGraph,
  known: { has(name: string): boolean } = new Set(),
): Traversal {
  const met = new Set<string>();
  const calledFirst: string[] = [];
  const path: { name: string; next: Iterator<string> }[] = [];
  const enter = (name: string): void => {
    if (met.has(name) || known.has(name)) return;
    met.add(name);
    path.push({ name, next: (calls.get(name) ?? []).values() });
  };
  for (const caller of callers) {
    enter(caller);
    for (let last = path.at(-1); last !== undefined; last = path.at(-1)) {
      const next = last.next.next();
      if (next.done !== true) enter(next.value);
      else {
        path.pop();
        calledFirst.push(last.name);
      }
    }
  }
  return { met, calledFirst };
}

/** The direct callers of each name that is called. */
export const callersIn = (calls: CallGraph): CallGraph =>
  rollup(
    [...calls].flatMap(([from, called]) => called.map((to) => ({ from, to }))),
    (pairs) => pairs.map(({ from }) => from),
    ({ to }) => to,
  );

const knownCallers = oncePer(callersIn);

/** Some names, and all names that call them, directly or indirectly. */
export const leadingTo = (names: Iterable<string>, calls: CallGraph): ReadonlySet<string> =>
  traverseCalls(names, knownCallers(calls)).met;

/** Returns the function that selects the calls to some names, in their order. Its time does not grow with the other calls. */
export function callSelector<Call>(
  calls: readonly Call[],
  calledBy: (call: Call) => string,
): (names: ReadonlySet<string>) => Call[] {
  const positions = Map.groupBy(calls.keys(), (i) => calledBy(calls[i] as Call));
  return (names) =>
    sort([...names.intersection(positions)].flatMap((name) => positions.get(name) ?? [])).map(
      (i) => calls[i] as Call,
    );
}

/** Groups of names that call each other, directly or indirectly. A name that calls itself is a group, too. */
export function callCycles(calls: CallGraph): ReadonlySet<string>[] {
  const callers = callersIn(calls);
  const visited = new Set<string>();
  // Kosaraju's algorithm: in reverse order of completion, following callers from a name stays within its cycle.
  return traverseCalls(calls.keys(), calls)
    .calledFirst.toReversed()
    .flatMap((name) => {
      if (visited.has(name)) return [];
      const { met } = traverseCalls([name], callers, visited);
      for (const member of met) visited.add(member);
      return met.size > 1 || calls.get(name)?.includes(name) === true ? [met] : [];
    });
}
