import { group } from "d3-array";
import { ELEMENT, keyName, NAMED } from "../../src/scenario/reference/key-defaults.ts";
import {
  allKeys,
  factsOf,
  isKindKey,
  type Key,
  LAB,
  sharedKeys,
} from "../../src/scenario/reference/key-list.ts";
import { code, linkTo, table } from "./markdown.ts";

const HEAD = ["key", "meaning", "type", "default", "example"];
/** In `faults` and `budgets`, the position of the kind in a path. */
const KIND = 2;

/** The blocks of the page on keys. */
export function keysPage(): string[] {
  const keys = allKeys().filter(({ path }) => path[0] !== "faults" && path[0] !== "budgets");
  const all = [...group(keys, ({ path }) => path[0] ?? "")];
  const sections = all.filter(([, own]) => own.some(({ path }) => path.length > 1));
  const single = all.flatMap((section) => (sections.includes(section) ? [] : section[1]));
  const seen = new Map<string, string>();
  return [
    "# Keys",
    `These are the keys of scenario files; [faults](faults.md) and [budgets](budgets.md) have their own pages. [Scenario files](scenario-files.md)
shows how the keys fit together, and [how to write each type](scenario-files.md#quantities). \`hongbao keys services.queue\` prints an entry in
the terminal, with the source of its default.`,
    `- \`${NAMED}\` is a name that you choose, and \`${ELEMENT}\` is an element of a list.
- The default applies under both \`defaults: gala\` and \`defaults: neutral\`, unless the table gives one for each.
- An optional map, such as a call's \`breaker\`, is off until you write it. Its defaults and required keys apply once you do.
- An example only shows the notation. It is not a recommendation.`,
    `Sections: ${sections.map(([name]) => linkTo(name)).join(", ")}.`,
    "## Top level",
    ...table(
      HEAD,
      single.map((key) => rowOf(key, 0)),
    ),
    ...sections.flatMap(([name, own]) => [
      `## ${name}`,
      ...(name === LAB ? ["These keys are at the top level of [a file with `kind: lab`](labs.md)."] : []),
      ...table(HEAD, rowsBelow(own, 1, seen)),
    ]),
  ];
}

/** A group of keys with at least this many rows is described only once. */
const REPEATED_MIN = 4;

/** Rows for keys whose paths agree in their first `depth` parts. `seen` has the places of the groups that the page already describes. */
function rowsBelow(keys: readonly Key[], depth: number, seen: Map<string, string>): string[][] {
  const [first] = keys;
  if (first === undefined) return [];
  const place = first.path.slice(0, depth);
  const from = place[0] === LAB ? 1 : 0;
  // Only the default kind differs between choices that are otherwise alike.
  const facts = keys
    .map(
      (key) =>
        `${key.path.slice(depth)} ${isKindKey(key) && key.path.length === depth + 2 ? "" : factsOf(key)}`,
    )
    .join();
  const isChoice = keys.every(({ path }) => path[depth]?.includes("="));
  const earlier = seen.get(facts);
  if (earlier !== undefined && keys.length >= REPEATED_MIN)
    return [
      [nameOf(place.slice(from)), `The same keys as ${earlier}`, "", isChoice ? defaultOf(first) : "", ""],
    ];
  const shared = isChoice ? sharedKeys(keys, depth) : [];
  const common = shared.filter(({ path }) => path[depth] === first.path[depth]);
  const members = group(
    keys.filter((key) => !shared.includes(key)),
    ({ path }) => path[depth],
  );
  seen.set(facts, nameOf(place));
  return [
    ...common.map((key) => rowOf({ ...key, path: key.path.filter((_, i) => i !== depth) }, from)),
    ...[...members].flatMap(([name, own]) =>
      name === undefined ? own.map((key) => rowOf(key, from)) : rowsBelow(own, depth + 1, seen),
    ),
  ];
}

/** The blocks of the page on faults. */
export function faultsPage(): string[] {
  const keys = allKeys().filter(({ path }) => path[0] === "faults");
  return [
    "# Faults",
    "A fault disturbs a component of the system at a given time. `hongbao keys faults` prints this list in the terminal.",
    '```yaml\nfaults:\n  - {kind: cutLine, line: sz-sh-main, at: "22:30:30", for: 30s}\n```',
    "[Scenario files](scenario-files.md#faults) explains how to name faults and refer to them.",
    ...kindBlocks(
      keys,
      sharedKeys(keys, KIND),
      ["kind", "what it does, and which components it affects"],
      "faults",
    ),
  ];
}

/** The blocks of the page on budgets. */
export function budgetsPage(): string[] {
  const keys = allKeys().filter(({ path }) => path[0] === "budgets");
  const isLimit = ({ path }: Key) => /^(?:m(?:ax|in)|max\w+By)$/.test(path.at(-1) ?? "");
  const isPeriod = ({ path }: Key) => path.length > KIND + 2;
  const latency = keys.filter(({ path }) => path[KIND] === "figure=latency");
  // Limits and periods are described once. Each figure keeps a row with the type of its limits, and one for each way to give a period.
  const brief = keys.flatMap((key, i): Key[] => {
    const name = key.path[KIND + 1] ?? "";
    const at = key.path.slice(0, KIND + 1);
    if (isLimit(key))
      return name === "max" ? [{ ...key, path: [...at, "max`, `min"], meaning: "[Limits](#limits)" }] : [];
    if (!isPeriod(key)) return [key];
    if (keys[i - 1]?.path[KIND + 1] === name) return [];
    const example = code(`{${key.path.at(-1)}: ${key.example.replaceAll("`", "")}}`);
    return [
      {
        ...key,
        path: [...at, name],
        meaning: "[Periods](#periods)",
        type: "map",
        gala: "the whole run",
        example,
      },
    ];
  });
  return [
    "# Budgets",
    "A budget is a limit on a metric of a run, like an SLO or a threshold of k6. The key `figure` names the metric. `hongbao keys budgets` prints this list in the terminal.",
    "```yaml\nbudgets:\n  - {id: grab-fast, figure: latency, step: grab, max: 3s}\n```",
    "[Scenario files](scenario-files.md#budgets) explains which requests count, and [Check budgets in CI](../how-to/ci.md) how to get a verdict.",
    ...kindBlocks(brief, sharedKeys(brief, KIND), ["metric (`figure`)", "meaning"], "budgets"),
    "## Limits",
    "These keys have the unit of the budget's metric. The examples are for a latency.",
    ...table(
      HEAD,
      latency.filter(isLimit).map((key) => rowOf(key, KIND + 1)),
    ),
    "## Periods",
    ...table(
      HEAD,
      latency.filter(isPeriod).map((key) => rowOf(key, KIND + 1)),
    ),
  ];
}

/** An overview of kinds, the keys that they share, and a section for each kind. */
function kindBlocks(
  keys: readonly Key[],
  shared: readonly Key[],
  head: readonly string[],
  what: string,
): string[] {
  const kindOf = ({ path }: Key) => path[KIND]?.split("=")[1] ?? "";
  const kinds = keys.filter(isKindKey);
  const tableOf = (all: readonly Key[], kind: Key | undefined) =>
    table(
      HEAD,
      all.filter(({ path }) => path[KIND] === kind?.path[KIND]).map((key) => rowOf(key, KIND + 1)),
    );
  const own = keys.filter((key) => !shared.includes(key) && !isKindKey(key));
  return [
    ...table(
      head,
      kinds.map((kind) => [linkTo(kindOf(kind)), kind.meaning]),
    ),
    `## Keys of all ${what}`,
    ...tableOf(shared, kinds[0]),
    ...kinds.flatMap((kind) => [`## ${kindOf(kind)}`, `${kind.meaning}.`, ...tableOf(own, kind)]),
  ];
}

/** @param from the number of the path's parts that the heading already names */
function rowOf(key: Key, from: number): string[] {
  const path = key.path.slice(from);
  const name = nameOf(isKindKey(key) ? path.filter((_, i) => i !== path.length - 2) : path);
  return [name, key.meaning, key.type, defaultOf(key), key.example];
}

/** "`overload.target` with `kind: codel`" */
function nameOf(path: readonly string[]): string {
  const kinds = path.filter((part) => part.includes("=")).map((part) => code(part.replace("=", ": ")));
  return [code(keyName(path.filter((part) => !part.includes("=")))), ...kinds].join(" with ");
}

function defaultOf({ gala = "required", neutral }: Key): string {
  return neutral === undefined ? gala : `**gala:** ${gala}. **neutral:** ${neutral}`;
}
