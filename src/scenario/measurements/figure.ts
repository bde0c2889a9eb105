import { unitWord } from "./unit-word.ts";

/** Kind of the figures in a series: a number of requests or errors, a duration, or a level at a moment. */
type Kind = "requests" | "errors" | "times" | "level";

interface Figure {
  readonly kind: Kind;
  /** Name of the figure in measurements: "p99", "errors", "CPU"; "" if its kind says it all. */
  readonly word: string;
  /** Unit of the numbers, from brackets in a label or from the end of a metric's name. */
  readonly unit: string | undefined;
}

/** Labels that name a figure, not the part of the system that it belongs to. */
export const FIGURE_LABELS = /^(?:__name__|figure|metric|name|quantile|series|stat|statistic|legend|kind)$/;

/** Labels that name one of several equal servers. Its series are parts of a whole. */
export const INSTANCE_LABELS =
  /^(?:instance|host|node|server|machine|vm|task|(?:kubernetes[._]|k8s[._])?pod|container)(?:[._]?(?:id|name|ip))?$|^service\.instance\.id$/i;

/** Labels of the Prometheus server that took a sample. Several servers watch the same requests. */
export const REPLICA_LABELS = /^(?:__replica__|(?:[a-z]+_)?replica)$/;

/** The labels of a series without those of the scraper. Two jobs that scrape the same address and port see the same requests. */
export function withoutScraper(labels: ReadonlyMap<string, string>): [label: string, value: string][] {
  const hasAddress = /^(?!localhost|127\.|0\.).+:\d+$/.test(labels.get("instance") ?? "");
  // The operator names a job after its Service.
  const isOfJob = (label: string) =>
    label === "job" || (label === "service" && labels.get(label) === labels.get("job"));
  return [...labels].filter(([label]) => !REPLICA_LABELS.test(label) && !(hasAddress && isOfJob(label)));
}

/** The name of a series without the Prometheus server or job that saved it. */
export function withoutReplica(name: string): string {
  const labels = withoutScraper(labelsOf(name));
  return labels.length === labelsOf(name).size ? name : JSON.stringify([name.split("{")[0], labels]);
}

/** The labels in the name of a series: {handler="browse", code="200"}. */
export function labelsOf(name: string): ReadonlyMap<string, string> {
  return new Map(
    [...name.matchAll(/([^\s{,]+)="((?:[^"\\]|\\.)*)"/g)].map(([, label = "", value = ""]) => [label, value]),
  );
}

/** A quantile in the name of a series: "99th percentile", "p(95)", "0.5", "99%", "perc95". */
const QUANTILE =
  /\bp(?:erc(?:entile)?)?[ _]?\(?(\d\d(?:\.\d+)?)\b|\b(\d\d(?:\.\d+)?)(?: ?%(?!\])|(?:st|nd|rd|th)? ?-?(?:percentile|%ile))|(?<![\d.])0?\.(\d{1,4})\b|\b(median)\b/;

const KINDS: readonly (readonly [Kind, word: string, RegExp])[] = [
  ["requests", "", /\bseconds count\b|\bmilliseconds count\b/],
  [
    "times",
    "mean",
    /\b(?:mean|average|avg)\b.*(?:\blatenc|\bduration|\btime\b)|(?:\blatenc|\bduration|\btime\b).*\b(?:mean|average|avg)\b/,
  ],
  ["times", "", /\blatenc|\bduration|\bresponse time|\belapsed\b|\btook\b|\b(?:milli)?seconds$/],
  [
    "errors",
    "errors",
    /\berr(?:or)?s?\b|\bfail(?:ed|s|ures?)?\b|\bfaults?\b|\b[45]xx\b|\bexceptions?\b|\btimeouts?\b|\bunsuccessful\b/,
  ],
  ["level", "CPU", /\bcpu\b/],
  ["level", "inFlight", /\bin ?flight\b|\bconcurren/],
  [
    "level",
    "",
    /\b(?:active|current|currently|open|online|pending|waiting|queued|backlog|gauge|vus|threads|memory|heap|utili[sz]ation)\b|\bqueue (?:length|depth|size)\b|^user count$/,
  ],
];

/**
 * Guesses from the name of a series what its numbers are.
 *
 * @param requests names of the scenario's requests. They are ignored, because a request may be called "open"
 */
export function figureIn(name: string, requests: readonly string[]): Figure {
  const labels = [...labelsOf(name)].filter(([label]) => FIGURE_LABELS.test(label));
  const description = name.startsWith("{") ? labels.map(([, value]) => value).join(" ") : name;
  const plain = requests.reduce(
    (text, request) => text.replaceAll(separateWords(request), " "),
    separateWords(description),
  );
  const [, ...ranks] = QUANTILE.exec(plain.trim()) ?? [];
  const [, unit] =
    /\[([^[\]]+)\]/.exec(description) ??
    /[_:]((?:milli)?seconds|ms|ratio|percent|bytes)(?![a-z])/.exec(description) ??
    [];
  const unitField = { unit: unit === undefined ? undefined : unitWord(unit)?.unit };
  const [percent, ofHundred, fraction, median] = ranks;
  const rank = median === undefined ? (percent ?? ofHundred) : "50";
  if (rank !== undefined) return { kind: "times", word: `p${rank}`, ...unitField };
  if (fraction !== undefined)
    return { kind: "times", word: `p${+(100 * Number(`0.${fraction}`)).toFixed(2)}`, ...unitField };
  const [kind, word] = KINDS.find(([, , pattern]) => pattern.test(plain.trim())) ?? ["requests", ""];
  return { kind, word, ...unitField };
}

/** In lower case, with a space between words: "TargetResponseTime" has three words. */
function separateWords(text: string): string {
  const words = text.replace(/([a-z\d])([A-Z][a-z])/g, "$1 $2").toLowerCase();
  return ` ${words.replace(/[^\p{L}\p{N}.%()[\]]+/gu, " ").trim()} `;
}
