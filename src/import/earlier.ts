import { parse } from "yaml";
import { duration, rate, type Unit } from "../scenario/units/unit.ts";
import type { ModelService } from "./model.ts";

/** Values that moved by less than this share stay, so that a changed line means a changed system. */
const MOVED = 0.1;
/** So do values that moved by fewer standard errors than this, for a number that varies like a count of requests. */
const ERRORS = 2;

/** The parts of a written scenario that import compares with. */
interface Written {
  readonly services?: Readonly<
    Record<
      string,
      { measuredCores?: number; does?: readonly Step[]; calls?: Readonly<Record<string, Terms>> }
    >
  >;
  readonly requests?: Readonly<Record<string, { readonly spread?: string }>>;
  readonly traffic?: Readonly<Record<string, { background?: readonly { rate?: string }[] }>>;
}
interface Step {
  readonly logic?: string | { readonly exponential?: string };
  readonly wait?: string;
  readonly call?: string;
  readonly times?: number;
}
interface Terms {
  readonly network?: string;
}

/**
 * Keeps the values that an earlier import wrote where the new ones differ by chance or little, so that a changed line means a changed
 * system. Times that `hongbao fit` wrote stay until the latency of their service has moved.
 */
export function keepEarlier(services: readonly ModelService[], text: string): ModelService[] {
  const written = parse(text, { logLevel: "silent" }) as Written | null;
  const kept = services.map((service) => {
    const { name, from, calls } = service;
    const before = written?.services?.[name];
    if (before === undefined) return service;
    const block = blockOf(text, name);
    const count = from.measured?.requests ?? 0;
    const [, requests, latency = 0] = SEEN.exec(block)?.map((text = "0") => Number(text)) ?? [];
    const steps = before.does ?? [];
    const earlierIfNear = (
      value: number,
      earlier: number | undefined,
      basis = value,
      requestCount = count,
    ) => (earlier !== undefined && isNear(value, earlier, basis, requestCount) ? earlier : value);
    const work = steps.find(({ logic }) => logic !== undefined)?.logic;
    const wait = steps.find((step) => step.wait !== undefined)?.wait;
    const latencyMs = earlierIfNear(service.latencyMs, latency);
    const fitted = block.split(/\r?\n/).filter((line) => FITTED.test(line));
    return {
      ...service,
      latencyMs,
      coresAtPeak: earlierIfNear(service.coresAtPeak, before.measuredCores),
      rate: earlierIfNear(service.rate, requests),
      entering: earlierIfNear(
        service.entering,
        rateIn(written?.traffic?.[service.request]?.background?.[0]?.rate),
      ),
      workMs: earlierIfNear(service.workMs, msIn(typeof work === "string" ? work : work?.exponential)),
      waitMs: earlierIfNear(service.waitMs, msIn(wait) ?? 0, service.latencyMs),
      fitted: latencyMs === latency ? fitted : [],
      calls: calls.map((call) => ({
        ...call,
        times: earlierIfNear(
          call.times,
          steps.find((step) => step.call === call.to)?.times,
          call.times,
          call.count,
        ),
        networkMs: earlierIfNear(
          call.networkMs,
          msIn(before.calls?.[call.to]?.network) ?? 0,
          call.waitMs,
          call.count,
        ),
      })),
    };
  });
  const count = (lines: readonly string[]) => lines.filter((line) => FITTED.test(line)).length;
  const isFitted =
    count(text.split("\n")) > 0 && count(kept.flatMap(({ fitted }) => fitted)) === count(text.split("\n"));
  return kept.map((service) => ({
    ...service,
    hasSpread: isFitted && written?.requests?.[service.request]?.spread !== "unknown",
  }));
}

/** The measurement that import writes next to a service's name. */
const SEEN = /# (?:measured|assumed): ([\d.]+) requests\/s(?:, ([\d.]+) ms each)?/;
/** A value that `hongbao fit` wrote. */
const FITTED = /^ {4}(?: {2}- (?:logic|wait)|crowding): .*# .*fitted to /;

function isNear(value: number, earlier: number, basis: number, count: number): boolean {
  const share = Math.max(MOVED, ERRORS / Math.sqrt(Math.max(1, count)));
  return Math.abs(value - earlier) <= share * Math.max(earlier, basis);
}

/** The lines of a service. */
function blockOf(text: string, name: string): string {
  // A request type has the name of its service, too.
  const [, services = ""] = text.split(/^services:/m);
  const [, after = ""] = services.split(new RegExp(`^  ${name}: `, "m"));
  return after.split(/^ {0,2}\S/m)[0] ?? "";
}

const quantityIn =
  <T extends number>(unit: Unit<T>) =>
  (text: unknown): number | undefined => {
    const value = typeof text === "string" ? unit.parse(text) : undefined;
    return typeof value === "number" ? value : undefined;
  };
const msIn = quantityIn(duration);
const rateIn = quantityIn(rate);
