import { type Figure, type Observation, wholeFigure } from "../../result/figures/figure.ts";

/** Figures of one kind of part in a lab, in the order in which they are shown. */
const TIMES = ["mean", "sd", "p50", "p90", "p95", "p99", "p999"] as const;

/** Shares of the requests that reached the part. Waiting times include those of requests that gave up. */
const SHARES = ["refused", "shed", "lost", "abandoned", "waited"] as const;

/** Figures of each source: its requests from the first station of their path to the last. */
export const SOURCE_FIGURES = [
  "throughput",
  ...SHARES,
  "timedOut",
  "attempts",
  "slower",
  ...TIMES.map((time) => `wait.${time}` as const),
  ...TIMES.map((time) => `response.${time}` as const),
] as const;

/** Figures of each station. */
export const STATION_FIGURES = [
  "throughput",
  "utilisation",
  "busy",
  "queue",
  "present",
  ...SHARES,
  ...TIMES.map((time) => `wait.${time}` as const),
  ...TIMES.map((time) => `response.${time}` as const),
] as const;

/** How many of the newest versions reads may return. */
export const WITHIN_VERSIONS = [1, 2, 3, 5, 10] as const;

/** Figures of each replica group: writes from sending to acknowledgement, reads, and what they found. */
export const GROUP_FIGURES = [
  "throughput",
  ...TIMES.map((time) => `response.${time}` as const),
  ...TIMES.map((time) => `read.${time}` as const),
  ...WITHIN_VERSIONS.map((k) => `within.${k}` as const),
  "ownMissed",
  "wentBack",
  "fresh",
] as const;

/** Figures of each link. */
export const LINK_FIGURES = [
  "throughput",
  "utilisation",
  "refused",
  "lost",
  "burst",
  "lostAgain",
  "waited",
  ...TIMES.map((time) => `wait.${time}` as const),
  ...TIMES.map((time) => `response.${time}` as const),
] as const;

/**
 * Figures of the packets of a set: all answers, openings, members who found a packet empty, and those of them who had
 * been promised a share.
 */
export const PACKET_FIGURES = [
  "throughput",
  "opened",
  "refused",
  "empty",
  "letDown",
  ...TIMES.map((time) => `response.${time}` as const),
] as const;

type SourceFigure = (typeof SOURCE_FIGURES)[number];
type StationFigure = (typeof STATION_FIGURES)[number];
type GroupFigure = (typeof GROUP_FIGURES)[number];
type LinkFigure = (typeof LINK_FIGURES)[number];
type PacketFigure = (typeof PACKET_FIGURES)[number];
export type LabFigure = SourceFigure | StationFigure | GroupFigure | LinkFigure | PacketFigure;

/**
 * Figures at a moment. For a source: answers and attempts in the second before, and the share of responses that took at least a given time.
 * For a station: the number of customers. For a replica group: the results of reads at a given time after a write.
 */
export const FIGURES_OVER_TIME: Readonly<
  Record<"source" | "station" | "group" | "link" | "packets", readonly LabFigure[]>
> = {
  source: ["throughput", "attempts", "slower"],
  station: ["present"],
  group: ["fresh"],
  link: [],
  packets: [],
};

/** The name of a figure at a moment: "fresh@5.5s". */
export function figureAt(figure: string, at: string): string {
  return `${figure}@${at}`;
}

/** Figures that exist only at a moment. */
export const ONLY_AT_MOMENTS: readonly LabFigure[] = ["fresh", "slower"];

/** The unit of a lab's figure. Attempts are counted for each request; a figure at a moment counts those of the last second. */
export function unitOfFigure(name: string): "ms" | "1/s" | "customers" | "attempts" | "messages" | "share" {
  const [figure = "", moment] = name.split("@");
  if (/^(?:wait|response|read)\./.test(figure)) return "ms";
  if (figure === "throughput" || figure === "opened") return "1/s";
  if (figure === "attempts") return moment === undefined ? "attempts" : "1/s";
  if (figure === "burst") return "messages";
  return figure === "busy" || figure === "queue" || figure === "present" ? "customers" : "share";
}

const BETTER_MORE = ["throughput", "within", "fresh", "opened"];

/** How a lab's figure is shown and which direction is good, as for other figures. */
export function kindOfFigure(name: string): Pick<Figure, "unit" | "better"> {
  const unit = unitOfFigure(name);
  return {
    unit: unit === "ms" || unit === "1/s" || unit === "share" ? unit : "factor",
    better: BETTER_MORE.some((start) => name.startsWith(start)) ? "more" : "less",
  };
}

/** One of the figures of a part. A lab has no clock: it covers all requests that count. */
export const labFigure = (id: string, part: string, name: string, observation: Observation): Figure =>
  wholeFigure({ id, text: `${name} of ${part}`, ...kindOfFigure(name) }, { fromMs: 0, toMs: 0 }, [
    { part: "", slices: [observation] },
  ]);

/** Names of the figures in sentences; files and scenarios use the short names. */
const WORDS: Readonly<Record<string, string>> = {
  throughput: "responses per second",
  busy: "mean number in service",
  queue: "mean number waiting",
  present: "mean number waiting or in service",
  refused: "share refused by a full queue",
  shed: "share refused by overload control",
  lost: "share lost",
  abandoned: "share that gave up waiting",
  waited: "share that had to wait",
  timedOut: "share that timed out",
  attempts: "attempts per request",
  burst: "mean number of messages lost in a row",
  lostAgain: "share of messages lost after a lost message",
  ownMissed: "share of reads that missed the reader's own write",
  wentBack: "share of reads older than the one before",
  opened: "opened shares per second",
  empty: "share of grabs that found the packet empty",
  letDown: "share of grabs that were granted a share, and found none when they opened it",
};

/** Names of figures at a moment, or after a time. */
const AT: Readonly<Record<string, (at: string) => string>> = {
  throughput: (at) => `responses per second, at ${at}`,
  attempts: (at) => `attempts per second, at ${at}`,
  present: (at) => `number waiting or in service, at ${at}`,
  slower: (at) => `share of responses that took ${at} or longer`,
  fresh: (at) => `share of reads that saw a write ${at} after it`,
};

const TIME_WORDS: Readonly<Record<string, string>> = {
  wait: "wait",
  response: "response time",
  read: "time of a read",
};

/** "answers per second, at 9s" for throughput@9s, "p99 of the response time" for response.p99. */
export function labFigureWords(name: string): string {
  const [figure = "", at] = name.split("@");
  if (at !== undefined) return AT[figure]?.(at) ?? name;
  const [kind = "", part = ""] = figure.split(".");
  const time = TIME_WORDS[kind];
  if (time !== undefined)
    return part === "mean"
      ? `mean ${time}`
      : `${part === "sd" ? "standard deviation" : part.replace("p999", "p99.9")} of the ${time}`;
  if (kind === "within") return `share of reads that found one of the newest ${part} versions`;
  return WORDS[figure] ?? figure;
}

/** "mean response time of users" for "response.mean of users". The text of an architecture's figure is returned as it is. */
export function inPlainWords(text: string): string {
  const [, name = "", part = ""] = /^(\S+) of (\S.*)$/.exec(text) ?? [];
  const words = labFigureWords(name);
  return words === name ? text : `${words} of ${part}`;
}
