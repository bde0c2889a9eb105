import { least } from "d3-array";
import { memberId } from "../../../../result/component-id.ts";
import { isJsonRecord, type JsonRecord } from "../../../../result/resolved.ts";
import { type EditedText, memberOf, type Path } from "../../../../scenario/edit/edited-text.ts";
import { InputError } from "../../../../scenario/input-error.ts";
import { idcIds } from "../../../../scenario/names.ts";
import type { Scenario } from "../../../../scenario/scenario.ts";
import { NEW_FAILOVER } from "./blueprints.ts";
import { hasCall, isWrite, ownWork, rarestFirst, removeStep, stepsIn, targetOf, worksOf } from "./calls.ts";
import { unusedName } from "./names.ts";

/** The steps below a path that call a database. */
export const queriesIn = (file: EditedText, path: Path, database: string) =>
  stepsIn(file.value(path), path).filter(({ step }) => targetOf(step) === database);

/** Lets a service write to a database, or only read. @param request by default all kinds that call the database */
export function setWrites(
  file: EditedText,
  service: string,
  database: string,
  request: string | undefined,
  writes: boolean,
): void {
  const works =
    request === undefined
      ? worksOf(file, ["services", service])
      : [ownWork(file, service, database, request)];
  const [query] = file.keys("databases", database, writes ? "writes" : "reads");
  const step = { call: memberId(database, String(query)) };
  for (const work of works.filter((path) => hasCall(file.value(path), database))) {
    const queries = queriesIn(file, work, database);
    const written = queries.filter((one) => isWrite(file, one.step));
    if (written.length === (writes ? 0 : queries.length)) file.add(work, step);
    if (!writes) for (const { path } of written.reverse()) removeStep(file, path);
  }
}

/** Without a write, a failover would have nothing to delay or lose. The rarest requests are mostly those that write. */
export const addFirstWrite = (file: EditedText, service: string, database: string): void =>
  setWrites(file, service, database, rarestFirst(file, service, database)[0], true);

/** Keys that mean the same for a service and for a database. */
const MACHINE = ["threads", "queue", "cores", "nodeCores", "crowding", "maxConnections"];

/** Moves a service that stands for a database to `databases`, where it can have replicas. Its work becomes reads, and its callers write, too. */
function makeDatabase(file: EditedText, name: string, { regions }: Scenario): void {
  const { is: _, does, servers = 1, ...machine } = file.value(["services", name]) as JsonRecord;
  const [[place, count] = [], ...further] = isJsonRecord(servers)
    ? Object.entries(servers)
    : [[undefined, servers] as const];
  const foreign = Object.keys(machine).filter((key) => !MACHINE.includes(key));
  if (count !== 1 || further.length > 0) foreign.push("servers");
  if (foreign.length > 0)
    throw new InputError(
      `${name} is a service with ${foreign.join(" and ")}, so it cannot have replicas. Add a new database instead.`,
    );
  const reads = isJsonRecord(does) ? does : { read: does };
  const writes = { [unusedName(Object.keys(reads), "write")]: Object.values(reads)[0] };
  const primary = regions.find(({ id }) => id === place)?.campuses[0] ?? place;
  file.remove(["services", name]);
  file.set(["databases", name], { primary, ...machine, reads, writes });
  for (const { step, path } of stepsIn(file.value(), []))
    for (const key of ["call", "calls"])
      if (step[key] === name) file.set([...path, key], memberId(name, "read"));
  for (const service of file.keys("services")) addFirstWrite(file, service, name);
}

/** Adds a replica where it protects most: in the region, and there in the zone, with the fewest instances. */
export function addReplica(file: EditedText, scenario: Scenario, name: string): void {
  const path = ["databases", name];
  if (file.value(path) === undefined) makeDatabase(file, name, scenario);
  const replicas = file.items(...path, "replicas").map((replica) => memberOf(replica, "in"));
  const taken = [file.value([...path, "primary"]) ?? idcIds(scenario)[0], ...replicas];
  const instancesIn = (zones: readonly unknown[]) => taken.filter((zone) => zones.includes(zone)).length;
  const region = least(scenario.regions, ({ campuses }) => instancesIn(campuses));
  file.add([...path, "replicas"], { in: least(region?.campuses ?? [], (zone) => instancesIn([zone])) });
  if (replicas.length === 0) file.set([...path, "failover"], NEW_FAILOVER.database);
}

export function removeReplica(file: EditedText, name: string, index: number): void {
  const path = ["databases", name];
  file.remove([...path, "replicas", index]);
  const left = file.items(...path, "replicas");
  if (left.length === 0)
    for (const key of ["failover", "promotion", "ackTimeout"]) file.remove([...path, key]);
  if (!left.some((replica) => memberOf(replica, "sync") === true))
    file.remove([...path, "promotion", "candidates"]);
  readPrimaryIfAlone(file, name);
}

/** Reads from a replica are an error if no replica serves any. */
export function readPrimaryIfAlone(file: EditedText, name: string): void {
  if (file.items("databases", name, "replicas").some((replica) => memberOf(replica, "reads") !== false))
    return;
  for (const { step, path } of queriesIn(file, ["services"], name))
    if (step.from === "replica") file.remove([...path, "from"]);
}
