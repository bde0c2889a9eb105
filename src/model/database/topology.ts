import { greatest, max, range } from "d3-array";
import type { Span } from "../../result/span.ts";
import {
  firstRoles,
  type Instance,
  instancesHit,
  instancesOf,
  type Roles,
  stopsAnswers,
} from "../../scenario/databases/instances.ts";
import { activeFaults, periodOfFault } from "../../scenario/names.ts";
import type { DatabaseSpec } from "../../scenario/parts/databases.ts";
import { locationOfCampus } from "../../scenario/places/locations.ts";
import type { Fault, Scenario } from "../../scenario/scenario.ts";
import { CUT, Path, type Paths } from "../network/paths.ts";
import { during, Steps, turnsOf } from "../network/steps.ts";

const NEVER = Number.POSITIVE_INFINITY;

/** The period in which an instance is the primary. It begins when the term before it ends, so no two instances take writes at once. */
export interface Term extends Span {
  readonly primary: number;
  readonly roles: Roles;
  /** When the previous primary failed [ms]. */
  readonly failedMs: number;
  /** The replicas that took part in the promotion. The new primary begins with all that any of them has received. */
  readonly heirs: readonly number[];
}

/** Which instances of a database run, reach each other and lead, during the whole run. It follows from the faults, so all regions agree. */
export class Topology {
  readonly name: string;
  readonly spec: DatabaseSpec;
  readonly instances: readonly Instance[];
  readonly locations: readonly number[];
  /** By instance: 1 while it is lost or starts; and 1 while it answers nothing, for that or any other reason. */
  readonly down: readonly Steps[];
  readonly silent: readonly Steps[];
  /** By instance: 1 while it answers, and its region reaches it. */
  readonly usable: readonly Steps[];
  readonly terms: readonly Term[];
  private readonly paths: Paths;

  constructor(name: string, spec: DatabaseSpec, scenario: Scenario, paths: Paths) {
    this.name = name;
    this.spec = spec;
    this.paths = paths;
    this.instances = instancesOf(scenario, spec);
    this.locations = this.instances.map(({ campus }) => locationOfCampus(scenario, campus));
    const periods = (instance: number, test: (fault: Fault) => boolean) =>
      activeFaults(scenario)
        .filter(
          (fault) =>
            "service" in fault && fault.service === name && instancesHit(scenario, fault).includes(instance),
        )
        .filter(test)
        .map(periodOfFault);
    this.down = this.locations.map((location, i) =>
      during(
        [...paths.lost[location].periodsOf(1), ...periods(i, ({ kind }) => kind === "loseServers")].map(
          ({ fromMs, toMs }) => ({ fromMs, toMs: toMs + spec.start.takes }),
        ),
      ),
    );
    this.silent = this.down.map((down, i) => during([...down.periodsOf(1), ...periods(i, stopsAnswers)]));
    this.usable = this.instances.map(({ region }, i) => this.answers(i, region));
    this.terms = this.elect();
  }

  /** 1 while calls from a region get answers from an instance. */
  answers(instance: number, region: number): Steps {
    const [location, silent] = [this.locations[instance], this.silent[instance]];
    const ways = [region, this.instances[instance].region].flatMap((edge) => [
      this.paths.between(edge, location),
      this.paths.between(location, edge),
    ]);
    return new Steps(turnsOf([silent, ...ways]), (atMs) =>
      Number(silent.at(atMs) === 0 && ways.every((path) => path.works(atMs))),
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

  /** A primary that has been unfit for the time of a failover is replaced by the fit replica that has received most. */
  private elect(): Term[] {
    const { failover } = this.spec;
    let term: Term = {
      fromMs: -NEVER,
      toMs: NEVER,
      primary: 0,
      roles: firstRoles(this.spec),
      failedMs: -NEVER,
      heirs: [],
    };
    if (failover === undefined) return [term];
    const [all, fit] = [range(this.instances.length), this.fitness()];
    const dueMs = fit.flatMap((steps) => steps.periodsOf(0).map(({ fromMs }) => fromMs + failover));
    const ended: Term[] = [];
    let receivedMs = all.map(() => -NEVER);
    for (const atMs of Float64Array.from([...dueMs, ...turnsOf(fit)]).sort()) {
      const old = { ...term, toMs: atMs };
      const failedMs = fit[old.primary].sinceMs(atMs);
      const candidates = all.filter((i) => fit[i].at(atMs) === 1);
      if (candidates.length === 0 || candidates.includes(old.primary) || atMs < failedMs + failover) continue;
      receivedMs = all.map((i) => Math.max(receivedMs[i], lastSentMs(this.path(old, old.primary, i))));
      const primary = greatest(candidates, (i) => receivedMs[i]) as number;
      receivedMs = receivedMs.map((ms) => Math.min(ms, receivedMs[primary]));
      const heirs = all.filter(
        (i) =>
          i !== old.primary &&
          this.silent[i].at(atMs) === 0 &&
          this.reaches(primary, this.locations[i], atMs),
      );
      const roles = old.roles.with(old.primary, old.roles[primary]).with(primary, undefined);
      ended.push(old);
      term = { fromMs: atMs, toMs: NEVER, primary, roles, failedMs, heirs };
    }
    return [...ended, term];
  }

  /** By instance: 1 while it may lead. It must be usable, and not cut off from a usable instance that reaches more campuses. */
  private fitness(): Steps[] {
    const { paths, locations, usable } = this;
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

/** When the last message that arrives over a path is sent [ms]. */
const lastSentMs = ({ fromMs, values }: Path): number =>
  max(values, (delayMs, i) => (delayMs < 0 ? undefined : fromMs[i + 1] - delayMs)) ?? -NEVER;
