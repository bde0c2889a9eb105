import { NOBODY } from "../../kernel/waiting-lines.ts";
import { queryKind, sourcesOfCalls } from "../../scenario/databases/queries.ts";
import { accessToDatabase, readsAfterWrites } from "../../scenario/databases/rereads.ts";
import { READ_SOURCES } from "../../scenario/parts/services.ts";
import { kindsCalled } from "../../scenario/services/work.ts";
import { PART_WINDOW_MS } from "../../scenario/windows.ts";
import type { RegionIndex, TaskSlot } from "../base/numbers.ts";
import { FIRST_OWN } from "../base/step.ts";
import { TASK_HURT } from "../services/tasks.ts";
import { Endpoints } from "./endpoints.ts";
import { emptyJournal, NO_STEP } from "./journal.ts";
import { Primary, type PrimaryOptions } from "./primary.ts";

/** What a database needs of the region's services. Its instances are their groups of servers from `firstGroup` on. */
export type DatabaseHost = Omit<PrimaryOptions, "scenario" | "topology"> & { firstGroup: number };

interface DatabaseOptions extends PrimaryOptions, DatabaseHost {
  region: RegionIndex;
  /** The end of the warm-up [ms]. */
  fromMs: number;
}

/** A named database, as one region has it: its callers' endpoints, and the reads and commits of the instances here. */
export class NamedDatabase {
  readonly journal = emptyJournal();
  readonly endpoints: Endpoints;
  private readonly options: DatabaseOptions;
  /** By term; undefined if its primary is in another region. */
  private readonly primaries: readonly (Primary | undefined)[];
  /** By kind of work: whether it writes, and whether it reads for users who may have written before. */
  private readonly isWrite: readonly boolean[];
  private readonly isReread: readonly boolean[];
  private readonly hasRereads: boolean;
  /** By calling service: the numbers of the sources that it uses. */
  private readonly sources: readonly (readonly number[])[];

  constructor(options: DatabaseOptions) {
    const { sim, topology, scenario, region } = options;
    this.options = options;
    this.endpoints = new Endpoints(sim, topology, scenario, region);
    this.primaries = topology.terms.map(({ primary }, term) =>
      topology.instances[primary].region === region ? new Primary(options, term) : undefined,
    );
    this.journal.logs.push(...this.primaries.flatMap((primary) => primary?.log ?? []));
    this.isWrite = kindsCalled(scenario).map((kind) => queryKind(scenario, kind) === "writes");
    const rereads = readsAfterWrites(scenario, accessToDatabase(scenario, topology.name)).map(
      ({ operation }) => operation.call,
    );
    this.isReread = kindsCalled(scenario).map((kind) => rereads.includes(kind));
    this.hasRereads = rereads.length > 0;
    this.sources = Object.keys(scenario.services ?? {}).map((caller) =>
      Array.from(sourcesOfCalls(scenario, caller, topology.name), (source) => READ_SOURCES.indexOf(source)),
    );
  }

  /** Chooses the instance for a try of a caller in this region. A hedge avoids the instance of the first try. */
  route(task: TaskSlot): void {
    const { tasks, firstGroup } = this.options;
    const twin = tasks.twinOf(task);
    const busy = twin === NOBODY ? NOBODY : tasks.group[twin] - firstGroup;
    tasks.group[task] = firstGroup + this.endpoints.choose(tasks.source[task], tasks.origin[task], busy);
  }

  /** A caller in this region begins a try. */
  tried(task: TaskSlot): void {
    if (this.writes(task)) this.journal.triedMs.push(this.options.sim.now);
  }

  /** Whether the instance that was chosen for a try no longer gets such queries. */
  isMisrouted(task: TaskSlot): boolean {
    const { tasks, firstGroup } = this.options;
    const instances = this.endpoints.instancesFor(tasks.source[task], tasks.origin[task]);
    return !instances.includes(tasks.group[task] - firstGroup);
  }

  /** A caller in this region has a good answer in time. */
  succeeded(task: TaskSlot): void {
    if (this.writes(task)) this.journal.succeededMs.push(this.options.sim.now);
  }

  writes(task: TaskSlot): boolean {
    return this.isWrite[this.options.tasks.kind[task]];
  }

  /** Whether a service's server in a location sends queries to an instance now. */
  isCalled(service: number, location: number, instance: number): boolean {
    return this.sources[service].some((source) =>
      this.endpoints.instancesFor(source, location).includes(instance),
    );
  }

  read(task: TaskSlot): void {
    const { sim, tasks, firstGroup, fromMs } = this.options;
    if (sim.now < fromMs) return;
    const { reads, rereads } = this.journal;
    const window = Math.floor((sim.now - fromMs) / PART_WINDOW_MS);
    const step = tasks.step[task] < FIRST_OWN || tasks.isOfMessage[task] === 1 ? NO_STEP : tasks.step[task];
    const counts = reads.get(step) ?? [];
    if (counts.length === 0) reads.set(step, counts);
    while (counts.length <= window) counts.push(0);
    counts[window]++;
    if (!this.isReread[tasks.kind[task]] || tasks.step[task] < FIRST_OWN || this.isAtPrimary(task)) return;
    rereads.atMs.push(sim.now);
    rereads.step.push(step);
    rereads.user.push(tasks.user[task]);
    rereads.instance.push(tasks.group[task] - firstGroup);
  }

  /** Commits a task's write; false if the task has to wait. A former primary is fenced: writes that still reach it fail. */
  commit(task: TaskSlot): boolean {
    const { tasks } = this.options;
    if (!this.isAtPrimary(task)) {
      tasks.flags[task] |= TASK_HURT;
      return true;
    }
    const user = this.hasRereads && tasks.step[task] >= FIRST_OWN ? tasks.user[task] : -1;
    return (this.primaries[this.endpoints.term] as Primary).commit(task, user);
  }

  private isAtPrimary(task: TaskSlot): boolean {
    const { tasks, topology, firstGroup } = this.options;
    return tasks.group[task] - firstGroup === topology.terms[this.endpoints.term].primary;
  }
}
