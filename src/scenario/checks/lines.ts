import { contradiction, type Finding, type KeyPath } from "../finding.ts";
import type { Scenario } from "../scenario.ts";

type Pair = readonly [string, string];

/** Every two regions must have exactly one route, and a route must use each line. */
export function checkLines(scenario: Scenario): Finding[] {
  const { routes } = scenario;
  return [
    ...checkRoutes(scenario),
    ...routes.flatMap((_, i) => checkVia(i, scenario)),
    ...routes.flatMap((_, i) => checkQuality(i, scenario)),
    ...checkCoverage(scenario),
    ...checkUse(scenario),
  ];
}

function checkRoutes({ routes, lines, regions }: Scenario): Finding[] {
  const numbers = new Map(lines.map(({ id }, i) => [id, i]));
  const ids = new Set(regions.map(({ id }) => id));
  const ofLines = idPaths("lines", lines.length);
  return routes.flatMap((route, index) =>
    route.lines.flatMap((id, i): Finding[] => {
      const path: KeyPath = ["routes", index, "lines", i];
      const at = numbers.get(id);
      const line = at === undefined ? undefined : lines[at];
      if (at === undefined || line === undefined) return [];
      if (route.lines.indexOf(id) < i)
        return [{ path, complaint: { kind: "duplicate", expected: "each line once" }, uses: [] }];
      const [a, b] = line.between;
      // Invalid ends are reported by another check.
      const joins = a !== b && ids.has(a) && ids.has(b);
      if (!joins || keyOf(line.between) === keyOf(route.between)) return [];
      const ends = `a line between ${route.between.join(" and ")}`;
      const uses = [...ofLines, ["lines", at, "between"], ["routes", index, "between"]];
      return [contradiction(path, ends, uses)];
    }),
  );
}

/** A detour must lead through a third region. */
function checkVia(index: number, { routes }: Scenario): Finding[] {
  const route = routes[index];
  if (route === undefined) return [];
  return route.via.flatMap((id, i): Finding[] => {
    const path: KeyPath = ["routes", index, "via", i];
    if (route.via.indexOf(id) < i)
      return [{ path, complaint: { kind: "duplicate", expected: "each region once" }, uses: [] }];
    if (!route.between.includes(id)) return [];
    return [contradiction(path, "a region at neither end of the route", [["routes", index, "between"]])];
  });
}

function checkQuality(index: number, { routes }: Scenario): Finding[] {
  const quality = routes[index]?.quality;
  if (quality?.kind !== "probes") return [];
  const at: KeyPath = ["routes", index, "quality"];
  const findings: Finding[] = [];
  if (quality.window < quality.every)
    findings.push(
      contradiction([...at, "window"], "at least the time between two probes", [[...at, "every"]]),
    );
  if (quality.clear >= quality.brown)
    findings.push(contradiction([...at, "clear"], "a share below that of `brown`", [[...at, "brown"]]));
  return findings;
}

/** Two regions without a route could not communicate. A second route would never be used. */
function checkCoverage({ regions, routes, lines }: Scenario): Finding[] {
  const uses: KeyPath[] = [
    ...idPaths("regions", regions.length),
    ...routes.map((_, i) => ["routes", i, "between"]),
  ];
  const joined = new Set<string>();
  const doubles = routes.flatMap(({ between }, i) => {
    const key = keyOf(between);
    const isDouble = joined.has(key);
    joined.add(key);
    return isDouble ? [contradiction(["routes", i, "between"], "one route between two regions", uses)] : [];
  });
  const withLine = new Set(lines.map(({ between }) => keyOf(between)));
  const missing = regions.flatMap(({ id: a }, i) =>
    regions.slice(i + 1).flatMap(({ id: b }) => {
      const key = keyOf([a, b]);
      if (a === b || joined.has(key)) return [];
      const missing = withLine.has(key) ? "route" : "line";
      return [contradiction([`${missing}s`], `a ${missing} between ${a} and ${b}`, uses, "none")];
    }),
  );
  return [...doubles, ...missing];
}

function checkUse({ lines, routes }: Scenario): Finding[] {
  const used = new Set(routes.flatMap((route) => route.lines));
  return lines.flatMap(({ id }, i) =>
    used.has(id) ? [] : [contradiction(["lines", i, "id"], "a line that a route uses", [["routes"]])],
  );
}

/** A key for two regions, independent of their order. */
function keyOf([a, b]: Pair): string {
  return a < b ? `${a} ${b}` : `${b} ${a}`;
}

function idPaths(list: string, length: number): KeyPath[] {
  return Array.from({ length }, (_, i) => [list, i, "id"]);
}
