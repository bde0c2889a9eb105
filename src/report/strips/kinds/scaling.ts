import { greatest, least, pairs, sort } from "d3-array";
import { partLabel } from "../../../findings/first-screen/words.ts";
import { lasting } from "../../../findings/form/cells.ts";
import { inNumber } from "../../../findings/run/count-text.ts";
import { wholeText } from "../../../result/number-text.ts";
import { constant, msg, sumAt, withText } from "../../../result/text/message.ts";
import { type ServerCount, serverCounts } from "../../server-counts.ts";
import type { Fact, Label, StripSource } from "../strip.ts";

const LANE_PX = 52;

/** A strip for each service whose number of servers a rule or an operator changed. */
export const scalingStrips: StripSource = (result) =>
  Object.keys(result.services ?? {}).flatMap((name) => {
    const sizes = serverCounts(result, name);
    const [, firstChange] = sizes;
    if (firstChange === undefined) return [];
    const start = sumAt(result, "scenario", "resolved", "services", name, "start", "takes");
    const columns = columnsOf(sizes, start.value, result.clock.endedMs);
    const fewest = least(columns, ({ served }) => served);
    const most = greatest(columns, ({ served }) => served);
    if (fewest === undefined || most === undefined) return [];
    const count = (servers: number) => withText(constant(servers), wholeText);
    const noun = (servers: number) => inNumber(constant(servers), ["servers"]);
    const starting = columns.filter(({ degraded }) => degraded > 0);
    const range: Fact = {
      value: count(most.served),
      tone: "served",
      what: msg`${noun(most.served)} at most, ${count(fewest.served)} at least`,
    };
    const untilServing: Fact = pairs(columns).some(([before, after]) => after.served > before.served)
      ? { value: lasting(start, 2), tone: "served", what: ["until a new server was serving"] }
      : { value: "never", tone: "lost", what: ["had a new server serving"] };
    const labels = [
      ...[...new Set([fewest, most])].map(
        ({ fromMs, toMs, served }): Label => ({
          fromMs,
          toMs,
          tone: "served",
          texts: [msg`${count(served)} ${noun(served)}`],
        }),
      ),
      ...starting
        .slice(0, 1)
        .map(({ fromMs, toMs }): Label => ({ fromMs, toMs, tone: "degraded", texts: [["starting"]] })),
    ];
    return {
      fromMs: firstChange.atMs,
      toMs: firstChange.atMs,
      kind: "scaling",
      title: "Scaling",
      about: msg`Servers of ${{ name: partLabel(result, name) }}`,
      lanes: [{ heightPx: LANE_PX, columns, labels }],
      figure: starting.length > 0 ? untilServing : range,
      facts: starting.length > 0 ? [range] : [],
    };
  });

/** The servers that serve are those that have existed for the whole time that a start takes. */
function columnsOf(sizes: readonly ServerCount[], startMs: number, endMs: number) {
  const edges = sizes.flatMap(({ atMs, count }, i) =>
    count > (sizes[i - 1]?.count ?? count) ? [atMs, atMs + startMs] : atMs,
  );
  return pairs([...sort(new Set(edges.filter((ms) => ms < endMs))), endMs], (fromMs, toMs) => {
    const recent = sizes.filter(
      ({ atMs }, i) => atMs <= fromMs && (sizes[i + 1]?.atMs ?? endMs) + startMs > fromMs,
    );
    const served = Math.min(...recent.map(({ count }) => count));
    return { fromMs, toMs, served, degraded: (recent.at(-1)?.count ?? served) - served };
  });
}
