import { STEPS } from "../../result/result.ts";
import { hasPackets } from "../../result/steps.ts";
import { html, type Markup } from "../markup.ts";
import type { View } from "../view.ts";

/** The words of the report that its readers may not know. */
const WORDS: readonly (readonly [word: string, meaning: string])[] = [
  ["shake", "a user shakes the phone to win a packet; most shakes win nothing"],
  ["send", "a user pays for a packet and sends it"],
  ["share", "a packet is shown to a group"],
  ["grab", "a member of the group tries to get a share of the packet"],
  ["open", "a member with a share learns its amount, and is paid"],
  [
    "set",
    "a self-contained cell of servers, caches, database replicas and queues; an order stays in its set",
  ],
  ["masked", "a failing set gets no new orders"],
  ["rung", "a feature that is switched off under load; the ladder lists them in order"],
  ["degraded", "answered without some features, to save work"],
  ["credit", "the opened amount is written into the user's wallet, a moment later"],
  ["p50, p99", "half of all answers, or 99 in 100, took at most this long"],
  ["seed", "selects the random numbers of a run: the same seed gives the same run"],
];

export function glossary({ result }: View): Markup {
  const hasSets = Object.keys(result.series.parts.sets ?? {}).length > 0;
  const others: readonly string[] = [
    ...(hasPackets(result) ? [] : [...STEPS, "credit"]),
    ...(hasSets ? [] : ["set", "masked", "rung"]),
  ];
  return html`<dl class="glossary">${WORDS.filter(([word]) => !others.includes(word)).map(([word, meaning]) => html`<div><dt>${word}</dt><dd>${meaning}</dd></div>\n`)}</dl>`;
}
