import { cross, min, range } from "d3-array";
import type { QueueSpec } from "../../scenario/parts/queues.ts";
import { queuesByName } from "../../scenario/parts/queues.ts";
import { locationOfCampus } from "../../scenario/places/locations.ts";
import { remember } from "../../scenario/remember.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { CUT, NOWHERE, Path, type Paths } from "../network/paths.ts";
import { Steps, turnsOf } from "../network/step-function.ts";

interface Params {
  scenario: Scenario;
  paths: Paths;
  setPlaces: readonly Steps[];
}

/** A publisher is a server, with the number of its location, or the sets of the campus at `home`, wherever they are served. */
export const setsAsPublisher = (home: number): number => -1 - home;

/** Where the brokers and consumers of a queue are, and how publishers reach them. */
export class QueuePlaces {
  /** The queue's sites, to which consumers go in turn: the location of each, or `NOWHERE` while its consumers cannot work. */
  readonly sites: readonly Steps[];
  /** By broker: its site. */
  readonly brokers: readonly Steps[];
  private readonly params: Params;
  private readonly paths = new Map<number, Path>();

  /** @param home the location of the campus of the queue's set */
  constructor(params: Params, { in: campuses, calls = "", brokers: { count } }: QueueSpec, home: number) {
    this.params = params;
    const sites = campuses === undefined ? [params.setPlaces[home]] : sitesIn(campuses, params);
    this.brokers = range(count).map((broker) => sites[broker % sites.length]);
    const needsNetwork = campuses === undefined && params.scenario.partners?.[calls] !== undefined;
    this.sites = needsNetwork ? [whileConnected(sites[0], params.paths)] : sites;
  }

  /** The location of a consumer; `NOWHERE` if no site takes part. */
  consumerAt(consumer: number, atMs: number): number {
    const { sites } = this;
    for (let i = 0; i < sites.length; i++) {
      const location = sites[(consumer + i) % sites.length].at(atMs);
      if (location !== NOWHERE) return location;
    }
    return NOWHERE;
  }

  /** The location of a publisher; `NOWHERE` while it is down. */
  placeOf(publisher: number): Steps {
    const { paths, setPlaces } = this.params;
    return publisher < 0
      ? setPlaces[setsAsPublisher(publisher)]
      : new Steps(turnsOf([paths.lost[publisher]]), (atMs) =>
          paths.isUp(publisher, atMs) ? publisher : NOWHERE,
        );
  }

  /** The path from a publisher to the nearest broker that it reaches. A publisher that is down keeps its messages on its disk. */
  pathFrom(publisher: number): Path {
    const known = this.paths.get(publisher);
    if (known !== undefined) return known;
    const { paths } = this.params;
    const source = this.placeOf(publisher);
    const between = (from: readonly number[], to: readonly number[]) =>
      cross(new Set(from), new Set(to)).flatMap(([a, b]) =>
        a === NOWHERE || b === NOWHERE ? [] : paths.between(a, b),
      );
    const all = between(
      [...source.values],
      this.brokers.flatMap(({ values }) => [...values]),
    );
    const path = new Path(turnsOf([source, ...this.brokers, ...all]), (atMs) => {
      const choices = between(
        [source.at(atMs)],
        this.brokers.map((broker) => broker.at(atMs)),
      );
      return min(choices, (choice) => (choice.works(atMs) ? choice.at(atMs) : undefined)) ?? CUT;
    });
    this.paths.set(publisher, path);
    return path;
  }
}

/** A site, or `NOWHERE` while it is isolated. External services have no location, so no path stops the calls to them. */
function whileConnected(site: Steps, paths: Paths): Steps {
  return new Steps(turnsOf([site, ...paths.gone]), (atMs) => {
    const location = site.at(atMs);
    return location !== NOWHERE && paths.isPresent(location, atMs) ? location : NOWHERE;
  });
}

/** Of two campuses that cannot reach each other, the later one leaves the cluster. */
function sitesIn(campuses: readonly string[], { scenario, paths }: Params): Steps[] {
  const all = campuses.map((campus) => locationOfCampus(scenario, campus));
  const turnsMs = [...turnsOf(all.map((location) => paths.gone[location])), ...paths.campusTurnsMs];
  const membersAt = (atMs: number) => {
    const members: number[] = [];
    for (const location of all)
      if (
        paths.isPresent(location, atMs) &&
        members.every((other) => paths.between(other, location).works(atMs))
      )
        members.push(location);
    return members;
  };
  return all.map(
    (location) => new Steps(turnsMs, (atMs) => (membersAt(atMs).includes(location) ? location : NOWHERE)),
  );
}

/** The places of a queue by its name and the campus of its set, each computed once. */
export function placesOfQueues(params: Params): (name: string, home: number) => QueuePlaces {
  const specs = queuesByName(params.scenario.queues);
  const known = remember<QueuePlaces>(Number.POSITIVE_INFINITY);
  return (name, home) =>
    known(`${home} ${name}`, () => new QueuePlaces(params, specs.get(name) as QueueSpec, home));
}
