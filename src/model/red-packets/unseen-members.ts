/** Group members who never see a packet. The edge that loses a packet counts them, so the counts of all edges are combined after the run. */
import { max, sum } from "d3-array";
import { type CountedWindows, WindowedCounts } from "../../stats/time-series.ts";
import type { RegionIndex } from "../base/numbers.ts";
import type { BlastCounts } from "../measure/blast-counts.ts";
import type { Showings } from "./showings.ts";

interface EdgeLosses {
  /** Members whose packets this edge has lost or given up, with a column for each region. */
  readonly undelivered: CountedWindows;
  readonly blasts: readonly (CountedWindows | undefined)[];
  readonly showings: Pick<Showings, "counts" | "unconfirmed" | "isShown"> | undefined;
}

/** Takes back the counts of packets that their sender gave up, although only their receipts were late or lost. */
export function withoutShownPackets<Edge extends EdgeLosses>(
  edges: readonly Edge[],
  faults: readonly { counts: readonly BlastCounts[] }[],
): Edge[] {
  return edges.map((edge, from) => {
    const { showings } = edge;
    if (showings === undefined) return edge;
    const shown = showings.unconfirmed.filter(
      ({ to, number }) => edges[to].showings?.isShown[from][number] === 1,
    );
    const undelivered = copyOf(edge.undelivered);
    const blasts = edge.blasts.map((windows) => windows && copyOf(windows));
    for (const { to, members, atMs } of shown) {
      undelivered.add(to, atMs, -members);
      for (const [fault, windows] of blasts.entries())
        if (windows !== undefined) faults[fault].counts[from].countUnseen(to, -members, atMs, windows);
    }
    const counts = {
      ...showings.counts,
      givenUp: showings.counts.givenUp - shown.length,
      unseen: showings.counts.unseen - sum(shown, ({ members }) => members),
    };
    return {
      ...edge,
      undelivered: undelivered.plain,
      blasts: blasts.map((windows) => windows?.plain),
      showings: { ...showings, counts },
    };
  });
}

const copyOf = (counts: CountedWindows) => WindowedCounts.of({ ...counts, values: counts.values.slice() });

/** By second: the members in a region who were not shown a packet. */
export function unseenIn(region: RegionIndex, edges: readonly EdgeLosses[]): Float64Array {
  const columns = edges.map(({ undelivered }) => WindowedCounts.of(undelivered).column(region));
  const length = max(columns, (column) => column.length) ?? 0;
  return Float64Array.from({ length }, (_, second) => sum(columns, (column) => column[second]));
}
