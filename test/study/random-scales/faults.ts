/** The faults of a random system. */
import { range } from "d3-array";
import { type Dice, diceOf } from "./dice.ts";
import type { Outline, Section } from "./outline.ts";
import { whole } from "./values.ts";

export type Fault = Section & { readonly kind: string };
/** Chooses a fault of one subject. */
type Chooser = (dice: Dice, outline: Outline) => Fault;

/** Up to two faults, which begin during the spike and end before the run does. */
export function faultsOf(outline: Outline): Fault[] {
  const dice = diceOf(outline.number, "faults");
  return range(dice.pick(0, 1, 1, 1, 1, 2, 2)).map((index) => ({
    ...dice.pick(...choosersOf(outline))(dice, outline),
    name: `fault ${index + 1}`,
    at: `${whole(dice.between(14, 32))}s`,
    for: dice.pick("5s", "10s", "15s"),
  }));
}

/** Components that only some systems have are listed more than once, so that their faults are not rare. */
function choosersOf({ has, callees }: Outline): Chooser[] {
  const choosers = [ofDataCentre, ofService, ofFewServers, ofCarrier];
  if (callees.length > 0) choosers.push(ofCalls);
  if (has.side) choosers.push(ofSideService, ofSideService);
  if (has.regions) choosers.push(ofLine, ofLine, ofLine, ofRegion, ofRegion);
  if (has.sets) choosers.push(ofSetDatabase, ofSetDatabase, ofReplicas, ofGraySet, ofGraySet, ofGraySet);
  if (has.db) choosers.push(ofDatabase, ofDatabase);
  if (has.queue) choosers.push(ofQueue, ofQueue);
  if (has.partner) choosers.push(ofPartner);
  return choosers;
}

const ofDataCentre: Chooser = ({ pick }) =>
  pick(
    { kind: "loseIdc", idc: "e1" },
    { kind: "loseIdc", idc: "e2" },
    { kind: pick("isolateCampus", "cutOffCampus"), idc: pick("e1", "e2") },
    { kind: "cutCampuses", between: ["e1", "e2"] },
  );

const ofService: Chooser = ({ pick }, { services, servers }) => {
  const service = pick(...services);
  return pick(
    { kind: "loseServers", service, servers: whole(servers[service] / pick(3, 4, 8)) },
    { kind: "grayService", service, slower: pick(1.3, 2, 4) },
    { kind: "grayService", service, ...pick({ failures: "10%" }, { delay: "300ms" }, { frozen: true }) },
  );
};

const ofFewServers: Chooser = ({ pick }, { services }) => {
  const few = { service: pick(...services), servers: pick(1, 1, 2) };
  return pick(
    { kind: "loseServers", ...few },
    { kind: "loseServers", ...few },
    { kind: "grayService", ...few, ...pick({ frozen: true }, { slower: 10 }) },
  );
};

const ofSideService: Chooser = (dice, outline) =>
  dice.pick(ofService, ofFewServers)(dice, { ...outline, services: ["side"] });

const ofCarrier: Chooser = ({ pick }) => {
  const carrier = { region: "east", carrier: "mobile" };
  return pick(
    { kind: "loseEntry", ...carrier },
    { kind: "congestCarrier", ...carrier, capacity: pick("1%", "10%"), extraRtt: "200ms", loss: "5%" },
  );
};

const ofCalls: Chooser = ({ pick }, { callees }) => ({
  kind: "degradeCalls",
  from: "web",
  to: pick(...callees),
  ...pick({ loss: "5%" }, { delay: "200ms" }),
});

const ofLine: Chooser = ({ pick }) =>
  pick(
    { kind: "cutLine", line: "main" },
    { kind: "degradeLine", line: "main", loss: "3%", extraDelay: "50ms" },
    { kind: "flapLine", line: "main", down: "2s", up: "3s" },
  );

const ofRegion: Chooser = ({ pick }) =>
  pick({ kind: "loseRegion", region: "west" }, { kind: "partitionRegions", between: ["east", "west"] });

const SET = "set-01";

const ofSetDatabase: Chooser = ({ chance }) => ({ kind: "setDatabaseDown", set: SET, hangs: chance(0.3) });

const ofReplicas: Chooser = ({ pick }) =>
  pick(
    { kind: "crashReplica", set: SET, replica: 0 },
    { kind: "slowReplicas", sets: "all", replica: 2, lag: "3s" },
    { kind: "partitionReplicas", sets: [SET], replicas: [pick(0, 2)] },
  );

const ofGraySet: Chooser = ({ pick }) =>
  pick(
    { kind: "graySet", set: SET, failures: pick("30%", "100%") },
    { kind: "graySet", set: SET, delay: pick("300ms", "3s") },
    { kind: "slowDatabase", set: SET, factor: pick(3, 10) },
    { kind: "grayService", service: "web", cell: SET, slower: pick(2, 10) },
  );

const ofDatabase: Chooser = ({ pick }) =>
  pick(
    { kind: "loseServers", service: "db", ...pick({ servers: 1 }, { replica: 1 }) },
    { kind: "grayService", service: "db", slower: pick(1.5, 3) },
  );

const ofQueue: Chooser = ({ pick }) =>
  pick(
    { kind: "loseBroker", queue: "jobs", broker: 0 },
    { kind: "stopConsumers", queue: "jobs", ...pick({}, { slower: 3 }, { consumers: 1 }) },
  );

const ofPartner: Chooser = ({ pick }) => ({
  kind: "grayPartner",
  partner: "partner",
  ...pick({ slower: 3 }, { failures: "20%" }, { silent: "10%" }),
});
