import { compileDistribution } from "../../kernel/compile-distribution.ts";
import type { DistributionSpec } from "../../kernel/distribution.ts";
import { limitsIncrease } from "../../result/compare/increase-limits.ts";
import {
  FIGURES_OVER_TIME,
  GROUP_FIGURES,
  type LabFigure,
  LINK_FIGURES,
  ONLY_AT_MOMENTS,
  PACKET_FIGURES,
  SOURCE_FIGURES,
  STATION_FIGURES,
  unitOfFigure,
} from "../../result/lab/lab-figures.ts";
import { badReference, contradiction, type Finding, type KeyPath } from "../finding.ts";
import type { ExactValue } from "../lab/exact.ts";
import {
  type LabLinkPlan,
  type LabScenario,
  type LabSourcePlan,
  type LabStationPlan,
  packetsOf,
} from "../lab/lab-scenario.ts";
import { type LabStep, type PlainLabStep, stopsOf } from "../lab/path.ts";
import { WAIT_CONTROLS } from "../parts/overload.ts";
import { checkOverload, checkPrices } from "./limits.ts";

/** Checks a lab as a whole: duplicate names, and keys without effect. */
export function checkLab(lab: LabScenario): Finding[] {
  return [
    ...checkNames(lab),
    ...lab.sources.flatMap((source, i) => checkSource(source, ["sources", i], lab)),
    ...lab.stations.flatMap((station, i) => checkStation(station, ["stations", i])),
    ...lab.replicaGroups.flatMap((group, i) =>
      (["write", "read"] as const).flatMap((quorum) => checkQuorum(group, quorum, ["replicaGroups", i])),
    ),
    ...lab.links.flatMap((link, i) => checkLoss(link, ["links", i])),
    ...lab.sets.flatMap(({ database }, i) => checkQuorum(database, "write", ["sets", i, "database"])),
    ...checkFigures(lab),
    ...checkPrices(lab.stations.map(({ price }, i) => ({ path: ["stations", i, "price"], price }))),
  ];
}

/** A quorum cannot exceed the number of replicas. */
function checkQuorum<Quorum extends "write" | "read">(
  group: { replicas: number } & Record<Quorum, number>,
  quorum: Quorum,
  at: KeyPath,
): Finding[] {
  if (group[quorum] <= group.replicas) return [];
  return [contradiction([...at, quorum], `at most the ${group.replicas} replicas`, [[...at, "replicas"]])];
}

/** Maximum loss with retransmissions. Above it, the sum of doubling timeouts has no finite mean. */
const LOSS_MAX = 0.5;

function checkLoss({ loss, bursts, retransmit }: LabLinkPlan, at: KeyPath): Finding[] {
  const uses = [[...at, "retransmit"]];
  if (retransmit === undefined) return [];
  if (loss === 0 && bursts === undefined)
    return [contradiction([...at, "retransmit"], "loss or bursts: without them, no message is lost", uses)];
  return [
    ...(loss > LOSS_MAX ? [contradiction([...at, "loss"], "at most 50% with retransmit", uses)] : []),
    ...(bursts !== undefined && bursts.lossGood > LOSS_MAX
      ? [contradiction([...at, "bursts", "lossGood"], "at most 50% with retransmit", uses)]
      : []),
  ];
}

/** Checks that all names are different, because paths and figures refer to them. */
function checkNames(lab: LabScenario): Finding[] {
  const { sources, stations, replicaGroups, links, sets } = lab;
  const first = new Map<string, KeyPath>();
  const all = [
    ...stations.map(({ id }, i) => ({ id, path: ["stations", i, "id"] })),
    ...replicaGroups.map(({ id }, i) => ({ id, path: ["replicaGroups", i, "id"] })),
    ...links.map(({ id }, i) => ({ id, path: ["links", i, "id"] })),
    ...sources.map(({ id }, i) => ({ id, path: ["sources", i, "id"] })),
    ...sets.map(({ id }, i) => ({ id, path: ["sets", i, "id"] })),
    ...packetsOf(lab).map(({ packets, path }) => ({ id: packets.id, path: [...path, "id"] })),
  ];
  return all.flatMap(({ id, path }): Finding[] => {
    const before = first.get(id);
    if (before !== undefined)
      return [
        {
          path,
          complaint: { kind: "duplicate", expected: "a name that no other component has" },
          uses: [before],
        },
      ];
    first.set(id, path);
    return [];
  });
}

function checkSource(source: LabSourcePlan, at: KeyPath, lab: LabScenario): Finding[] {
  const { stations } = lab;
  const stops = stopsOf(source.path);
  const byPriority = stations.some(
    ({ id, discipline, overload }) =>
      (discipline === "priority" || overload !== undefined) && stops.includes(id),
  );
  const idle =
    source.priority === 0 || byPriority
      ? []
      : [
          contradiction([...at, "priority"], "0, or a station on the path with discipline: priority", [
            [...at, "path"],
            ["stations"],
          ]),
        ];
  return [...checkArrivals(source, [...at, "arrivals"]), ...checkPath(source, [...at, "path"]), ...idle];
}

const KINDS = ["poisson", "renewal", "sinusoid", "curve", "closed"] as const;

function checkArrivals({ arrivals }: LabSourcePlan, at: KeyPath): Finding[] {
  const given = KINDS.filter((kind) => arrivals[kind] !== undefined);
  if (given.length !== 1) {
    const found = given.length === 0 ? "none" : given.join(" and ");
    return [contradiction(at, "one of poisson, renewal, sinusoid, curve and closed", [], found)];
  }
  const { renewal, closed, batch, sinusoid, curve = [] } = arrivals;
  const swings =
    sinusoid !== undefined && sinusoid.amplitude > sinusoid.mean
      ? [contradiction([...at, "sinusoid", "amplitude"], "at most the mean", [[...at, "sinusoid", "mean"]])]
      : [];
  const backwards = curve.flatMap(({ from, to }, i) =>
    from < to
      ? []
      : [contradiction([...at, "curve", i, "to"], "an end after from", [[...at, "curve", i, "from"]])],
  );
  const batched =
    closed !== undefined && batch !== undefined
      ? [contradiction([...at, "batch"], "no batch with closed: its clients send one request at a time")]
      : [];
  // If all gaps were zero, simulated time would not advance.
  const still = [
    ...(renewal !== undefined && !takesTime(renewal) ? [[...at, "renewal"]] : []),
    ...(closed !== undefined && !takesTime(closed.think) ? [[...at, "closed", "think"]] : []),
  ].map((path) => contradiction(path, "a distribution whose mean is above zero"));
  return [...batched, ...still, ...swings, ...backwards];
}

function takesTime(distribution: DistributionSpec): boolean {
  return compileDistribution(distribution).mean > 0;
}

/** Checks a station: keys without effect, and periods that end before they begin. */
function checkStation(station: LabStationPlan, at: KeyPath): Finding[] {
  const { copies, choose, points, discipline, patience, overload, outages, speed, masked } = station;
  const unusedKey = (key: string, expected: string, use: string): Finding =>
    contradiction([...at, key], expected, [[...at, use]]);
  const queues = overload !== undefined && WAIT_CONTROLS.includes(overload.kind);
  return [
    ...(copies === 1 && choose !== "random"
      ? [unusedKey("choose", "several copies to choose from", "copies")]
      : []),
    ...(points !== undefined && choose !== "ring"
      ? [unusedKey("points", "no points without choose: ring", "choose")]
      : []),
    ...(discipline === "ps" && patience !== undefined
      ? [unusedKey("patience", "no patience with discipline: ps, which has no queue", "discipline")]
      : []),
    ...(discipline === "ps" && queues
      ? [
          contradiction([...at, "overload", "kind"], "a kind that needs no queue: discipline: ps has none", [
            [...at, "discipline"],
          ]),
        ]
      : []),
    ...(overload === undefined ? [] : checkOverload(overload, [...at, "overload"])),
    ...(overload?.kind === "boundedQueue" && overload.order !== undefined && discipline !== "fifo"
      ? [
          contradiction([...at, "overload", "order"], "no order, because discipline sets it", [
            [...at, "discipline"],
          ]),
        ]
      : []),
    ...(discipline === "ps" && outages.length > 0
      ? [unusedKey("outages", "no outages with discipline: ps. Use speed with factor: 0", "discipline")]
      : checkSpells(outages, [...at, "outages"])),
    ...checkSpells(masked, [...at, "masked"]),
    ...speed.flatMap(({ from, to }, i) => checkEnd(from, to, [...at, "speed", i])),
  ];
}

/** Checks that periods end after they begin, and do not overlap. */
function checkSpells(spells: readonly { from: number; to: number }[], at: KeyPath): Finding[] {
  return spells.flatMap(({ from, to }, i): Finding[] => {
    if (to <= from) return checkEnd(from, to, [...at, i]);
    const before = spells[i - 1];
    if (before === undefined || before.to <= from) return [];
    return [contradiction([...at, i, "from"], "a time after the previous period", [[...at, i - 1, "to"]])];
  });
}

function checkEnd(from: number, to: number, at: KeyPath): Finding[] {
  return to > from ? [] : [contradiction([...at, "to"], "an end after from", [[...at, "from"]])];
}

/** A reference to a figure, in a known value or a budget. */
interface FigureReference {
  of: string;
  figure: LabFigure;
  at?: number | undefined;
  values: readonly (readonly [key: string, value: ExactValue | undefined])[];
}

/** Checks known values and budgets: figures that a part does not have, and values of the wrong type. */
function checkFigures(lab: LabScenario): Finding[] {
  const parts = partsOf(lab);
  return [
    ...lab.exact.flatMap((exact, i) =>
      checkFigure({ ...exact, values: [["is", exact.is]] }, ["exact", i], parts),
    ),
    ...lab.budgets.flatMap((budget, i) =>
      checkFigure(
        { ...budget, values: (["max", "min"] as const).map((key) => [key, budget[key]]) },
        ["budgets", i],
        parts,
      ),
    ),
    ...checkLimits(lab),
  ];
}

function checkLimits({ budgets }: LabScenario): Finding[] {
  return budgets.flatMap((budget, i): Finding[] => {
    const { id, max, min } = budget;
    const at = ["budgets", i];
    const first = budgets.findIndex((other) => other.id === id);
    const twice: Finding[] =
      first < i
        ? [
            {
              path: [...at, "id"],
              complaint: { kind: "duplicate", expected: "a name that no other component has" },
              uses: [["budgets", first, "id"]],
            },
          ]
        : [];
    if (max === undefined && min === undefined)
      return limitsIncrease(budget) ? twice : [...twice, contradiction(at, "max, min or maxIncrease")];
    if (max !== undefined && min !== undefined && min.value > max.value)
      return [...twice, contradiction([...at, "min"], "at most max", [[...at, "max"]])];
    return twice;
  });
}

/** A part's figures, and the times at which its figures over time are measured. */
interface PartFigures {
  kind: "source" | "station" | "group" | "link" | "packets";
  figures: readonly string[];
  momentsOf(figure: LabFigure): readonly number[];
}

function partsOf(lab: LabScenario): ReadonlyMap<string, PartFigures> {
  return new Map<string, PartFigures>([
    ...lab.sources.map(
      ({ id, sentAt, slowerThan }) =>
        [
          id,
          {
            kind: "source",
            figures: SOURCE_FIGURES,
            momentsOf: (figure: LabFigure) => (figure === "slower" ? slowerThan : sentAt),
          },
        ] as const,
    ),
    ...lab.stations.map(
      ({ id, presentAt }) =>
        [id, { kind: "station", figures: STATION_FIGURES, momentsOf: () => presentAt }] as const,
    ),
    ...lab.replicaGroups.map(
      ({ id, readAfter }) =>
        [id, { kind: "group", figures: GROUP_FIGURES, momentsOf: () => readAfter }] as const,
    ),
    ...lab.links.map(({ id }) => [id, { kind: "link", figures: LINK_FIGURES, momentsOf: () => [] }] as const),
    ...packetsOf(lab).map(
      ({ packets }) =>
        [packets.id, { kind: "packets", figures: PACKET_FIGURES, momentsOf: () => [] }] as const,
    ),
  ]);
}

function checkFigure(
  { of, figure, at: moment, values }: FigureReference,
  at: KeyPath,
  parts: ReadonlyMap<string, PartFigures>,
): Finding[] {
  const part = parts.get(of);
  if (part === undefined) return [];
  const { figures } = part;
  if (!figures.includes(figure))
    return [badReference([...at, "figure"], figure, `name of a metric of ${of}`, figures, [[...at, "of"]])];
  const isTime = unitOfFigure(figure) === "ms";
  const otherKind = values.filter(([, value]) => value !== undefined && value.isTime !== isTime);
  if (otherKind.length > 0) {
    const expected = isTime ? "a duration, because the metric is a time" : "a number without a unit";
    return otherKind.map(([key]) => contradiction([...at, key], expected, [[...at, "figure"]]));
  }
  if (moment === undefined)
    return ONLY_AT_MOMENTS.includes(figure)
      ? [contradiction([...at, "figure"], "at, the time at which the metric is measured")]
      : [];
  const overTime = FIGURES_OVER_TIME[part.kind].includes(figure);
  if (overTime && part.momentsOf(figure).includes(moment)) return [];
  const expected = overTime
    ? `one of the times at which ${of} measures ${figure}`
    : "no at, because the metric covers the whole run";
  return [
    contradiction([...at, "at"], expected, [
      [...at, "of"],
      [...at, "figure"],
    ]),
  ];
}

/** Checks a source's path: each step must have exactly one kind. */
function checkPath({ path }: LabSourcePlan, at: KeyPath): Finding[] {
  return path.flatMap((step, i) => checkStep(step, [...at, i]));
}

function checkStep(step: LabStep, at: KeyPath): Finding[] {
  const { oneOf = [], allOf = [], need } = step;
  const weights = oneOf.reduce((sum, { weight }) => sum + weight, 0);
  return [
    ...checkKinds(step, ["call", "choose", "oneOf", "allOf"], at),
    ...checkPlain(step, at),
    ...(oneOf.length > 0 && Math.abs(weights - 1) > 1e-9
      ? [contradiction([...at, "oneOf"], "weights that add up to 100%")]
      : []),
    ...oneOf.flatMap(({ path }, i) => checkPlainPath(path, [...at, "oneOf", i, "path"])),
    ...allOf.flatMap((path, i) => checkPlainPath(path, [...at, "allOf", i])),
    ...(need === undefined || (step.allOf !== undefined && need <= allOf.length)
      ? []
      : [
          contradiction([...at, "need"], `at most ${allOf.length}, the number of paths in allOf`, [
            [...at, "allOf"],
          ]),
        ]),
  ];
}

function checkPlainPath(path: readonly PlainLabStep[], at: KeyPath): Finding[] {
  return path.flatMap((step, i) => [
    ...checkKinds(step, ["call", "choose"], [...at, i]),
    ...checkPlain(step, [...at, i]),
  ]);
}

/** Checks that a step has exactly one of these keys. */
function checkKinds<T extends PlainLabStep>(
  step: T,
  kinds: readonly (keyof T & string)[],
  at: KeyPath,
): Finding[] {
  const given = kinds.filter((kind) => step[kind] !== undefined);
  if (given.length === 1) return [];
  const found = given.length === 0 ? "none" : given.join(" and ");
  return [contradiction(at, `one of ${kinds.join(", ")}`, [], found)];
}

function checkPlain({ choose, of, points }: PlainLabStep, at: KeyPath): Finding[] {
  const findings: Finding[] = [];
  if ((choose === undefined) !== (of === undefined))
    findings.push(
      choose === undefined
        ? contradiction([...at, "of"], "choose, too")
        : contradiction([...at, "choose"], "of, too: the stations to choose from"),
    );
  if (points !== undefined && choose !== "ring")
    findings.push(contradiction([...at, "points"], "no points without choose: ring", [[...at, "choose"]]));
  return findings;
}
