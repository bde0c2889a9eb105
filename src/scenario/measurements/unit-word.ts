/** A unit as people and dashboards write it after a number or in a column's name: "K req/s", "msec", "Mio.". */
interface UnitWord {
  /** As scenario files write it: "ms", "/s", "kB", "%"; "each" for a number of requests; "" for a factor alone. */
  readonly unit: string;
  /** The power of ten before the unit: 3 for K. */
  readonly exponent: number;
}

const WORDS: ReadonlyMap<string, string> = new Map(
  Object.entries({
    ns: "ns nanoseconds",
    us: "us µs μs usec microsec microseconds",
    ms: "ms msec millis milliseconds 毫秒",
    s: "s sec secs second seconds sek sekunden secondes segundos 秒",
    min: "min mins minute minutes minuten minutos 分钟",
    h: "h hour hours stunden heures horas 小时",
    B: "b byte bytes",
    "%": "% percent prozent",
    "0..1": "0..1 ratio",
    cores: "cores core vcpus vcpu cpus",
    millicores: "millicores mcores mcpu",
    each: "requests attempts count counts each 次",
  }).flatMap(([unit, words]) => words.split(" ").map((word) => [word, unit] as const)),
);

const PERIODS = {
  "/s": "s|sec|secs|seconds?|sek|sekunde|seconde|segundo|秒",
  "/min": "m|min|minutes?|minuto|分钟|分",
  "/h": "h|hours?|stunde|heure|hora|小时",
};
/** Rates of anything that is counted: "/s", "req/s", "1/min", "requests per second". */
const RATES = Object.entries(PERIODS).map(
  ([unit, words]) =>
    [
      new RegExp(
        `^(?:1|[^\\s\\d/]+)?\\s*(?:/|\\bper\\b|\\bpro\\b|\\bpar\\b|\\bpor\\b)\\s*(?:${words})$`,
        "i",
      ),
      unit,
    ] as const,
);
const SHORT_RATES: readonly (readonly [RegExp, string])[] = [
  [/^(?:(?:[rqt]|req)ps|hz)$/i, "/s"],
  [/^(?:[rqt]|req)pm$/i, "/min"],
];
/** Rates of bytes, bits and metres, which count no requests. */
const NOT_COUNTED = /^(?:(?:[kmgtp]i?)?(?:b|bits?|bytes?)(?:\s*\/|ps$)|k?m\/)/i;

/**
 * Powers of ten between a number and its unit: "1.2K req/s", "1.2 Mil", "3 Mio.". An m alone is none, because it may mean a million or a
 * thousandth. A B alone is a byte.
 */
const FACTORS: readonly (readonly [RegExp, number])[] = [
  [/^(?:k|K|Tsd\.?)(?![a-zA-Z])/, 3],
  [/^(?:M|Mil|Mio\.?)(?![a-zA-Z])/, 6],
  [/^(?:G|Bil|Mrd\.?|B(?= ))(?![a-zA-Z])/, 9],
  [/^Tri(?![a-zA-Z])/, 12],
  [/^[kK](?=(?:r|reqs?|ops|c)\/|[rqt]ps$)/, 3],
  [/^M(?=(?:r|reqs?|ops|c)\/|[rqt]ps$)/, 6],
  [/^万/, 4],
  [/^亿/, 8],
];

/** The unit and power of ten in a word after a number; undefined if the unit is unknown. */
export function unitWord(word: string): UnitWord | undefined {
  const plainUnit = unitWithoutFactor(word);
  if (plainUnit !== undefined) return { unit: plainUnit, exponent: 0 };
  const [factor, exponent = 0] = FACTORS.find(([pattern]) => pattern.test(word)) ?? [];
  const rest = factor === undefined ? word : word.replace(factor, "").trim();
  const unit = rest === "" ? "" : (unitWithoutFactor(rest) ?? rateWord(rest));
  return unit === undefined ? undefined : { unit, exponent };
}

function unitWithoutFactor(word: string): string | undefined {
  return (
    WORDS.get(word.toLowerCase()) ?? (/^[kMGT]i?B$/i.test(word) ? word.replace(/^K(?=B)/, "k") : undefined)
  );
}

function rateWord(word: string): string | undefined {
  return NOT_COUNTED.test(word)
    ? undefined
    : [...RATES, ...SHORT_RATES].find(([pattern]) => pattern.test(word))?.[1];
}

/** The measure of a unit, and the conversion to it: 1 of the unit is `times / per` of the measure. */
interface Measure {
  readonly measure: string;
  readonly times: number;
  readonly per: number;
}

const MEASURES: Readonly<Record<string, readonly [measure: string, times: number, per?: number]>> = {
  ns: ["ms", 1, 1e6],
  us: ["ms", 1, 1000],
  ms: ["ms", 1],
  s: ["ms", 1000],
  min: ["ms", 60_000],
  h: ["ms", 3_600_000],
  "/s": ["1/s", 1],
  "/min": ["1/s", 1, 60],
  "/h": ["1/s", 1, 3600],
  "%": ["0..1", 1, 100],
  millicores: ["cores", 1, 1000],
};

/** The measure of a unit: "ms" for durations, "1/s" for rates, "0..1" for shares. Any other unit is its own measure. */
export function unitMeasure(unit: string): Measure {
  const [measure, times, per = 1] = MEASURES[unit] ?? [unit, 1];
  return { measure, times, per };
}
