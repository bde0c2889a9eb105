import {
  between,
  COUNT,
  DURATION,
  type Form,
  isNear,
  type Json,
  msAt,
  msIn,
  TIME,
  trafficEndOf,
  type Verdict,
} from "./figures.ts";

/** A moment of a run, while its sentence is read. */
export interface Moment {
  readonly own: Json;
  readonly atMs: number;
}

const WINDOW_MS = 10_000;

/** The start of the ten seconds that contain a time. */
const windowOf = ({ series }: Json, atMs: number): number => atMs - ((atMs - series.fromMs) % WINDOW_MS);

/** Whether a metric of a part with this name is above a value in the window of the moment. */
function isAbove({ own, atMs }: Moment, name: string, metric: RegExp, least: number): Verdict {
  const { parts, fromMs, partWindowMs } = own.series;
  const [from, to] = [atMs, atMs + 1000].map((ms) => Math.floor((ms - fromMs) / partWindowMs)) as [
    number,
    number,
  ];
  const values = Object.values(parts)
    .flatMap((family) => Object.entries(family))
    .filter(([part]) => part.split(":")[0] === name)
    .flatMap(([, metrics]) =>
      Object.entries(metrics).flatMap(([key, all]) => (metric.test(key) ? all.slice(from, to + 1) : [])),
    );
  return values.length === 0 || values.some((value) => (value ?? 0) > least) || `${values}`;
}

/** After the end of a trouble, nearly all requests are answered, and the first finding names no later loss. */
function isOver({ own, atMs }: Moment): Verdict {
  const { text = "" } = own.findings?.find((finding) => / went unanswered/.test(finding.text)) ?? {};
  const until = [...text.matchAll(new RegExp(` to (?:the end|${TIME})`, "g"))].at(-1);
  if (until !== undefined && (until[1] === undefined || msAt(own, until[1]) > atMs)) return `but: ${text}`;
  const { share } = between(own, atMs, Math.min(own.clock.toMs, atMs + WINDOW_MS));
  return !(share > 0.02) || `${share} are lost afterwards`;
}

function isFault({ own, atMs }: Moment, lasted: string): Verdict {
  const faults = (own.incidents ?? []).filter((one) => Math.abs(one.atMs - atMs) < 1000);
  const isSaid = ({ atMs: from, untilMs }: (typeof faults)[number]) =>
    Math.abs((untilMs ?? 0) - from - msIn(lasted)) <= 0.02 * msIn(lasted);
  return faults.some(isSaid) || "no fault begins then and lasts as long";
}

/** From this moment on, there are retries in every window until they are many, and at most as many as the sentence says. */
function beginsRetries({ own, atMs }: Moment, most = Number.POSITIVE_INFINITY): Verdict {
  for (let from = windowOf(own, atMs + 999); from < own.clock.endedMs; from += WINDOW_MS) {
    const { attempts, offered } = between(own, from, from + WINDOW_MS);
    if (attempts >= 1.5 * offered && offered > 0)
      return attempts <= most * offered || `${attempts} for ${offered}`;
    if (attempts < 1.1 * offered) return `${attempts} for ${offered}`;
  }
  return "the retries never become many";
}

/** Moments after their time. */
export const MOMENTS: readonly Form<Moment>[] = [
  [
    "Fewer than 1 in 100 requests are answered; .+",
    ({ own, atMs }) => {
      const { answered, offered } = between(own, atMs, atMs + WINDOW_MS);
      return answered < 0.01 * offered || `${answered} of ${offered}`;
    },
  ],
  [
    "(?:Clients|Phones) retry; .*up to ([\\d.]+) times as many attempts as new requests",
    (moment, most) => beginsRetries(moment, 1.05 * Number(most)),
  ],
  [String.raw`Clients retry; .*each request makes up to \d+ attempts`, (moment) => beginsRetries(moment)],
  [
    String.raw`(?:A minute after the fault, )?(\S+) is (?:still )?saturated.*`,
    (moment, name) => {
      const isBusy = isAbove(moment, name, /tilisation$/, 0.98);
      // A partner that becomes saturated within a window turns calls away, whatever its mean load is.
      const isPartner = name in (moment.own.series.parts.partners ?? {});
      return isBusy === true || !isPartner ? isBusy : isAbove(moment, name, /^crowdedOutShare$/, 0.1);
    },
  ],
  [
    String.raw`(?:A minute after the fault, )?(\S+) is (?:still )?rejecting requests.*`,
    (moment, name) => isAbove(moment, name, /^(?:refused|reject|limited)Share$/, 0),
  ],
  [
    String.raw`(\S+) retries calls to ([^;\s]+);.*`,
    (moment, from, to) => isAbove(moment, `${from} > ${to}`, /^tries$/, 1.49),
  ],
  [
    `Until ${TIME}, ${COUNT} requests go unanswered`,
    ({ own, atMs }, until, count) =>
      isNear(count, between(own, atMs, msAt(own, until)).lost) || "another count",
  ],
  [
    `(Nearly all|Most) requests are answered again; ${COUNT} more go(?:es)? unanswered until ${TIME}`,
    ({ own, atMs }, which, count, until) => {
      const { lost, waiting, answered } = between(own, atMs, msAt(own, until));
      if (lost - waiting > (which === "Most" ? 0.5 : 0.05) * (lost + answered))
        return `${lost} fail until then`;
      return isNear(count, lost - waiting) ? isOver({ own, atMs: msAt(own, until) }) : `${lost} until then`;
    },
  ],
  [
    `The traffic ends; ${COUNT} more requests? went unanswered since ${TIME}`,
    ({ own, atMs }, count, since) => {
      const { lost, waiting } = between(own, msAt(own, since), atMs);
      return isNear(count, lost - waiting) || `${lost} since then`;
    },
  ],
  ["Nearly all requests are answered|Requests are answered again", isOver],
  [
    "Most requests are answered again",
    ({ own, atMs }) => {
      const { lost, waiting, answered } = between(own, atMs, atMs + 2 * WINDOW_MS);
      return lost - waiting < answered || `${lost} fail after that`;
    },
  ],
  [
    "The traffic ends while requests still fail",
    ({ own, atMs }) =>
      (Math.abs(atMs - trafficEndOf(own)) < 1000 &&
        between(own, atMs - WINDOW_MS, Number.POSITIVE_INFINITY).lost > 0) ||
      "none fail then",
  ],
  [
    "No more requests fail|With the traffic over, the last requests fail",
    ({ own, atMs }) => {
      const { lost, waiting } = between(own, atMs, Number.POSITIVE_INFINITY);
      return lost === waiting || `${lost} fail later`;
    },
  ],
  // Actions and deployments have durations of their own.
  ["(?:By hand|Scaling rule): .+|.+: (?:rolling update|restarted in).*", () => true],
  [`[^;]+: [^;]+ for ${DURATION}(?:;.*)?`, isFault],
  // Other moments repeat events of the result.
  [".+", ({ own, atMs }) => atMs <= own.clock.endedMs || "after the run"],
];
