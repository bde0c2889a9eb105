import seedrandom from "seedrandom";
import type { Result } from "../../../src/result/result.ts";
import { exportOf } from "./export-of.ts";

/** Lengths of the levels of load [min], and the load of each as a multiple of the first. */
const LEVELS = [
  { minutes: 4, load: 1 },
  { minutes: 2, load: 1.6 },
  { minutes: 2, load: 2.5 },
  { minutes: 2, load: 4 },
] as const;
const MINUTES = LEVELS.reduce((sum, { minutes }) => sum + minutes, 0);
const ROW_MS = 20_000;

/** Requests a second, by kind. */
type Rates = Readonly<Record<string, number>>;

/** A shop whose true times only its own file knows. */
export interface RandomSystem {
  /** The true system on the day of the export. */
  readonly truth: string;
  /** The file of its owner, who knows the servers, but guesses all times. */
  readonly guessed: string;
  /** What a dashboard shows of the true system. */
  readonly dashboard: (result: Result) => string;
  /** The traffic of other days: more or fewer requests, and another mix of them. */
  readonly questions: Readonly<Record<"another load" | "another mix", Rates>>;
}

/** The values for `--set` that give a system constant traffic for a few minutes. */
export const trafficOf = (rates: Rates, times = 1): string[] => [
  "run.to=1min",
  ...Object.entries(rates).map(
    ([kind, rate]) => `traffic.${kind}={background: [{from: 0min, to: 1min, rate: ${rate * times}/s}]}`,
  ),
];

export function randomSystem(seed: number): RandomSystem {
  const random = seedrandom(`system ${seed}`);
  const between = (from: number, to: number) => from * (to / from) ** random();
  const isSo = (share: number) => random() < share;
  const distribution = (medianMs: number) =>
    `{lognormal: {median: ${medianMs.toPrecision(4)}ms, p99: ${(medianMs * between(2, 6)).toPrecision(4)}ms}}`;

  const names = isSo(0.6) ? ["browse", "order"] : ["browse", "order", "search"];
  const total = between(8, 30);
  const kinds = names.map((name) => {
    const workMs = between(3, 60);
    const waitMs = between(5, 100);
    const rate = total * (name === "browse" ? 1 : between(0.2, 0.7));
    const isPaid = name === "order" && isSo(0.7);
    return { name, rate, workMs, waitMs: isPaid || isSo(0.5) ? 0 : waitMs, isPaid };
  });
  const providerMs = between(80, 400);
  const peak = LEVELS.at(-1)?.load ?? 1;
  const atPeak = (figureOf: (kind: (typeof kinds)[number]) => number) =>
    kinds.reduce((sum, kind) => sum + (peak * kind.rate * figureOf(kind)) / 1000, 0);
  const servers = 1 + Math.floor(4 * random());
  // Some peaks fill the processors, and some the threads.
  const cores = Math.ceil((1.3 * atPeak(({ workMs }) => workMs)) / servers / between(0.4, 1.1));
  const held = atPeak(({ workMs, waitMs, isPaid }) => 1.3 * (workMs + waitMs + (isPaid ? providerMs : 0)));
  const threads = Math.ceil(cores + (held / servers) * between(1, 8));

  const mixes = LEVELS.map(() => kinds.map(() => (seed % 2 === 0 ? 1 : between(0.8, 1.25))));
  let fromMin = 0;
  const starts = LEVELS.map(({ minutes }) => {
    fromMin += minutes;
    return fromMin - minutes;
  });
  const traffic = kinds.map(({ name, rate }, k) => {
    const levels = LEVELS.map(
      ({ minutes, load }, i) =>
        `{from: ${starts[i]}min, to: ${(starts[i] ?? 0) + minutes}min, rate: ${(rate * load * (mixes[i]?.[k] ?? 1)).toPrecision(4)}/s}`,
    );
    return `  ${name}: {background: [${levels.join(", ")}]}`;
  });
  const file = (does: readonly string[], provider: string) => `version: 1
name: Shop ${seed}
defaults: neutral
run: {from: 2026-09-11 17:00, to: ${MINUTES}min}
traffic:
${traffic.join("\n")}
requests: {${names.map((name) => `${name}: {does: [call: shop/${name}]}`).join(", ")}}
services:
  shop:
    servers: ${servers}
    cores: ${cores}
    threads: ${threads}
    does:
${does.map((work, i) => `      ${names[i]}: [${work}]`).join("\n")}
${kinds.some(({ isPaid }) => isPaid) ? `partners: {provider: {serviceTime: ${provider}}}` : ""}
carriers: {mix: {wifi: 100%, 4g: 0%}, entries: [{id: lan, wifi: 100%, cellular: 100%}], access: {wifi: {rtt: 0.5ms, loss: 0%}}, cityRtt: 0.5ms}
budgets: [${names.map((name) => `{id: ${name}, figure: availability, steps: [${name}], min: 99%}`).join(", ")}]
`;
  const call = (isPaid: boolean) => (isPaid ? ", call: provider" : "");
  const truth = kinds.map(
    ({ workMs, waitMs, isPaid }) =>
      `logic: ${distribution(workMs)}${waitMs === 0 ? "" : `, wait: ${distribution(waitMs)}`}${call(isPaid)}`,
  );

  const idle = isSo(0.5) ? 0 : 0.03 * random();
  const digits = isSo(0.5) ? 0 : 1;
  const lost = new Set(Array.from({ length: (60_000 * MINUTES) / ROW_MS }, (_, i) => (isSo(0.05) ? i : -1)));
  const side = isSo(0.5) ? "service " : "";
  const columns = [
    ...names.flatMap((name) => [
      { name: `${name} rate [/s]`, text: (rate: number) => rate.toFixed(1) },
      { name: `${name} errors [%]`, text: (share: number) => (100 * share).toFixed(1) },
      { name: `${name} ${side}p50 [ms]`, text: (ms: number) => `${Number(ms.toPrecision(3))}` },
      { name: `${name} ${side}p99 [ms]`, text: (ms: number) => `${Number(ms.toPrecision(2))}` },
    ]),
    { name: "CPU of shop [%]", text: (used: number) => (100 * Math.min(1, used + idle)).toFixed(digits) },
  ];
  const grown = names[Math.floor(names.length * random())];
  const growth = between(2, 4);
  /** Traffic that needs about half of the processors, or half as much again as there are. */
  const asked = (times: (name: string) => number): Rates => {
    const busy = atPeak(({ name, workMs }) => 1.2 * workMs * times(name)) / (servers * cores);
    const most = peak * Math.min(4, between(0.5, 1.6) / busy);
    return Object.fromEntries(kinds.map(({ name, rate }) => [name, most * rate * times(name)]));
  };
  return {
    truth: file(truth, distribution(providerMs)),
    guessed: file(
      kinds.map(({ isPaid }) => `logic: 10ms${call(isPaid)}`),
      "1s",
    ),
    dashboard: (result) => exportOf(result, columns, ROW_MS, { hasRow: (i) => !lost.has(i) }),
    questions: {
      "another load": asked(() => 1),
      "another mix": asked((name) => (name === grown ? growth : 0.7)),
    },
  };
}
