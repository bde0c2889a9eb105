import { sort } from "d3-array";
import { firstText } from "../../findings/capacity/capacity-answer.ts";
import { limitsTable } from "../../findings/capacity/failure-words.ts";
import { assumedText, bottleneckText, DISTANT, isQueuePart } from "../../findings/capacity/load-words.ts";
import { busyText, numbersOf, sureText } from "../../findings/capacity/search-words.ts";
import type { CapacityResult } from "../../result/capacity/capacity-result.ts";
import type { System } from "../../result/capacity/system.ts";
import { theLimit } from "../../result/capacity/the-limit.ts";
import { capitalised } from "../../result/text/message.ts";
import { Clock } from "../clock.ts";
import { html, type Markup } from "../markup.ts";
import { tableMarkup } from "../table-markup.ts";
import { withNbsp } from "../words.ts";
import { type CapacityLine, chartPeriodText, demandChart, unsimulatedText } from "./demand-chart.ts";
import { withKeys } from "./search-page.ts";

/** Maximum number of failures with a line in the chart. */
const LINES_MAX = 4;
/** Maximum number of components in the table of bottlenecks. */
const PARTS_MAX = 4;

/** The page of the largest load, below its headline. */
export function limitSections(result: CapacityResult, system: System): Markup {
  const bottleneck = result.gap === undefined ? bottleneckText(result, system) : [];
  return html`${limitsMarkup(result)}<div class="two">${[
    demandSection(result, system),
    section("What saturates first", bottleneck, partsTable(result, system)),
    section("How certain this is", [...sureText(result), ...simulatedText(system), ...firstText(result)]),
    section("Assumptions", assumedText(result)),
  ]}</div>`;
}

const section = (title: string, sentences: readonly string[], figure?: Markup | null): Markup | null =>
  sentences.length === 0
    ? null
    : html`<section><h2>${title}</h2>${figure}${sentences.map((text) => html`<p>${withKeys(withNbsp(text))}</p>`)}</section>`;

/** The chart has all traffic, of which the runs may cover only a part. */
function simulatedText({ demand }: System): string[] {
  if (demand === undefined) return [];
  const clock = new Clock(demand.start);
  return [
    `The runs cover ${clock.second(demand.simulated.fromMs)} to ${clock.second(demand.simulated.toMs)}.`,
  ];
}

export function limitsMarkup(result: CapacityResult): Markup | null {
  const table = limitsTable(result);
  return table === undefined ? null : tableMarkup({ ...table, caption: "", style: "list limits" });
}

function demandSection(result: CapacityResult, { demand, own }: System): Markup | null {
  if (demand === undefined) return null;
  const rateAt = (load: number) => (own.perSecond * load) / own.load;
  const limit = result.gap === undefined ? theLimit(result) : undefined;
  const failures = (result.afterFailures ?? []).flatMap(({ id, label, met }): CapacityLine[] =>
    met === null
      ? []
      : [
          {
            label,
            short: id.split("/").toSpliced(1, 1).join(" "),
            perSecond: rateAt(met.load),
            isProven: true,
            style: "next",
          },
        ],
  );
  const lines: CapacityLine[] = [
    ...(limit === undefined
      ? []
      : [
          {
            label: "Limit",
            short: "Limit",
            perSecond: rateAt(limit.number),
            isProven: Boolean(result.proven),
            style: "today",
          } as const,
        ]),
    ...sort(failures, ({ perSecond }) => perSecond).slice(0, LINES_MAX),
  ];
  return html`<section><h2>Traffic and capacity</h2><p class="note">Area: today’s traffic${chartPeriodText(demand)}. Lines: the highest loads that met the budgets. Both in requests/s.${unsimulatedText(demand)}</p>${demandChart(demand, lines)}</section>`;
}

/** The utilisation of the parts that are full first: today, if that load was tested, and at the limit. */
function partsTable(result: CapacityResult, { parts, loads, own }: System): Markup | null {
  const limit = theLimit(result)?.number ?? 0;
  const numbers = numbersOf(result);
  const columns = [
    { name: "Utilisation today", run: loads[numbers.indexOf(own.load)] },
    { name: "At the limit", run: loads[numbers.findLastIndex((load) => load <= limit)] },
  ].filter(({ run }) => run !== undefined);
  const shown = parts.filter(({ full }) => full !== null && full.load < DISTANT * limit).slice(0, PARTS_MAX);
  const rows = shown.map((part) => [
    capitalised(part.name),
    ...columns.map(({ run }) => busyText(run?.busy[parts.indexOf(part)] ?? null)),
  ]);
  if (rows.length === 0) return null;
  return tableMarkup({
    caption: "",
    columns: ["Component", ...columns.map(({ name }) => name)],
    rows,
    notes: shown.some(isQueuePart)
      ? [
          "A queue reaches 100 % when its messages become late. Its consumers may be busy all the time before that.",
        ]
      : [],
    style: "list numbers",
  });
}
