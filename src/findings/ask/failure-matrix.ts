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

/** A failure's row and column. They follow from its id, because a failure that was not run has nothing else. */
export function positionOf(id: string, { rows }: FailureSurvey) {
  const [group = "", part = "", written = ""] = segmentsOf(id);
  const [first = ""] = part.split(".");
  const isAllRegions =
    group === "region" && rows.some((row) => row.group === group && row.part === part && row.like.length > 1);
  const owner = namesSet(first) ? "Set" : isAllRegions ? "" : first;
  const mode = written === "lossy" ? "slow" : written;
  const isInSets =
    group === "shard" &&
    rows.some(({ like }) => like.some((one) => one.startsWith(`${first}.`) && namesSet(one)));
  // The other modes of databases and queues act on the whole component.
  const isWhole = ["database", "queue"].includes(group) && !USUAL_MODES.includes(mode);
  const pattern = isWhole ? "$" : isInSets ? "$: one set" : (NAMES.get(group) ?? "$");
  const section = SECTIONS.findIndex((names) => group in names);
  return { id, group, owner, mode, section, name: pattern.replace("$", () => owner).trim() };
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

export interface FailureMatrix {
  readonly modes: readonly string[];
  readonly rows: readonly {
    /** "Data centre ×6" */
    readonly name: string;
    /** The number of components that it merges. */
    readonly count: number;
    readonly section: number;
    /** Whether it has a weak point, or may have one. */
    readonly needsAttention: boolean;
    readonly cells: readonly (MatrixCell | undefined)[];
  }[];
}

export function failureMatrix(survey: FailureSurvey): FailureMatrix {
  const byId = new Map(survey.rows.map((row) => [row.id, row]));
  const all = sort(
    [...survey.rows, ...survey.notRun].map(({ id, sameAs }) => ({
      ...positionOf(id, survey),
      sameAs,
      row: byId.get(id),
    })),
    ({ section }) => section,
    ({ section, owner }) => (section === 0 ? "" : owner.toLowerCase()),
    ({ group }) => [...NAMES.keys()].indexOf(group),
    ({ id }) => id,
  );
  const used = all.map(({ mode }) => mode);
  const modes = [...new Set([...USUAL_MODES, ...used])].filter((mode) => used.includes(mode));
  const isOpen = ({ row }: (typeof all)[number]) => row === undefined || doubtOf(row) !== undefined;
  const pending = new Set(survey.notRun.flatMap(({ id, isPending }) => (isPending ? id : [])));
  const cellOf = (some: typeof all): MatrixCell | undefined => {
    if (some.length === 0) return undefined;
    const failures = worstFirst(some.flatMap(({ row }) => row ?? []));
    const marks = `${some.some(isOpen) ? " ?" : ""}${failures.some(({ assumes }) => assumes) ? " *" : ""}`;
    if (failures[0] === undefined)
      return { failures, text: some.some(({ id }) => pending.has(id)) ? "pending" : "not run" };
    const worst = shownOf(failures[0]);
    return { ...worst, failures, text: worst.text + marks };
  };
  // A row is left out if other rows have all of its failures.
  const shown = groups(all, ({ name }) => name).filter(([, some]) => some.some(({ sameAs }) => !sameAs));
  const rows = shown.map(([name, some]) => {
    // "one server ×6" would read as the number of servers, but counts their sets or regions.
    const { size } = new Set(
      some.flatMap(({ group, row }) =>
        ["server", "consumer", "broker"].includes(group) ? [] : (row?.like ?? []),
      ),
    );
    return {
      name: size > 1 ? `${name} ×${size}` : name,
      count: size,
      section: some[0]?.section ?? 0,
      needsAttention: some.some((one) => isOpen(one) || (one.row && isWeakPoint(one.row))),
      cells: modes.map((mode) => cellOf(some.filter((one) => one.mode === mode))),
    };
  });
  return { modes, rows };
}
