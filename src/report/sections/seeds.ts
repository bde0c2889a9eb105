import { titleOf } from "../../findings/form/title.ts";
import type { Step } from "../../result/result.ts";
import { hasPackets, stepsOf } from "../../result/steps.ts";
import { plainText } from "../../result/text/message.ts";
import type { Markup } from "../markup.ts";
import { shorten } from "../safe-text.ts";
import { tableMarkup } from "../table-markup.ts";
import type { View } from "../view.ts";
import { duration, rate, share } from "../words.ts";
import { rooms } from "./capacity.ts";
import { outcomes } from "./judgement.ts";

/** A row for each seed, if the scenario ran with several. */
export function seeds(view: View): Markup | null {
  if (view.seeds.length === 0) return null;
  const ofPackets = hasPackets(view.result);
  const steps: readonly Step[] = ofPackets ? ["shake", "grab", "open"] : stepsOf(view.result);
  const rows = [view, ...view.seeds].map((view, i) => {
    const { result, clock } = view;
    const worst = outcomes(result)[0];

    const [fullest] = rooms(view);
    const { rightAgainAtMs } = result.money;
    const right =
      rightAgainAtMs === null
        ? "not in this run"
        : rightAgainAtMs === 0
          ? "always"
          : clock.second(rightAgainAtMs);
    return [
      `${shorten(result.seed, 40)}${i === 0 ? " (shown)" : ""}`,
      plainText(titleOf(result)),
      worst === undefined ? "no data" : `${share(worst.answeredShare)} (${worst.step})`,
      ...(ofPackets ? [rate(result.headline.peakSecondRps)] : []),
      ...steps.map((step) => duration(result.latencyMs[step].client.p99)),
      ...(ofPackets ? [right] : []),
      fullest === undefined
        ? "no data"
        : `${share(Math.min(1, fullest.full.value))} (${shorten(fullest.load.part, 24)})`,
    ];
  });
  return tableMarkup({
    caption: "In the charts, filled areas and numbers show the first seed, and lines the worst of all seeds.",
    columns: [
      "seed",
      "verdict",
      "lowest availability",
      ...(ofPackets ? ["peak rate"] : []),
      ...steps.map((step) => `${step} p99`),
      ...(ofPackets ? ["all payments arrived"] : []),
      "busiest component",
    ],
    rows,
  });
}
