import { countIn } from "../../findings/form/cells.ts";
import { countText, durationText, moneyText } from "../../result/number-text.ts";
import { hasScaling } from "../../result/resolved.ts";
import { amountText, costText } from "../../result/schema/bill.ts";
import { hasPackets } from "../../result/steps.ts";
import { membersAt, memberTable, schemaTable } from "../../result/text/member-table.ts";
import { msg, type PathIn, sumAt, withText } from "../../result/text/message.ts";
import { firstRows, type ReportTable } from "../../result/text/report-table.ts";
import { html, type Markup } from "../markup.ts";
import { rightAgain } from "../right-again.ts";
import { sentence, warmUp } from "../sentence.ts";
import { tableMarkup } from "../table-markup.ts";
import type { View } from "../view.ts";
import { countLabel } from "../words.ts";

type InMoney = PathIn<View["result"]["money"]>;

const ROWS_MAX = 60;
const WHOLE_RUN = "Totals of the whole run.";

const figureTable = (table: ReportTable): Markup | null =>
  table.rows.length === 0 ? null : tableMarkup({ ...firstRows(table, ROWS_MAX), style: "numbers" });

/** The audit of the gala's ledger, and its late payments. */
export function money(view: View): Markup | null {
  const { result } = view;
  if (!hasPackets(result)) return null;
  const { packets, violations } = result.money;
  if (packets === 0 && violations.length === 0) return html`<p>No packet was created in this run.</p>`;
  const figure = (...path: InMoney) => sumAt(result, "money", ...path);
  const amount = (...path: InMoney) => withText(figure(...path), moneyText);
  const count = (...path: InMoney) => countIn(result, figure(...path), countText);
  const refunded = result.money.refundedFen > 0 ? msg` + ${amount("refundedFen")} refunded` : "";
  const ledger = msg`In rounded amounts: ${amount("createdFen")} put in ≈ ${amount("openedFen")} opened${refunded} + ${amount("remainingFen")} still in packets.`;
  const payments = msg`${count("credits")} payments reached wallets: ${count("lateCredits")} later than ${withText(figure("allowedLagMs"), durationText)}, ${count("repaired")} through reconciliation. Missing at the end: ${count("missingCredits")}.`;
  const audit =
    violations.length === 0
      ? html`<p><b>The money adds up exactly.</b> ${sentence(ledger)}</p>`
      : html`<p><b>The money does not add up:</b></p><ul>${violations.map((text) => html`<li><bdi>${text}</bdi></li>`)}</ul>`;
  return html`${audit}<p class="muted">${sentence(payments)} ${sentence(rightAgain(view))}${warmUp(view)}</p>`;
}

/** The work of queues. The gala's wallet alone needs no table beside its money. */
export function messages(view: View): Markup | null {
  const { result } = view;
  const books = membersAt(result, "books");
  if (hasPackets(result) && books.length <= 1) return null;
  return figureTable(
    memberTable(result, books, {
      caption: `A message counts as late or missing once it exceeds the allowed lag.${warmUp(view)}`,
      columns: {
        queue: ([, name]) => [{ name: String(name) }],
        "to handle": "owed",
        handled: "written",
        late: "late",
        "missing at the end": "missing",
        "lag, p50": "lagMs.p50",
        "lag, p99": "lagMs.p99",
      },
    }),
  );
}

export const databases = ({ result }: View): Markup | null =>
  figureTable(schemaTable(result, "databases", { caption: WHOLE_RUN }));

export const items = ({ result }: View): Markup | null =>
  figureTable(schemaTable(result, "items", { caption: WHOLE_RUN }, { "sold out at": "soldOutAtMs" }));

/** The cost of the layout, if the scenario has prices. */
export function costs({ result }: View): Markup | null {
  const { costs: bill } = result;
  if (bill === undefined) return null;
  const total = withText(sumAt(result, "costs", "total"), (value) => costText(value, bill.unit));
  return html`<p>The system costs ${hasScaling(result) ? "at most " : null}<bdi>${sentence([total])}</bdi>.</p>
${tableMarkup({
  caption: `Costs in ${bill.unit}`,
  columns: ["component", "number", "cost of each", "total"],
  rows: bill.items.map((item) => [
    item.of,
    countLabel(item.count),
    amountText(item.each),
    amountText(item.total),
  ]),
})}`;
}
