import { greatest, least, pairs } from "d3-array";
import { partLabel } from "../../../findings/first-screen/words.ts";
import { lasting } from "../../../findings/form/cells.ts";
import { singularOrPlural } from "../../../findings/run/count-text.ts";
import { allDigitsText } from "../../../result/number-text.ts";
import { scenarioValue } from "../../../result/resolved.ts";
import type { Result } from "../../../result/result.ts";
import { constant, msg, sumAt, withText } from "../../../result/text/message.ts";
import type { Section } from "../../server-counts.ts";
import { scalesInSteps, serverCounts, serverPeriods } from "../../server-counts.ts";
import { withScale } from "../columns.ts";
import type { Fact, Label, StripSource } from "../strip.ts";

const LANE_PX = 52;

const WORDS = {
  services: { one: "server", many: "servers", title: "Servers", works: "serving" },
  queues: { one: "consumer", many: "consumers", title: "Consumers", works: "working" },
} as const;

/** A strip for each service whose number of servers a rule or an operator changed, and for each queue whose autoscaler has acted. */
export const scalingStrips: StripSource = (result) => [
  ...Object.keys(result.services ?? {}).flatMap((name) => stripOf(result, name, "services")),
  ...Object.keys(result.books ?? {}).flatMap((name) =>
    scenarioValue(result, "queues", name, "scaling") === undefined ? [] : stripOf(result, name, "queues"),
  ),
];

function stripOf(result: Result, name: string, section: Section): ReturnType<StripSource> {
  const { one, many, title, works } = WORDS[section];
  const [, firstChange] = serverCounts(result, name, section);
  if (firstChange === undefined) return [];
  const start = sumAt(result, "scenario", "resolved", section, name, "start", "takes");
  const columns = serverPeriods(result, name, section).map(({ fromMs, toMs, serving, starting }) => ({
    fromMs,
    toMs,
    served: serving,
    degraded: starting,
  }));
  const fewest = least(columns, ({ served }) => served);
  const most = greatest(columns, ({ served }) => served);
  if (fewest === undefined || most === undefined) return [];
  const prefix = section === "services" && scalesInSteps(result, name) ? "about " : "";
  const count = (servers: number) => withText(constant(servers), (value) => prefix + allDigitsText(value));
  const noun = (servers: number) => singularOrPlural(constant(servers), [many]);
  const starting = columns.filter(({ degraded }) => degraded > 0);
  const range: Fact = {
    value: count(most.served),
    tone: "served",
    what: msg`${noun(most.served)} at most, ${count(fewest.served)} at least`,
  };
  const untilServing: Fact = pairs(columns).some(([before, after]) => after.served > before.served)
    ? { value: lasting(start, 2), tone: "served", what: [`until a new ${one} was ${works}`] }
    : { value: "never", tone: "lost", what: [`had a new ${one} ${works}`] };
  const labels = starting
    .slice(0, 1)
    .map(({ fromMs, toMs }): Label => ({ fromMs, toMs, tone: "degraded", texts: [["starting"]] }));
  return [
    {
      fromMs: firstChange.atMs,
      toMs: firstChange.atMs,
      kind: "scaling",
      title: "Scaling",
      about: msg`${title} of ${{ name: partLabel(result, name) }}`,
      lanes: [
        withScale({ heightPx: LANE_PX, columns, labels }, ({ value }) => msg`${count(value)} ${noun(value)}`),
      ],
      figure: starting.length > 0 ? untilServing : range,
      facts: starting.length > 0 ? [range] : [],
    },
  ];
}
