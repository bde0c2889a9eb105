import { disjoint } from "d3-array";
import { compileDistribution } from "../../../kernel/compile-distribution.ts";
import type { Distribution } from "../../../kernel/distribution.ts";
import { queuesByName } from "../../../scenario/parts/queues.ts";
import type { ServiceWork } from "../../../scenario/parts/services.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { traverseCalls } from "../../../scenario/services/call-graph.ts";
import { reachOf } from "../../../scenario/services/cells.ts";
import { hasCalls } from "../../../scenario/services/operations.ts";
import {
  isOfSet,
  itemsOfWork,
  kindsCalled,
  kindsOfWork,
  splitIntoVisits,
} from "../../../scenario/services/work.ts";
import type { CustomRequest, Program } from "./program.ts";
import {
  endsVisit,
  NONE,
  REQUEST_VERB_CALL,
  REQUEST_VERB_CALLING_PART,
  REQUEST_VERB_END,
  REQUEST_VERB_KEEP,
  REQUEST_VERB_LOGIC,
  REQUEST_VERB_PART,
  REQUEST_VERB_PUBLISH,
  REQUEST_VERB_READ,
  REQUEST_VERB_READ_ROW,
  REQUEST_VERB_TAKE,
  REQUEST_VERB_WRITE,
  REQUEST_VERB_WRITE_ROW,
} from "./program.ts";

type Work = NonNullable<Scenario["requests"]>[string]["does"][number];

/** One step of the compiled program. */
interface Place {
  verb: number;
  which: number;
  distribution?: Distribution | undefined;
  share: number;
  /** Number of places inside a part. */
  length?: number;
}

const END: Place = { verb: REQUEST_VERB_END, which: 0, share: 1 };

/**
 * Compiles the request types that a scenario defines; undefined if it defines none. Their steps become one list of _places_, like the
 * instructions of a program. After them come the _visits_ of services: steps in a row that a set does for a service.
 */
export function compileRequests(scenario: Scenario): Program | undefined {
  const { requests: specs, items = {}, services = {} } = scenario;
  if (specs === undefined) return undefined;
  const lookup = {
    items: Object.keys(items),
    called: kindsCalled(scenario),
    queues: [...queuesByName(scenario.queues).keys()],
    rungs: scenario.ladder.rungs.map(({ gives }): string => gives),
  };
  const places: Place[] = [];
  // By place: the number of its request type.
  const requestOf: number[] = [];
  const followUps = followUpsOf(specs);
  const requests = Object.entries(specs).map(([name, spec], number): CustomRequest => {
    const start = places.length;
    places.push(...spec.does.flatMap((work) => placesOf(work, lookup)), END);
    while (requestOf.length < places.length) requestOf.push(number);
    const { usesCell, usesSet, commits } = reachOf(spec.does, scenario);
    return {
      name,
      usesCell,
      commits,
      belongsToSet: usesCell || usesSet,
      start,
      item: lookup.items.indexOf(itemsOfWork(spec.does as ServiceWork[], services)[0] ?? ""),
      isNew: spec.home === "new",
      unrecognised: spec.unrecognised,
      // biome-ignore lint/suspicious/noThenProperty: the word of the file language
      then: followUps[number],
    };
  });
  const visits = new Map<object, number>();
  for (const visit of visitsOf(services)) {
    visits.set(visit[0], places.length);
    places.push(...visit.map(asOfRequest).flatMap((work) => placesOf(work, lookup)), END);
  }
  while (requestOf.length < places.length) requestOf.push(NONE);
  return {
    visits,
    verb: Uint8Array.from(places, ({ verb }) => verb),
    which: Int32Array.from(places, ({ which }) => which),
    distribution: places.map(({ distribution }) => distribution),
    share: Float64Array.from(places, ({ share }) => share),
    next: Int32Array.from(places, (_, at) => endOfVisit(places, at)),
    afterPart: Int32Array.from(places, ({ length = 0 }, at) => at + 1 + length),
    entersCell: Uint8Array.from(places, ({ verb, which }, at) => {
      if (verb !== REQUEST_VERB_CALL || !requests[requestOf[at]].usesCell) return 0;
      const { usesCell, usesSet } = reachOf([{ call: lookup.called[which] }], scenario);
      return Number(usesCell || usesSet);
    }),
    item: Int32Array.from(places, (_, at) => findInVisit(places, at, ROW_VERBS)?.which ?? NONE),
    changes: Uint8Array.from(places, (_, at) => (findInVisit(places, at, CHANGES) === undefined ? 0 : 1)),
    request: Int16Array.from(requestOf),
    requests,
  };
}

/**
 * By request type: the requests that may follow it. A follow-up gets a new branch number if it can lead to the same request type as an
 * earlier follow-up in its list, so that the two can be told apart. Otherwise its branch is 0.
 */
function followUpsOf(specs: NonNullable<Scenario["requests"]>): CustomRequest["then"][] {
  const names = Object.keys(specs);
  const followers = new Map(names.map((name) => [name, specs[name].then.map(({ request }) => request)]));
  const reachedFrom = (types: string[]) => traverseCalls(types, followers).met;
  let branches = 0;
  return Object.values(specs).map((spec) =>
    spec.then.map(({ request, share, after }, i) => {
      const earlierTypes = spec.then.slice(0, i).map((earlier) => earlier.request);
      const needsBranch = !disjoint(reachedFrom(earlierTypes), reachedFrom([request]));
      if (needsBranch) branches++;
      return {
        request: names.indexOf(request),
        share,
        after: compileDistribution(after),
        branch: needsBranch ? branches : 0,
      };
    }),
  );
}

/** The visits to sets in the work of all services, including its optional parts. */
function visitsOf(services: NonNullable<Scenario["services"]>) {
  return [...kindsOfWork(services).values()]
    .flatMap(({ work }) => [work, ...work.map(({ does = [] }) => does as ServiceWork[])])
    .flatMap(splitIntoVisits)
    .filter(([first]) => isOfSet(first));
}

const ROW_CHANGES = [REQUEST_VERB_WRITE_ROW, REQUEST_VERB_TAKE, REQUEST_VERB_KEEP];
const ROW_VERBS = [REQUEST_VERB_READ_ROW, ...ROW_CHANGES];
const CHANGES = [REQUEST_VERB_WRITE, ...ROW_CHANGES];

const findInVisit = (places: readonly Place[], from: number, verbs: readonly number[]): Place | undefined =>
  places.slice(from, endOfVisit(places, from)).find(({ verb }) => verbs.includes(verb));

/** Converts a service's step at a set to the form of a request's step. */
function asOfRequest({ read, hit, write, take, keep, publish, times }: ServiceWork): Work {
  const distribution = times === undefined ? undefined : ({ kind: "constant", value: times } as const);
  return { read, hit, write, take, keep, publish, times: distribution } as Work;
}

function endOfVisit(places: readonly Place[], from: number): number {
  const length = places.slice(from).findIndex(({ verb }) => endsVisit(verb));
  return from + length;
}

interface Lookup {
  items: readonly string[];
  called: readonly string[];
  queues: readonly string[];
  rungs: readonly string[];
}

function placesOf(work: Work, lookup: Lookup): Place[] {
  const { logic, read, hit, write, take, keep, call, publish, times, part, does = [], share = 1 } = work;
  if (logic !== undefined)
    return [{ verb: REQUEST_VERB_LOGIC, which: 0, distribution: compileDistribution(logic), share: 1 }];
  if (read !== undefined) return [touch(read, REQUEST_VERB_READ, REQUEST_VERB_READ_ROW, lookup, hit ?? 1)];
  if (write !== undefined) return [touch(write, REQUEST_VERB_WRITE, REQUEST_VERB_WRITE_ROW, lookup, 1)];
  if (take !== undefined) return [{ verb: REQUEST_VERB_TAKE, which: lookup.items.indexOf(take), share: 1 }];
  if (keep !== undefined) return [{ verb: REQUEST_VERB_KEEP, which: lookup.items.indexOf(keep), share: 1 }];
  if (call !== undefined) return [{ verb: REQUEST_VERB_CALL, which: lookup.called.indexOf(call), share: 1 }];
  if (publish !== undefined) {
    const distribution = times && compileDistribution(times);
    return [{ verb: REQUEST_VERB_PUBLISH, which: lookup.queues.indexOf(publish), share: 1, distribution }];
  }
  const isCalling = hasCalls(work);
  const inside = does.flatMap((work) => placesOf(work, lookup));
  const which = lookup.rungs.indexOf(part ?? "");
  return [
    { verb: isCalling ? REQUEST_VERB_CALLING_PART : REQUEST_VERB_PART, which, share, length: inside.length },
    ...inside,
  ];
}

/** A number means that many pages; a name means a row of that item. */
function touch(target: number | string, pages: number, row: number, { items }: Lookup, share: number): Place {
  return typeof target === "number"
    ? { verb: pages, which: target, share }
    : { verb: row, which: items.indexOf(target), share };
}
