import { hasLateCredits, lateCredits } from "../../result/late-messages.ts";
import {
  capitaliseSentence,
  maxAt,
  msg,
  type Sentence,
  sumAt,
  withText,
  withTimeText,
} from "../../result/message.ts";
import { durationText, moneyText } from "../../result/number-text.ts";
import { approximateCountText } from "../../result/people-text.ts";
import { hasPackets } from "../../result/steps.ts";
import { html, type Markup } from "../markup.ts";
import { sentence } from "../sentence.ts";
import type { View } from "../view.ts";
import { area } from "./area.ts";

/** How late payments were, and whether all of them arrived. */
export function money(view: View): Markup | null {
  const { result } = view;
  if (!hasPackets(result) || (!hasLateCredits(result) && result.money.rightAgainAtMs !== null)) return null;
  const of = result.series.parts.money;
  const overdue = Object.entries(of ?? {}).find(([, metrics]) => metrics.overdueCredits !== undefined);
  const isMissing = result.money.rightAgainAtMs === null;
  const most =
    overdue === undefined
      ? undefined
      : maxAt(result, "series", "parts", "money", overdue[0], "overdueCredits");
  return html`<section id="paid-late" aria-labelledby="paid-late-title"><h2 id="paid-late-title">${isMissing ? "Some payments had not arrived by the end" : "Payments were late, but none was lost"}</h2>
<p>${sentence(came(result, isMissing))}</p>
${overdue === undefined || most === undefined ? null : area(view, overdue[1].overdueCredits ?? [], msg`${withText(most, approximateCountText)} overdue at once`)}</section>`;
}

function came(result: View["result"], isMissing: boolean): Sentence {
  const late = withText(lateCredits(result), approximateCountText);
  const lag = withText(sumAt(result, "money", "allowedLagMs"), durationText);
  if (isMissing)
    return capitaliseSentence(
      msg`${late} payments took longer than ${lag}, or had not arrived by the end. ${withText(sumAt(result, "money", "owedFen"), moneyText)} were still owed at the end.`,
    );
  return capitaliseSentence(
    msg`${late} payments took longer than ${lag}. The last one came at ${withTimeText(result, sumAt(result, "money", "rightAgainAtMs"))}.`,
  );
}
