/** Names of metrics. Each is a noun phrase that fits "METRIC is 83.2 %; it must be at least 99.9 %". */

import { sliceText } from "../text/figure-text.ts";
import { typeName } from "../text/type-name.ts";
import type { Figure } from "./figure.ts";
import { metricNoteTexts } from "./metric-notes.ts";

/** A metric's name with its slices and notes: "p95 latency of browse requests (worst minute; errors count as taking 15 s)". */
export function metricText(figure: Figure): string {
  return withNotes(figure.text, [...sliceNotes(figure), ...metricNoteTexts(figure)]);
}

export const withNotes = (name: string, notes: readonly string[]): string =>
  notes.length === 0 ? name : `${name} (${notes.join("; ")})`;

function sliceNotes({ fromMs, toMs, sliceMs, badSlices }: Figure): string[] {
  if (sliceMs >= toMs - fromMs) return [];
  const allowed = badSlices === 1 ? "1 allowed exception" : `${badSlices} allowed exceptions`;
  return [`worst ${sliceText(sliceMs)}${badSlices > 0 ? `, apart from ${allowed}` : ""}`];
}

/** Metrics of a group of requests, such as "browse requests". */
export const REQUEST_METRICS = {
  availability: (requests: string) => `availability of ${requests}`,
  full: (requests: string) => `share of ${requests} with a complete response`,
  refused: (requests: string) => `share of ${requests} that were refused`,
  failed: (requests: string) => `share of ${requests} that failed`,
  goodput: (requests: string) => `rate of responses to ${requests}`,
  amplification: (requests: string) => `mean number of attempts of ${requests}`,
};

/** @param statistic "p99" or "mean" */
export const latencyMetric = (statistic: string, clock: "client" | "service", step: string): string =>
  `${statistic} ${clock === "service" ? "service " : ""}latency of ${typeName(step)} requests`;

/** The messages of the gala's queues. */
const MESSAGES: Readonly<Partial<Record<string, string>>> = {
  wallet: "payments",
  lists: "list entries",
  orders: "order records",
  avatars: "pictures",
};

export const queueMessagesText = (queue: string): string => MESSAGES[queue] ?? `${queue} messages`;

export const lateMetric = (queue: string): string => `share of late or missing ${queueMessagesText(queue)}`;

/** @param fault the fault from whose start the time counts, in words */
export function correctAgainMetric(queue: string, fault?: string): string {
  const since = fault === undefined ? "" : ` from the start of ${fault}`;
  const done = queue === "wallet" ? "credited" : "processed";
  return `time${since} until all late or lost ${queueMessagesText(queue)} were ${done} (none twice)`;
}

export const queueAgeMetric = (queue: string): string => `age of the oldest ${queue} message`;

export const STALE_READS_METRIC = "share of stale reads";

export const LEDGER_METRIC = "amount of money missing or paid twice";

/** Families of components whose key is not their plain name. */
const FAMILIES: Readonly<Partial<Record<string, string>>> = {
  clusters: "access clusters",
  partners: "external services",
  calls: "connection pools",
  bank: "the bank",
};

export const familyText = (family: string): string => FAMILIES[family] ?? family;

export const utilisationMetric = (components: string): string => `peak utilisation of ${components}`;
