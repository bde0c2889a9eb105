/** Indexes of suspects. */
type Indexes = readonly number[];

/** The suspects that a goal depends on. */
export interface Causes {
  readonly goal: string;
  /**
   * Minimal groups of suspects without which the goal is met. Several groups are alternatives: their suspects have an impact only together. Empty if the
   * goal is missed whatever is left out.
   */
  readonly ways: readonly Indexes[];
}

/** Returns the goals that are met without each group of suspects. */
type Probe = (without: readonly Indexes[]) => Promise<ReadonlySet<string>[]>;

/**
 * Finds the suspects that each missed goal depends on. It leaves out all of them, and each alone. A goal that is met only without all has several
 * independent causes, which it then separates.
 *
 * @param mayWorsen whether the change of a suspect may make things worse beside others, as a larger size may. Then each suspect is tried alone. Such a
 *   suspect is named with others only if no other suspect does as much.
 */
export async function causesOf(
  goals: readonly string[],
  suspects: number,
  probe: Probe,
  mayWorsen = (_suspect: number) => false,
): Promise<Causes[]> {
  const all = Array.from({ length: suspects }, (_, i) => i);
  if (suspects === 0) return goals.map((goal) => ({ goal, ways: [] }));
  const kept = cached(probe);
  const [none = new Set()] = await kept([all]);
  const alone = await oneByOne(goals, none.size > 0 || all.some(mayWorsen) ? suspects : 0, kept);
  const inOrder = all.toSorted((a, b) => Number(mayWorsen(b)) - Number(mayWorsen(a)));
  const found: Causes[] = [];
  for (const cause of alone) {
    const isKept = async (without: Indexes) => (await kept([without]))[0]?.has(cause.goal) === true;
    const isTogether = cause.ways.length === 0 && none.has(cause.goal);
    const group = isTogether ? await suspectsTogether(inOrder, kept, isKept) : undefined;
    found.push(group === undefined ? cause : { ...cause, ways: [group.toSorted((a, b) => a - b)] });
  }
  return found;
}

/** Finds suspects that make a goal fail on their own. */
export async function oneByOne(goals: readonly string[], suspects: number, probe: Probe): Promise<Causes[]> {
  const all = Array.from({ length: suspects }, (_, i) => [i]);
  const kept = suspects === 0 ? [] : await probe(all);
  return goals.map((goal) => ({ goal, ways: all.filter((_, i) => kept[i]?.has(goal) === true) }));
}

/** Finds the suspects that must be left out together. */
async function suspectsTogether(
  all: Indexes,
  kept: Probe,
  isKept: (without: Indexes) => Promise<boolean>,
): Promise<Indexes> {
  const others = (i: number) => all.filter((other) => other !== i);
  await kept(all.map(others));
  const needed: number[] = [];
  for (const i of all) if (!(await isKept(others(i)))) needed.push(i);
  if (needed.length > 0 && (await isKept(needed))) return needed;
  // Some have an impact only in combination: put each back unless the goal then fails.
  let without = all;
  for (const i of all) {
    if (needed.includes(i)) continue;
    const fewer = without.filter((other) => other !== i);
    if (await isKept(fewer)) without = fewer;
  }
  return without;
}

/** Caches the outcome of each group. */
function cached(probe: Probe): Probe {
  const outcomes = new Map<string, ReadonlySet<string>>();
  const nameOf = (without: Indexes) => without.toSorted((a, b) => a - b).join();
  return async (groups) => {
    const fresh = groups.filter(
      (without, i) =>
        !outcomes.has(nameOf(without)) &&
        groups.findIndex((other) => nameOf(other) === nameOf(without)) === i,
    );
    if (fresh.length > 0) {
      const found = await probe(fresh.map((without) => without.toSorted((a, b) => a - b)));
      fresh.forEach((without, i) => void outcomes.set(nameOf(without), found[i] ?? new Set()));
    }
    return groups.map((without) => outcomes.get(nameOf(without)) ?? new Set());
  };
}

export const sameGroup = (a: Indexes, b: Indexes): boolean =>
  a.length === b.length && a.every((i) => b.includes(i));

/** All groups that some goal depends on, each once. */
export function groupsOf(causes: readonly Causes[]): (readonly number[])[] {
  const ways = causes.flatMap((cause) => cause.ways);
  return ways.filter((way, i) => ways.findIndex((other) => sameGroup(other, way)) === i);
}
