import { isOn } from "../../result/figures/budget-figures.ts";
import { OF_FAILOVER } from "../../result/figures/figure-groups.ts";
import { withoutUndefined } from "../../result/without-undefined.ts";
import { share } from "../units/unit.ts";
import { cellCount } from "./cells.ts";
import { remove, set } from "./edit.ts";
import { amountOf, listOf, moved, namesAt, onlyOf, type Translate, type Written, wordOf } from "./written.ts";

export const ofFigure =
  (figure: string): Translate =>
  ({ path }) => ({ edits: [set(path, figure)] });

/** The queue that a budget names, or the only one that the file has. */
function queueOf({ beside, file, has }: Written): string | undefined {
  const queues = namesAt(file, "queues").filter((name) => has(["queues", name]));
  const named = beside.queue ?? beside.of;
  return named === undefined ? onlyOf(queues) : queues.find((name) => name === named);
}

/** `figure: lag` with `queue: mails` or `of: mails`. */
export const lagOfQueue: Translate = (written) => {
  const { here, beside } = written;
  const queue = beside.figure === "lag" ? queueOf(written) : undefined;
  if (queue === undefined) return undefined;
  const named = "queue" in beside ? [] : [set([...here, "queue"], queue), remove([...here, "of"])];
  return {
    edits: [set([...here, "figure"], "queueAge"), ...named],
    note: "`lag` is the lag of replicas, and `queueAge` the age of a queue's oldest message",
  };
};

export const backlogAsCount: Translate = (written) => {
  const { id, figure: _, queue: __, of: ___, ...limits } = written.beside;
  const queue = queueOf(written);
  if (queue === undefined) return undefined;
  return {
    edits: [
      set(written.here, withoutUndefined({ id, figure: "count", of: `books.${queue}.depthPeak`, ...limits })),
    ],
  };
};

export const errorsAsAvailability: Translate = ({ here, beside }) => {
  const { max, ...others } = beside;
  const most = amountOf(share, max);
  if (most === undefined || "min" in others) return undefined;
  return {
    edits: [set(here, { ...others, figure: "availability", min: restOf(most) })],
    note: "`availability` counts failed and refused requests, after the retries of clients",
  };
};

const restOf = (part: number): string => share.print(Number((1 - part).toFixed(9)));

/** `percentile: 99` */
export const percentileAsQuantile: Translate = (written) => {
  const { value } = written;
  return moved(written, "quantile", typeof value === "number" && value >= 1 ? `${value}%` : value);
};

export const windowAsSlices: Translate = (written) => moved(written, "slices", { each: written.value });

/** `region: us` */
export const regionAsList: Translate = (written) => moved(written, "regions", listOf(written.value));

/** `regions: us` */
export const nameAsList: Translate = ({ path, value }) =>
  typeof value === "string" ? { edits: [set(path, [value])] } : undefined;

export const onlyDatabase: Translate = ({ path, beside, file }) => {
  const database = onlyOf(namesAt(file, "databases"));
  const isOfDatabase = isOn({ figure: wordOf(beside.figure) }, OF_FAILOVER);
  return isOfDatabase && database !== undefined ? { edits: [set(path, database)] } : undefined;
};

/** The availability of one cell. Writers want to see that a failure stays in another cell. */
export const cellAsBlastRadius: Translate = ({ path, here, beside, file }) => {
  const { id, figure, min, [String(path.at(-1))]: _, ...others } = beside;
  const cells = cellCount(file) ?? 0;
  const least = amountOf(share, min);
  if (figure !== "availability" || least === undefined || cells < 2) return undefined;
  const hurt = restOf(least);
  const budget = withoutUndefined({
    id,
    figure: "blastRadius",
    hurt,
    max: `${Math.ceil(100 / cells)}%`,
    ...others,
  });
  return {
    edits: [set(here, budget)],
    note: `a budget cannot limit the availability of one particular set (cell). This budget comes closest: it lets only one of the ${cells} sets fall below ${wordOf(min)}`,
  };
};
