import { greatest, max, range, sum } from "d3-array";
import { hasTrait } from "../../result/fault-traits.ts";
import type { Span } from "../../result/span.ts";
import { ackTimeoutMs } from "../../scenario/databases/ack-timeout.ts";
import {
  firstRoles,
  type Instance,
  instancesHit,
  instancesOf,
  type Roles,
  replaySlowdown,
  stopsAnswers,
} from "../../scenario/databases/instances.ts";
import { activeFaults, periodOfFault } from "../../scenario/names.ts";
import type { DatabaseSpec } from "../../scenario/parts/databases.ts";
import { locationOfCampus } from "../../scenario/places/locations.ts";
import { expectedWrites } from "../../scenario/reasoning/flow/expected-writes.ts";
import type { Fault, Scenario } from "../../scenario/scenario.ts";
import { NO_LIMIT } from "../../scenario/units/unit.ts";
import { NEVER } from "../base/never.ts";
import type { RegionIndex } from "../base/numbers.ts";
import { CUT, Path, type Paths } from "../network/paths.ts";
import { during, Steps, turnsOf } from "../network/step-function.ts";
import { LogPath } from "./log-path.ts";

/** The period in which an instance is the primary. It begins when the term before it ends, so no two instances take writes at once. */
export interface Term extends Span {
  readonly primary: number;
  readonly roles: Roles;
  /** When the previous primary failed [ms]. */
  readonly failedMs: number;
  /** The replicas that took part in the promotion. The new primary begins with all that any of them has received. */
  readonly heirs: readonly number[];
  /** Whether the database has synchronous replicas, but none with every acknowledged write was there to be promoted. */
  readonly isOutOfSync: boolean;
}

/** A failover that was due, but that a rule of `promotion` forbade. */
export interface Refusal {
  readonly atMs: number;
  readonly failedMs: number;
  readonly rule: "candidates" | "lagMax";
}

/** A moment at which `promotion.lagMax` decides on a failover. */
export interface LagCheck {
  /** Identifies the check among those of all databases. */
  readonly id: string;
  readonly atMs: number;
  readonly failedMs: number;
  /** The replicas that the other rules allow. */
  readonly candidates: readonly number[];
}

/** The findings of rehearsals of a run, and the time and scale that it simulates. */
export interface Rehearsed {
  /** By the id of a lag check: the simulated writes that the replicas lack. Without it, they are estimated from the traffic. */
  readonly lackedWrites?: Readonly<Record<string, number>> | undefined;
  readonly startMs: number;
  readonly endMs: number;
  readonly k: number;
}

/** Which instances of a database run, reach each other and lead, during the whole run. It follows from the faults, so all regions agree. */
export class Topology {
  readonly name: string;
  readonly spec: DatabaseSpec;
  readonly instances: readonly Instance[];
  readonly locations: readonly number[];
  /** By instance: 1 while it is lost or starts. */
  readonly down: readonly Steps[];
  /** By instance: 1 while it answers nothing, because it is down or for any other reason. */
  readonly silent: readonly Steps[];
  /** By instance: 1 while it answers, and its region reaches it. */
  readonly usable: readonly Steps[];
  /** By instance: 1 while it may lead; empty without a failover. */
  readonly fit: readonly Steps[];
  readonly terms: readonly Term[];
  readonly refusals: Refusal[] = [];
  /** The lag checks that no rehearsal has measured yet. They promote nothing. */
  readonly openChecks: LagCheck[] = [];
  private readonly rehearsed: Rehearsed;
  private readonly paths: Paths;
  private readonly scenario: Scenario;

  constructor(name: string, spec: DatabaseSpec, scenario: Scenario, paths: Paths, rehearsed: Rehearsed) {
    this.rehearsed = rehearsed;
    this.name = name;
    this.spec = spec;
    this.paths = paths;
    this.scenario = scenario;
    this.instances = instancesOf(scenario, spec);
    this.locations = this.instances.map(({ campus }) => locationOfCampus(scenario, campus));
    const periods = (instance: number, test: (fault: Fault) => boolean) =>
      this.faultsOf(instance).filter(test).map(periodOfFault);
    const untilStarted = (outages: readonly Span[]) =>
      outages.map(({ fromMs, toMs }) => ({ fromMs, toMs: toMs + spec.start.takes }));
    const causes = this.locations.map((location, i) => ({
      lost: untilStarted(paths.lost[location].periodsOf(1)),
      crashed: during(untilStarted(periods(i, (fault) => hasTrait(fault, "stops servers")))).periodsOf(1),
      stopped: periods(i, stopsAnswers),
    }));
    this.down = causes.map(({ lost, crashed }) => during([...lost, ...crashed]));
    this.silent = causes.map(({ lost, crashed, stopped }) => during([...lost, ...crashed, ...stopped]));
    this.usable = this.instances.map(({ region }, i) => this.answers(i, region));
    this.fit = spec.failover === undefined ? [] : this.fitness(this.usable);
    const { primaryStartTimeout = 0 } = spec;
    // While a crashed primary restarts, its machine keeps the lead.
    const alive = causes.map(({ lost, crashed, stopped }, i) => {
      const overdue = crashed
        .map(({ fromMs, toMs }) => ({ fromMs: fromMs + primaryStartTimeout, toMs }))
        .filter(({ fromMs, toMs }) => fromMs < toMs);
      return this.answers(i, this.instances[i].region, during([...lost, ...overdue, ...stopped]));
    });
    this.terms = this.elect(primaryStartTimeout === 0 ? this.fit : this.fitness(alive));
  }

  /** 1 while calls from a region get answers from an instance. */
  answers(instance: number, region: RegionIndex, silent = this.silent[instance]): Steps {
    const location = this.locations[instance];
    const ways = [region, this.instances[instance].region].flatMap((edge) => [
      this.paths.between(edge, location),
      this.paths.between(location, edge),
    ]);
    return new Steps(turnsOf([silent, ...ways]), (atMs) =>
      Number(silent.at(atMs) === 0 && ways.every((path) => path.works(atMs))),
    );
  }

  /** The factor by which faults lengthen the time that an instance needs to apply a write. */
  replaySlowness(instance: number): Steps {
    const faults = this.faultsOf(instance).filter((fault) => replaySlowdown(fault) !== 1);
    const active = faults.map((fault) => during([periodOfFault(fault)]));
    return new Steps(turnsOf(active), (atMs) =>
      faults.reduce((all, fault, i) => (active[i].at(atMs) === 1 ? all * replaySlowdown(fault) : all), 1),
    );
  }

  private faultsOf(instance: number): Fault[] {
    const { name, scenario } = this;
    return activeFaults(scenario).filter(
      (fault) =>
        "service" in fault && fault.service === name && instancesHit(scenario, fault).includes(instance),
    );
  }

  /** The path of replication between two instances. It needs both, and works only during the term. */
  path({ fromMs, toMs }: Span, from: number, to: number): Path {
    const network = this.paths.between(this.locations[from], this.locations[to]);
    const ends = [this.silent[from], this.silent[to]];
    return new Path([fromMs, toMs, ...turnsOf([network, ...ends])], (atMs) =>
      atMs < fromMs || atMs >= toMs || ends.some((silent) => silent.at(atMs) === 1) ? CUT : network.at(atMs),
    );
  }

  /** The path of replication as a log's connection takes it. */
  logPath(term: Span, from: number, to: number): Path {
    const path = this.path(term, from, to);
    return this.scenario.network.resend === "tcp"
      ? new LogPath(path, [this.silent[from], this.silent[to]])
      : path;
  }

  /**
   * The terms of all primaries of the run. A primary that has been unfit for the time `failover` is replaced by the fit replica that has
   * received most writes, unless the rules of `promotion` forbid it.
   *
   * @param keepsLead by instance: 1 while it is fit, or may still restart
   */
  private elect(keepsLead: readonly Steps[]): Term[] {
    const { failover, promotion } = this.spec;
    let term: Term = {
      fromMs: -NEVER,
      toMs: NEVER,
      primary: 0,
      roles: firstRoles(this.spec),
      failedMs: -NEVER,
      heirs: [],
      isOutOfSync: false,
    };
    if (failover === undefined) return [term];
    const instances = range(this.instances.length);
    const { fit } = this;
    // A failover is tried when it becomes due, and again whenever an instance changes: a replica that has returned may now be allowed.
    const dueMs = keepsLead.flatMap(({ fromMs }) => Array.from(fromMs, (ms) => ms + failover));
    const triesMs = Float64Array.from([...dueMs, ...turnsOf(fit)]).sort();
    const endedTerms: Term[] = [];
    // By instance: it has the writes that were made until this time.
    let receivedMs = instances.map(() => -NEVER);
    // The writes until this time may have been acknowledged in earlier terms.
    let inheritedMs = -NEVER;
    for (const atMs of triesMs) {
      const lead = keepsLead[term.primary];
      const isDue = lead.at(atMs) === 0 && atMs >= lead.sinceMs(atMs) + failover;
      const candidates = instances.filter((i) => fit[i].at(atMs) === 1);
      if (!isDue || candidates.length === 0 || candidates.includes(term.primary)) continue;

      const oldTerm = { ...term, toMs: atMs };
      const failedMs = fit[oldTerm.primary].sinceMs(atMs);
      receivedMs = receivedMs.map((ms, i) =>
        Math.max(ms, lastSentMs(this.logPath(oldTerm, oldTerm.primary, i))),
      );
      const heardMs = this.lastHeardMs(oldTerm, receivedMs);
      const acknowledgedMs = Math.max(heardMs, inheritedMs);
      // The synchronous replicas that are sure to have every acknowledged write.
      const inSync = this.wasAlone(oldTerm, heardMs, failedMs)
        ? []
        : candidates.filter((i) => oldTerm.roles[i]?.sync && receivedMs[i] >= acknowledgedMs);
      const allowed = promotion?.candidates === "sync" ? inSync : candidates;
      const primary = greatest(allowed, (i) => receivedMs[i]);
      if (primary === undefined) {
        this.refuse({ atMs, failedMs, rule: "candidates" });
        continue;
      }
      if (inSync.length === 0 && this.lacksTooMuch(oldTerm, receivedMs[primary], failedMs, allowed)) {
        this.refuse({ atMs, failedMs, rule: "lagMax" });
        continue;
      }

      // Writes that the new primary lacks are gone, even on the instances that had them.
      const keptUntilMs = receivedMs[primary];
      receivedMs = receivedMs.map((ms) => Math.min(ms, keptUntilMs));
      inheritedMs = Math.min(acknowledgedMs, keptUntilMs);
      endedTerms.push(oldTerm);
      term = this.termAfter(oldTerm, primary, failedMs, inSync.length > 0);
    }
    return [...endedTerms, term];
  }

  /** Records the first refusal after each failure of a primary. */
  private refuse(refusal: Refusal): void {
    if (this.refusals.at(-1)?.failedMs !== refusal.failedMs) this.refusals.push(refusal);
  }

  /** The term of a promoted replica. The old primary takes the role that this replica had. */
  private termAfter(oldTerm: Term, primary: number, failedMs: number, isAnyInSync: boolean): Term {
    const fromMs = oldTerm.toMs;
    const heirs = range(this.instances.length).filter(
      (i) =>
        i !== oldTerm.primary &&
        this.silent[i].at(fromMs) === 0 &&
        this.reaches(primary, this.locations[i], fromMs),
    );
    const roles = oldTerm.roles.with(oldTerm.primary, oldTerm.roles[primary]).with(primary, undefined);
    const isOutOfSync = !isAnyInSync && roles.some((role) => role?.sync);
    return { fromMs, toMs: NEVER, primary, roles, failedMs, heirs, isOutOfSync };
  }

  /**
   * Until when a synchronous replica can have confirmed the writes of a term [ms].
   *
   * @param receivedMs by instance: it has the writes until then
   */
  private lastHeardMs(term: Term, receivedMs: readonly number[]): number {
    const sync = range(term.roles.length).filter((i) => term.roles[i]?.sync);
    return (
      max(sync, (i) => Math.min(receivedMs[i], lastSentMs(this.logPath(term, i, term.primary)))) ?? -NEVER
    );
  }

  /** Whether a primary had stopped waiting for its synchronous replicas when it failed. If it was promoted without any, it never waited. */
  private wasAlone(term: Term, heardMs: number, failedMs: number): boolean {
    const ackTimeout = ackTimeoutMs(this.spec) ?? NEVER;
    return ackTimeout < NEVER && Math.max(term.fromMs, heardMs + ackTimeout) < failedMs;
  }

  /** Whether the candidates lack more than `promotion.lagMax` when a term would end. The best has the writes until `receivedMs` at most. */
  private lacksTooMuch(term: Term, receivedMs: number, failedMs: number, candidates: number[]): boolean {
    const { promotion: { lagMax = NO_LIMIT } = {}, logBytes } = this.spec;
    if (lagMax === NO_LIMIT) return false;
    const { lackedWrites, startMs, endMs, k } = this.rehearsed;
    const expected = Math.round(this.expectedWrites(term.primary, Math.max(0, receivedMs), failedMs));
    const isSimulated = Math.max(0, receivedMs) >= startMs && term.toMs <= endMs;
    if (lackedWrites === undefined || !isSimulated) return expected * logBytes > lagMax;
    const id = `${this.name} ${term.fromMs} ${term.toMs}`;
    if (!(id in lackedWrites)) {
      this.openChecks.push({ id, atMs: term.toMs, failedMs, candidates });
      return true;
    }
    // At a coarse scale, the count is only known to within one simulated write.
    const counted = k * lackedWrites[id];
    return Math.min(Math.max(expected, counted - (k - 1)), counted + (k - 1)) * logBytes > lagMax;
  }

  /** The writes that the traffic asks of a primary in a period, while it is usable. */
  private expectedWrites(primary: number, fromMs: number, toMs: number): number {
    return sum(this.usable[primary].periodsOf(1), (usable) =>
      expectedWrites(this.scenario, this.name, {
        fromMs: Math.max(usable.fromMs, fromMs),
        toMs: Math.min(usable.toMs, toMs),
      }),
    );
  }

  /** By instance: 1 while it may lead. It must be usable, and not cut off from a usable instance that reaches more campuses. */
  private fitness(usable: readonly Steps[]): Steps[] {
    const { paths, locations } = this;
    const campuses = range(paths.regionOf.length).filter((location) => paths.regionOf[location] !== location);
    const ways = locations.flatMap((from) => campuses.map((to) => paths.between(from, to)));
    const turnsMs = turnsOf([...usable, ...paths.gone, ...ways]);
    const votes = usable.map(
      (own, i) =>
        new Steps(
          turnsMs,
          (atMs) =>
            own.at(atMs) *
            campuses.filter((to) => paths.isPresent(to, atMs) && this.reaches(i, to, atMs)).length,
        ),
    );
    return votes.map(
      (own, i) =>
        new Steps(turnsMs, (atMs) =>
          Number(
            own.at(atMs) > 0 &&
              votes.every(
                (other, j) => other.at(atMs) <= own.at(atMs) || this.reaches(i, locations[j], atMs),
              ),
          ),
        ),
    );
  }

  private reaches(instance: number, location: number, atMs: number): boolean {
    return this.paths.between(this.locations[instance], location).at(atMs) !== CUT;
  }
}

/** When the last message that arrives over a path is sent, if the sender always has one [ms]. After a cut, it may resume late. */
function lastSentMs(path: Path): number {
  const { fromMs, values } = path;
  let lastMs = -NEVER;
  let resumeMs = -NEVER;
  for (const [i, delayMs] of values.entries()) {
    if (delayMs >= 0 && resumeMs < fromMs[i + 1]) lastMs = Math.max(lastMs, fromMs[i + 1] - delayMs);
    else if (delayMs < 0 && lastMs > -NEVER && resumeMs < fromMs[i]) resumeMs = path.leaveMs(fromMs[i]);
  }
  return lastMs;
}
