import { plainDecimal, shiftDecimal } from "./decimal.ts";

/** How to write one kind of quantity in a scenario file, and its number in the simulator. */
export interface Unit<T extends number> {
  readonly name: string;
  /** Description for messages: "a duration such as 30ms, 2.5s or 10min". */
  readonly expected: string;
  /** A value in the file language, for placeholders and examples. */
  readonly example: string | number;
  /** Regular expression for what `parse` reads, without ^ and $. Editors use it, so it may accept more. */
  readonly pattern: string;
  /** Returns the canonical number, or the reason why the text is none. */
  parse(text: string): T | NotAQuantity;
  /** Returns the text that `parse` turns into exactly this number, in the unit that makes it shortest. */
  print(value: T): string;
}

/** Why a text is no quantity: "it has no unit". */
export interface NotAQuantity {
  readonly why: string;
}

export function isQuantity<T extends number>(parsed: T | NotAQuantity): parsed is T {
  return typeof parsed === "number";
}

/** Factors of large numbers. */
const THOUSANDS: readonly Suffix[] = [
  { text: "", exponent: 0 },
  { text: "k", exponent: 3 },
  { text: "万", exponent: 4, alias: true },
  { text: "M", exponent: 6 },
  { text: "亿", exponent: 8, alias: true },
  { text: "G", exponent: 9 },
];

/** A duration, or a moment counted from the start of the scenario [ms]. */
export type Ms = number & { readonly unit?: "ms" };

/** 170us, 0.8ms, 30s, 10min, 24h, 7d -> milliseconds. Up to a hundred years, far below where float64 loses 1 us. */
export const duration: Unit<Ms> = suffixed({
  name: "duration",
  expected: "a duration such as 170us, 30ms, 2.5s, 10min or 24h",
  example: "1s",
  max: 36_525 * 86_400_000,
  suffixes: [
    { text: "us", exponent: -3 },
    { text: "ms", exponent: 0 },
    { text: "s", exponent: 3 },
    { text: "min", exponent: 3, times: 60 },
    { text: "h", exponent: 3, times: 3600 },
    { text: "d", exponent: 3, times: 86_400, alias: true },
  ],
});

/** A part of a whole, from 0 to 1. */
export type Share = number & { readonly unit?: "share" };

/** 0%, 1.7%, 100% -> 0..1. A bare 0.4 is refused: it could mean 40 % or 0.4 %. */
export const share: Unit<Share> = suffixed({
  name: "share",
  expected: "a share from 0% to 100%",
  example: "50%",
  max: 1,
  suffixes: [{ text: "%", exponent: -2 }],
});

/** A share of a size that can be exceeded: 150% of the requested cores. */
export const utilisation: Unit<Share> = suffixed({
  name: "utilisation",
  expected: "a utilisation such as 80% or 150%",
  example: "80%",
  max: 100,
  suffixes: [{ text: "%", exponent: -2 }],
});

/** A rate [1/s]. */
type PerSecond = number & { readonly unit?: "1/s" };

/** 2k/s, 14M/s, 1400万/s, 90/min, 20/h -> per second. */
export const rate: Unit<PerSecond> = suffixed({
  name: "rate",
  expected: "a rate such as 500/s, 2.2k/s, 14M/s, 1400万/s, 90/min or 20/h",
  example: "1/s",
  max: 1e15,
  suffixes: [
    ...THOUSANDS.map((suffix) => ({
      ...suffix,
      text: `${suffix.text}/h`,
      per: 3600,
      alias: suffix.text !== "",
    })),
    ...THOUSANDS.map((suffix) => ({
      ...suffix,
      text: `${suffix.text}/min`,
      per: 60,
      alias: suffix.text !== "",
    })),
    ...THOUSANDS.map((suffix) => ({ ...suffix, text: `${suffix.text}/s` })),
  ],
});

/** Bandwidth of a line or a carrier [bit/s]. */
type BitsPerSecond = number & { readonly unit?: "bit/s" };

/** 512kbps, 100Mbps, 8.4Gbps, 1Tbps -> bits a second. */
export const bandwidth: Unit<BitsPerSecond> = suffixed({
  name: "bandwidth",
  expected: "a bandwidth such as 100Mbps, 8.4Gbps or 1Tbps",
  example: "1Gbps",
  max: 1e18,
  suffixes: [
    { text: "bps", exponent: 0 },
    { text: "kbps", exponent: 3 },
    { text: "Mbps", exponent: 6 },
    { text: "Gbps", exponent: 9 },
    { text: "Tbps", exponent: 12 },
  ],
});

/** A size in memory or on the wire [bytes]. */
type Bytes = number & { readonly unit?: "bytes" };

/** 300B, 1kB (1000 bytes), 64KiB (1024 each) -> bytes. */
export const size: Unit<Bytes> = suffixed({
  name: "size",
  expected: "a size such as 300B, 1kB, 64KiB or 2MB",
  example: "1kB",
  max: 1e15,
  whole: "a whole number of bytes",
  suffixes: [
    { text: "B", exponent: 0 },
    { text: "kB", exponent: 3 },
    { text: "KiB", exponent: 0, times: 1024 },
    { text: "MB", exponent: 6 },
    { text: "MiB", exponent: 0, times: 1024 ** 2 },
    { text: "GB", exponent: 9 },
    { text: "GiB", exponent: 0, times: 1024 ** 3 },
    { text: "TB", exponent: 12 },
    { text: "TiB", exponent: 0, times: 1024 ** 4 },
  ],
});

/** An amount of money in fen, 1/100 yuan; always whole. */
type Fen = number & { readonly unit?: "fen" };

/** 5 CNY, 10 yuan, 0.5元, 1 fen -> whole fen. */
export const money: Unit<Fen> = suffixed({
  name: "money",
  expected: "an amount such as 5 CNY, 0.88 CNY or 1 fen",
  example: "1 CNY",
  max: 1e14,
  whole: "a whole number of fen",
  spaced: true,
  suffixes: [
    { text: "fen", exponent: 0 },
    { text: "分", exponent: 0, alias: true },
    { text: "yuan", exponent: 2, alias: true },
    { text: "元", exponent: 2, alias: true },
    { text: "CNY", exponent: 2 },
  ],
});

/** A whole number. */
export type Count = number & { readonly unit?: "count" };

const options = {
  example: 1,
  // Larger whole numbers are not exact.
  max: Number.MAX_SAFE_INTEGER,
  suffixes: THOUSANDS,
} as const;

/** 638, 350M, 1400万 -> a whole number. */
export const count: Unit<Count> = suffixed({
  ...options,
  name: "count",
  expected: "a whole number such as 12 or 350M",
  whole: "a whole number",
});

/** A parameter of a distribution of counts, which need not be whole: a mean of 4.5. */
export const quantityOfMany: Unit<Count> = suffixed({
  ...options,
  name: "number",
  expected: "a number such as 12, 4.5 or 2k",
});

/** Cores, as Kubernetes writes them: 2, 1.5, 600m. */
export const cores: Unit<Count> = suffixed({
  ...options,
  name: "cores",
  expected: "a number of cores such as 4, 1.5 or 600m",
  suffixes: [{ text: "m", exponent: -3, alias: true }, ...THOUSANDS],
});

/** A factor: 3, 1.5. */
export const factor: Unit<number> = suffixed({
  name: "factor",
  expected: "a factor such as 3 or 1.5",
  example: 1,
  max: 1e6,
  suffixes: [{ text: "", exponent: 0 }],
});

/** The number for "none". No load reaches it. */
export const NO_LIMIT = 1e15;

/** A unit that also accepts "none", for no limit. */
function orNone<T extends number>(unit: Unit<T>): Unit<T> {
  return {
    ...unit,
    name: `${unit.name} or none`,
    expected: `${unit.expected}, or none`,
    pattern: `(${unit.pattern}|none)`,
    parse: (text) => (text === "none" ? (NO_LIMIT as T) : unit.parse(text)),
    print: (value) => (value === NO_LIMIT ? "none" : unit.print(value)),
  };
}

export const rateOrNone = orNone(rate);
export const countOrNone = orNone(count);
export const durationOrNone = orNone(duration);
export const sizeOrNone = orNone(size);

/** Number of real shakes, or of packets with their groups, for each simulated one. */
type Scale = number & { readonly unit?: "k" };

const FRACTION = /^(\d+(?:\.\d+)?)\/(\d+(?:\.\d+)?)$/;
const K_MAX = 1e9;

/** 1/106 -> 106, 1/1 -> 1, 2/7 -> 3.5. */
export const scale: Unit<Scale> = {
  name: "scale",
  expected: "a scale such as 1/106, or 1/1 to simulate every request",
  example: "1/1",
  pattern: "\\d+(\\.\\d+)?\\/\\d+(\\.\\d+)?",
  parse(text: string): Scale | NotAQuantity {
    const [, simulated, real] = FRACTION.exec(text) ?? [];
    if (simulated === undefined || real === undefined) return { why: "it is not a fraction" };
    const k = Number(real) / Number(simulated);
    if (!(k >= 1)) return { why: "it would simulate more requests than there are" };
    if (!(k <= K_MAX)) return { why: "it would leave nothing to simulate" };
    return k;
  },
  print(k: Scale): string {
    return `1/${plainDecimal(k)}`;
  },
};

/** Units that a text in a file may have, in the order in which they are tried. */
const UNITS = [
  duration,
  rate,
  bandwidth,
  size,
  share,
  money,
  scale,
  count,
  factor,
] as readonly Unit<number>[];
const BY_NAME: ReadonlyMap<string, Unit<number>> = new Map(
  [...UNITS, utilisation, quantityOfMany, cores, rateOrNone, countOrNone, durationOrNone, sizeOrNone].map(
    (unit) => [unit.name, unit as Unit<number>],
  ),
);

/** The unit with this name in a leaf's metadata; undefined for other notations. */
export function unitNamed(name: string): Unit<number> | undefined {
  return BY_NAME.get(name);
}

/** The unit of a distribution, by its name in a leaf's metadata; undefined for other notations. */
export function unitOfDistribution(name: string): Unit<number> | undefined {
  const [, unitName = ""] = /^distribution of (.*)$/.exec(name) ?? [];
  return unitNamed(unitName);
}

/** The unit of a single number at a key, by the name of the key's unit or notation. */
export const unitOfNumber = (name: string): Unit<number> | undefined =>
  unitNamed(name) ??
  unitOfDistribution(name) ??
  (name === "servers" || name.startsWith("count") ? count : undefined);

/** The first unit that can read both texts: for "500ms" and "2s" the duration. */
export function unitOfBoth(a: string, b: string): Unit<number> | undefined {
  return UNITS.find((unit) => isQuantity(unit.parse(a)) && isQuantity(unit.parse(b)));
}

/** A suffix of a unit. A number with this suffix is 10^exponent x times / per of the canonical unit. */
interface Suffix {
  readonly text: string;
  readonly exponent: number;
  readonly times?: number;
  readonly per?: number;
  /** Whether it is only read, but never printed. */
  readonly alias?: boolean;
}

interface SuffixedOptions {
  readonly name: string;
  readonly expected: string;
  readonly example: string | number;
  /** From the smallest to the largest. */
  readonly suffixes: readonly Suffix[];
  /** Largest canonical number. A larger number is surely a mistake. */
  readonly max: number;
  /** Description of canonical numbers that have to be whole: "a whole number of bytes". */
  readonly whole?: string;
  /** Whether one space may separate number and unit. */
  readonly spaced?: boolean;
}

const NUMBER = /^\d+(?:\.\d+)?/;

/** A unit family written as a decimal number followed by a suffix: 30ms, 14M/s, 10Gbps. */
function suffixed<T extends number>(options: SuffixedOptions): Unit<T> {
  const { name, expected, example, suffixes, max, whole, spaced = false } = options;
  const bySuffix = new Map(suffixes.map((suffix) => [suffix.text, suffix]));
  const parse = (text: string): T | NotAQuantity => {
    const digits = NUMBER.exec(text)?.[0];
    if (digits === undefined) return { why: whyNoNumber(text) };
    const rest = text.slice(digits.length);
    const suffix = bySuffix.get(spaced ? rest.replace(/^ (?=\S)/, "") : rest);
    if (suffix === undefined) return { why: whyNoSuffix(digits, rest, [...bySuffix.keys()]) };
    const value = canonicalOf(digits, suffix);
    if (!(value <= max)) return { why: `it is above the maximum of ${print(max as T)}` };
    return whole === undefined || Number.isInteger(value) ? (value as T) : { why: `it is not ${whole}` };
  };
  const print = (value: T): string => {
    let best: { text: string; effort: number } | undefined;
    for (const suffix of value === 0 ? [baseOf(suffixes)] : suffixes) {
      if (suffix.alias) continue;
      const digits = textOf(value, suffix);
      const text = digits + (spaced ? " " : "") + suffix.text;
      const effort = effortOf(digits);
      if (parse(text) === value && (best === undefined || effort <= best.effort)) best = { text, effort };
    }
    return best?.text ?? "";
  };
  return { name, expected, example, pattern: patternOf(suffixes, spaced), parse, print };
}

/** How hard a number is to read: its length, more for over four digits before the point, and for a leading 0. */
function effortOf(digits: string): number {
  const whole = digits.split(".")[0] ?? "";
  return digits.length + Math.max(0, whole.length - 4) * 2 + (digits.startsWith("0.") ? 3 : 0);
}

function baseOf(suffixes: readonly Suffix[]): Suffix {
  const base = suffixes.find(({ exponent, times, per }) => exponent === 0 && !times && !per);
  return base ?? (suffixes[0] as Suffix);
}

function canonicalOf(digits: string, { exponent, times = 1, per = 1 }: Suffix): number {
  return (Number(`${digits}e${exponent}`) * times) / per;
}

function textOf(value: number, { exponent, times = 1, per = 1 }: Suffix): string {
  return shiftDecimal((value * per) / times, -exponent);
}

/** The reason why a text does not start with a number. */
function whyNoNumber(text: string): string {
  if (text === "") return "it is empty";
  if (/^[-−–]/.test(text)) return "it may not be negative";
  if (/^\+/.test(text)) return "a sign is not allowed";
  if (/^\.\d/.test(text)) return "a number starts with a digit";
  return "it does not start with a number";
}

function whyNoSuffix(digits: string, rest: string, suffixes: readonly string[]): string {
  const [, fraction] = /^,(\d{1,2}(?!\d).*|\d{4}.*)$/.exec(rest) ?? [];
  if (fraction !== undefined) return `decimals follow a point, as in ${digits}.${fraction}`;
  const allowed = suffixes.filter((suffix) => suffix !== "").join(", ");
  if (rest === "") return `it has no unit (${allowed})`;
  if (/^[,'’_\u00a0\u202f ]\d/.test(rest)) return "digits may not be grouped";
  if (/^\s+$/.test(rest)) return "a space follows the number";
  if (/^\s/.test(rest) && suffixes.includes(rest.trim())) return "there is a space before the unit";
  if (/^[eE][+-]?\d/.test(rest)) return "an exponent is not allowed";
  return allowed === "" ? "it takes no unit" : `its unit is none of ${allowed}`;
}

function patternOf(suffixes: readonly Suffix[], spaced: boolean): string {
  const texts = suffixes.map(({ text }) => text.replace(/[/%]/g, (c) => (c === "/" ? "\\/" : c)));
  return `\\d+(\\.\\d+)?${spaced ? " ?" : ""}(${texts.join("|")})`;
}
