/** The failures of a survey, with a row for each kind of component and a column for each mode. */
import { groups, sort } from "d3-array";
import {
  type FailureRow,
  type FailureSurvey,
  isWeakPoint,
  judgedGoals,
  missedBudgets,
} from "../../result/ask/failures.ts";
import { segmentsOf } from "../../result/component-id.ts";
import { type CellMetric, cellMetric, LARGEST_FIRST } from "./cell-metric.ts";

/** The names of rows by the groups of failures: places, services, data, queues and external services. `$` is the component's owner. */
const SECTIONS: readonly Readonly<Record<string, string>>[] = [
  { region: "Region $", campus: "Data centre", line: "Line", carrier: "Carrier" },
  {
    server: "$: one server",
    shard: "$: one shard",
    service: "$: all servers",
    call: "$: calls",
    cell: "$: all servers",
  },
  {
    database: "$: primary",
    leader: "$: primary",
    replica: "$: one replica",
    set: "$: database",
    cache: "$: cache",
  },
  { consumer: "$: one consumer", queue: "$: all consumers", broker: "$: one broker" },
  { partner: "$ (external)" },
];
const NAMES = new Map(SECTIONS.flatMap((section) => Object.entries(section)));
const USUAL_MODES = ["down", "hangs", "slow"];

/** Whether the name of a component, such as "gift.north.set-01", has that of a set. */
export const namesSet = (part: string): boolean => part.split(".").some((name) => /^set-\d+$/.test(name));

/** A failure's row (`name`) and column (`mode`). They follow from its id, because a failure that was not run has nothing else. */
export function positionOf(id: string, survey: FailureSurvey) {
  const [group = "", component = "", writtenMode = ""] = segmentsOf(id);
  const mode = writtenMode === "lossy" ? "slow" : writtenMode;
  const owner = ownerLabel(survey, group, component);
  const name = rowTemplate(survey, group, component, mode)
    .replace("$", () => owner)
    .trim();
  const section = SECTIONS.findIndex((names) => group in names);
  return { id, group, owner, mode, section, name };
}

/** "gift" for "gift.north.set-01". */
const ownerOf = (component: string): string => component.split(".")[0] ?? "";

/** Empty for a region that stands for several. `like` lists the components that a failure stands for. */
function ownerLabel({ rows: failures }: FailureSurvey, group: string, component: string): string {
  const owner = ownerOf(component);
  if (namesSet(owner)) return "Set";
  const standsForOtherRegions =
    group === "region" &&
    failures.some(
      (failure) => failure.group === group && failure.part === component && failure.like.length > 1,
    );
  return standsForOtherRegions ? "" : owner;
}

function rowTemplate(
  { rows: failures }: FailureSurvey,
  group: string,
  component: string,
  mode: string,
): string {
  // The other modes of databases and queues act on the whole component.
  if ((group === "database" || group === "queue") && !USUAL_MODES.includes(mode)) return "$";
  const isSetOfOwner = (other: string) => other.startsWith(`${ownerOf(component)}.`) && namesSet(other);
  if (group === "shard" && failures.some(({ like }) => like.some(isSetOfOwner))) return "$: one set";
  return NAMES.get(group) ?? "$";
}

/** How much attention a failure deserves, the most first. */
const IMPACTS = ["weak", "expected", "mild", "ok", "unused"] as const;
type Impact = (typeof IMPACTS)[number];

export function impactOf(row: FailureRow): Impact {
  if (isWeakPoint(row)) return "weak";
  if (row.verdict === "no spare") return "expected";
  if (row.verdict === "not in use") return "unused";
  return row.verdict === "no harm" ? "ok" : "mild";
}

/** Why a failure may be worse than it looks; undefined if its outcome is decided. */
export function doubtOf(row: FailureRow): string | undefined {
  const { untested, lasting, undecided, tooQuiet, exposed } = row;
  if (untested !== undefined) return `Not fully tested (${untested})`;
  if (lasting?.state === "undecided" || lasting?.state === "overloaded")
    return "Undecided if the component is not repaired";
  // Budgets decide whether a lost data centre is a weak point, even if its errors are expected.
  const tolerated = row.group === "campus" ? ["expected", "mild", "ok"] : ["mild", "ok"];
  if (!tolerated.includes(impactOf(row))) return undefined;
  if (missedBudgets(row).length > 0) return "A budget is missed after the repair";
  if (exposed) return "May lose writes that no surviving replica has yet";
  return judgedGoals(undecided).length > 0 || tooQuiet?.settled.length ? "A budget is undecided" : undefined;
}

/** A failure's metric, and its text in a cell. */
function shownOf(row: FailureRow): Pick<MatrixCell, "metric" | "text"> {
  const impact = impactOf(row);
  if (impact === "ok" || impact === "unused") return { text: impact };
  const metric = cellMetric(row);
  return { metric, text: impact === "expected" ? `(${metric.text})` : metric.text };
}

export const worstFirst = (rows: readonly FailureRow[]): FailureRow[] =>
  sort(rows, (row) => IMPACTS.indexOf(impactOf(row)), ...LARGEST_FIRST);

export interface MatrixCell {
  /** The worst first. Empty if none was run. */
  readonly failures: readonly FailureRow[];
  /** The metric of the worst failure, then "?" if any failure is in doubt, and "*" if any depends on an assumption. */
  readonly text: string;
  /** Absent if the worst failure has no impact. */
  readonly metric?: CellMetric;
}

interface MatrixRow {
  /** "Data centre ×6" */
  readonly name: string;
  /** The number of components that it merges. */
  readonly count: number;
  readonly section: number;
  /** Whether it has a weak point, or may have one. */
  readonly needsAttention: boolean;
  /** A cell for each mode; undefined if the row has no such failure. */
  readonly cells: readonly (MatrixCell | undefined)[];
}

export interface FailureMatrix {
  readonly modes: readonly string[];
  readonly rows: readonly MatrixRow[];
}

/** A failure at its place in the matrix. */
interface Entry extends ReturnType<typeof positionOf> {
  /** Undefined if the failure was not run. */
  readonly outcome: FailureRow | undefined;
  readonly isPending: boolean;
  /** Whether another failure has the same effect. */
  readonly isDuplicate: boolean;
}

export function failureMatrix(survey: FailureSurvey): FailureMatrix {
  const entries = sort(
    entriesOf(survey),
    ({ section }) => section,
    // The first section has places, which are sorted by kind instead of name.
    ({ section, owner }) => (section === 0 ? "" : owner.toLowerCase()),
    ({ group }) => [...NAMES.keys()].indexOf(group),
    ({ id }) => id,
  );
  const usedModes = entries.map(({ mode }) => mode);
  const modes = [...new Set([...USUAL_MODES, ...usedModes])].filter((mode) => usedModes.includes(mode));
  const rows = groups(entries, ({ name }) => name)
    .filter(([, inRow]) => !inRow.every(({ isDuplicate }) => isDuplicate))
    .map(([name, inRow]) => matrixRow(name, inRow, modes));
  return { modes, rows };
}

function entriesOf(survey: FailureSurvey): Entry[] {
  const outcomes = new Map(survey.rows.map((outcome) => [outcome.id, outcome]));
  const pending = new Set(survey.notRun.filter(({ isPending }) => isPending).map(({ id }) => id));
  return [...survey.rows, ...survey.notRun].map(({ id, sameAs }) => ({
    ...positionOf(id, survey),
    outcome: outcomes.get(id),
    isPending: pending.has(id),
    isDuplicate: Boolean(sameAs),
  }));
}

const isInDoubt = ({ outcome }: Entry): boolean => outcome === undefined || doubtOf(outcome) !== undefined;

function matrixRow(name: string, entries: readonly Entry[], modes: readonly string[]): MatrixRow {
  // Single machines are not counted: "one server ×6" would read as six servers, but mean six sets or regions.
  const counted = entries.filter(({ group }) => !["server", "consumer", "broker"].includes(group));
  const count = new Set(counted.flatMap(({ outcome }) => outcome?.like ?? [])).size;
  const hasWeakPoint = entries.some(({ outcome }) => outcome !== undefined && isWeakPoint(outcome));
  return {
    name: count > 1 ? `${name} ×${count}` : name,
    count,
    section: entries[0]?.section ?? 0,
    needsAttention: hasWeakPoint || entries.some(isInDoubt),
    cells: modes.map((mode) => matrixCell(entries.filter((entry) => entry.mode === mode))),
  };
}

function matrixCell(entries: readonly Entry[]): MatrixCell | undefined {
  if (entries.length === 0) return undefined;
  const failures = worstFirst(
    entries.map(({ outcome }) => outcome).filter((outcome) => outcome !== undefined),
  );
  const [worst] = failures;
  if (worst === undefined)
    return { failures, text: entries.some(({ isPending }) => isPending) ? "pending" : "not run" };
  const shown = shownOf(worst);
  const doubtMark = entries.some(isInDoubt) ? " ?" : "";
  const assumptionMark = failures.some(({ assumes }) => assumes) ? " *" : "";
  return { ...shown, failures, text: shown.text + doubtMark + assumptionMark };
}
