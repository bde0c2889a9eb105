import { STEPS } from "../../result/result.ts";
import { hasPackets } from "../../result/steps.ts";
import { html, type Markup } from "../markup.ts";
import type { View } from "../view.ts";

/** The words of the report that its readers may not know. */
const WORDS: readonly (readonly [word: string, meaning: string])[] = [
  ["shake", "a user shakes the phone to win a packet; most shakes win nothing"],
  ["send", "a user pays for a packet and sends it"],
  ["share", "a packet is shown to a group"],
  ["packet requests", "winning shakes, and the requests send, share and open"],
  ["grab", "a member of the group tries to get a share of the packet"],
  ["open", "a member with a share learns its amount, and is paid"],
  ["set", "a self-contained group of servers, caches, database replicas and queues; also called a cell"],
  ["masked", "a failing set that is masked gets no new work, which goes to other sets of its region"],
  ["degradation rule", "turns one feature off under load, and on again afterwards"],
  ["degraded", "a response without some features, which saves work"],
  [
    "postponed",
    "the response told the user to try again later; it counts as an error unless a later try succeeds",
  ],
  ["budget", "a limit on a metric; also called an SLO"],
  ["error", "a request that was refused, or that got no successful reply in time"],
  ["availability", "the percentage of requests that got a response, complete or degraded"],
  ["service latency", "the time that a request spends in the access servers and behind them"],
  ["access server", "a server that clients connect to; also called an API gateway"],
  ["saturated", "a component has as much work as it can do, so further work waits or is refused"],
  ["credit", "the opened amount is written into the user's wallet, a moment later"],
  ["p50, p99", "50 % or 99 % of all responses took at most this long"],
  ["seed", "selects the random numbers of a run: the same seed gives the same run"],
];

export function glossary({ result }: View): Markup {
  const hasSets = Object.keys(result.series.parts.sets ?? {}).length > 0;
  const others: readonly string[] = [
    ...(hasPackets(result) ? [] : [...STEPS, "packet requests", "credit", "postponed"]),
    ...(hasSets ? [] : ["set", "masked", "degradation rule"]),
  ];
  return html`<dl class="glossary">${WORDS.filter(([word]) => !others.includes(word)).map(([word, meaning]) => html`<div><dt>${word}</dt><dd>${meaning}</dd></div>\n`)}</dl>`;
}
