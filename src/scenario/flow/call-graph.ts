import { rollup } from "d3-array";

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
