import { memberId } from "../../result/component-id.ts";
import { isJsonRecord, type JsonRecord } from "../../result/resolved.ts";
import { withoutUndefined } from "../../result/without-undefined.ts";
import { REPLICAS_MAX } from "../parts/databases.ts";
import type { Edit, Path } from "../problem.ts";
import { remove, set } from "./edit.ts";
import { allCampuses, campusFor } from "./places.ts";
import { listOf, namesAt, recordOf, stepsOf, type Translate, valueAt, wordOf } from "./written.ts";

const SYNONYMS = { readReplicas: "replicas", replicationLag: "lag" };

/** `replicas: [b, c]` or `replicas: 1`, together with the database's `replication` and `lag`, which belong to each replica. */
export const replicasAsMaps: Translate = ({ name, file }) => {
  const at = ["databases", name];
  const database = recordOf(valueAt(file, ...at));
  const {
    readReplicas,
    replicas = readReplicas,
    replication,
    replicationLag,
    lag = replicationLag,
  } = database;
  if (Object.entries(SYNONYMS).some((keys) => keys.every((key) => key in database))) return undefined;
  const sync = valueAt({ sync: true, async: false }, wordOf(replication));
  const listed = typeof replicas === "number" ? otherCampuses(replicas, database, file) : listOf(replicas);
  const isKnown =
    listed.length <= REPLICAS_MAX && listed.every((one) => typeof one === "string" || isJsonRecord(one));
  if (listed.length === 0 || !isKnown || (replication !== undefined && sync === undefined)) return undefined;
  const maps = listed.map((one) => {
    const replica = typeof one === "string" ? { in: campusFor(one, file) } : recordOf(one);
    return withoutUndefined({ ...replica, sync: replica.sync ?? sync, lag: replica.lag ?? lag });
  });
  const old = ["replication", "lag", ...Object.keys(SYNONYMS)].flatMap((key) =>
    key in database ? remove([...at, key]) : [],
  );
  const meaning = lag === undefined ? "" : ". Its `lag` delays reads, and loses no write";
  return {
    edits: [set([...at, "replicas"], maps), ...old],
    note: `each replica names its data centre, and is asynchronous without \`sync: true\`${meaning}`,
  };
};

/** Campuses for a number of replicas, in turn after that of the primary. */
function otherCampuses(replicas: number, { primary }: JsonRecord, file: JsonRecord): unknown[] {
  if (!Number.isInteger(replicas) || replicas < 1 || replicas > REPLICAS_MAX) return [];
  const campuses = allCampuses(file);
  const first = Math.max(0, campuses.indexOf(campusFor(wordOf(primary), file)));
  return Array.from({ length: replicas }, (_, i) => campuses[(first + 1 + i) % campuses.length]);
}

/** The `from` of a call that a database's `readFrom` means. */
const sourceOf = (file: JsonRecord, database: string): unknown => {
  const written = valueAt(file, "databases", database, "readFrom");
  return written === "replicas" ? "replica" : written;
};

export const readFromInCalls: Translate = ({ path, name, file }) => {
  const reads = namesAt(file, "databases", name, "reads").map((query) => memberId(name, query));
  const from = sourceOf(file, name);
  const calls = stepsOf(file).flatMap(({ path: at, step }) =>
    reads.includes(wordOf(step.call)) && !("from" in step) ? set(at, { ...step, from }) : [],
  );
  return { edits: [remove(path), ...calls] };
};

/** The query that a hint gives a database without one of its kind. */
const EXAMPLES = { read: { wait: "2ms" }, write: { wait: "5ms" } };
const VERBS = ["read", "write"] as const;

interface Step {
  readonly path: Path;
  readonly step: JsonRecord;
}

/** Steps with `read` or `write` as calls of a named database; undefined if the database has several queries to choose from. */
function stepsAsCalls(steps: readonly Step[], database: string, file: JsonRecord) {
  const edits: Edit[] = [];
  const examples: Edit[] = [];
  for (const verb of VERBS) {
    const own = steps.filter(({ step }) => verb in step);
    if (own.length === 0) continue;
    const at = ["databases", database, `${verb}s`];
    const [query, ...others] = namesAt(file, ...at);
    if (others.length > 0) return undefined;
    if (query === undefined) examples.push(set(at, { [verb]: [EXAMPLES[verb]] }));
    for (const { path, step } of own) {
      const { [verb]: pages, ...rest } = step;
      // The rows of a write are one commit, and only services choose an instance.
      const times = verb === "read" && typeof pages === "number" && pages !== 1 ? pages : undefined;
      const from = verb === "read" && path[0] === "services" ? sourceOf(file, database) : undefined;
      edits.push(
        set(path, withoutUndefined({ call: memberId(database, query ?? verb), times, from, ...rest })),
      );
    }
  }
  const example = examples.length === 0 ? "" : ". The time of a new query is only an example";
  return { edits: [...edits, ...examples], note: `to use ${database}, call one of its queries${example}` };
}

/** `write: orders` */
export const stepAsCall: Translate = ({ here, value, beside, file }) =>
  namesAt(file, "databases").includes(wordOf(value))
    ? stepsAsCalls([{ path: here, step: beside }], wordOf(value), file)
    : undefined;

/** `database: orders` of a service. Its steps `read: 2` and `write: 1` would go to the database of the sets. */
export const databaseInSteps: Translate = ({ path, name, value, file }) => {
  if (!namesAt(file, "databases").includes(wordOf(value))) return undefined;
  const steps = stepsOf(file).filter(
    ({ service, step }) => service === name && VERBS.some((verb) => typeof step[verb] === "number"),
  );
  const hint = stepsAsCalls(steps, wordOf(value), file);
  return hint && { ...hint, edits: [remove(path), ...hint.edits] };
};
