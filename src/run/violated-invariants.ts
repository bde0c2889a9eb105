import type { EdgeSnapshot, WorldSnapshot } from "../model/world-snapshot.ts";
import type { Result } from "../result/result.ts";
import { stepsOf } from "../result/steps.ts";
import { retriesOf } from "../scenario/patience.ts";
import { unpaidPackets } from "./collect/collect-money.ts";
import { rowsOf } from "./collect/collect-own.ts";

/** Families of parts whose utilisation cannot exceed 1. */
const NEVER_OVER_FULL = ["carriers", "lines", "clusters"];

/** Tolerance for sums, which are rounded if the scale is not a whole number. */
const SLACK = 1e-6;

/**
 * A sentence for each invariant that a run has violated, which means a bug in hongbao. Every run checks that no request is lost in any step
 * and window, and that no link or server exceeded its capacity. `collectMoney` checks the money.
 */
export function violatedInvariants(world: WorldSnapshot, result: Result): string[] {
  return [
    ...unaccountedRequests(result),
    ...negativeInFlight(result),
    ...missingRequests(world, result),
    ...wrongLatencies(result),
    ...overfullParts(result),
    ...lostPackets(world),
    ...excessiveRetries(world),
    ...unpaidPackets(world),
    ...Object.entries(result.databases ?? {}).flatMap(([name, { writes, keptWrites, lostWrites }]) =>
      Math.abs(writes - keptWrites - lostWrites) < result.scale.k / 2
        ? []
        : `${name}: of ${writes} acknowledged writes, ${keptWrites} are kept and ${lostWrites} lost`,
    ),
    ...world.edges.flatMap(({ name, violations, services }) =>
      [...violations, ...(services?.violations ?? [])].map((violation) => `${name}: ${violation}`),
    ),
    ...rowsOf(world).flatMap((rows) => rows.flatMap(({ violations }) => violations)),
  ];
}

/** Checks that offered = answered + refused by reason + failed by reason + in flight, and that every reply has an outcome. */
function unaccountedRequests(result: Result): string[] {
  return stepsOf(result).flatMap((step) => {
    const { offered, attempts, answered, refused, failed, inFlight, outcomes } = result.simulated[step];
    const answers = answered.full + answered.degraded;
    const accounted = answers + sum(refused) + sum(failed) + inFlight;
    const replies = answers + (failed.lapsed ?? 0);
    return [
      ...(accounted === offered
        ? []
        : [`${step}: ${offered} were offered, but ${accounted} are accounted for`]),
      ...(sum(outcomes) === replies ? [] : [`${step}: ${replies} replies had ${sum(outcomes)} outcomes`]),
      ...(attempts >= offered ? [] : [`${step}: ${offered} were offered in ${attempts} attempts`]),
    ];
  });
}

/** Checks that at the end of each window, no more requests have ended than were offered. */
function negativeInFlight(result: Result): string[] {
  const { series, scale } = result;
  const { steps, fromMs, stepWindowMs } = series;
  return stepsOf(result).flatMap((step) => {
    const window = steps[step].inFlight.findIndex((level) => level < -SLACK * scale.k);
    if (window === -1) return [];
    const level = (steps[step].inFlight[window] as number) / scale.k;
    return [`${step}: ${level} in flight at ${fromMs + (window + 1) * stepWindowMs} ms`];
  });
}

/** Checks that requests counted as in flight at the end are in the request table of an edge. */
function missingRequests({ edges }: WorldSnapshot, result: Result): string[] {
  if (!result.complete) return [];
  const inFlight = stepsOf(result).reduce((total, step) => total + result.simulated[step].inFlight, 0);
  const listed = edges.reduce((total, { underWay }) => total + underWay, 0);
  return inFlight <= listed
    ? []
    : [`${inFlight} requests count as in flight, but ${listed} are on their way`];
}

/**
 * Checks that every answer, and nothing else, has one client and one service latency. A latency that is lost, counted twice or measured
 * from the last attempt would make the tail look too good.
 */
function wrongLatencies(result: Result): string[] {
  const { simulated, latencyMs } = result;
  return stepsOf(result).flatMap((step) => {
    const { full, degraded } = simulated[step].answered;
    const { client, service } = latencyMs[step];
    const isSooner =
      client.mean !== null && service.mean !== null && client.mean < service.mean * (1 - SLACK);
    return [
      ...(client.count === full + degraded && service.count === full + degraded
        ? []
        : [
            `${step}: ${full + degraded} answers have ${client.count} client and ${service.count} service latencies`,
          ]),
      ...(isSooner
        ? [`${step}: answered in ${client.mean} ms, of which the service took ${service.mean} ms`]
        : []),
    ];
  });
}

/** Checks that no request is retried more often than the scenario allows. Extra retries would amplify an outage. */
function excessiveRetries({ edges, params }: WorldSnapshot): string[] {
  const { network, sets } = params.scenario;
  const retries = Math.max(...params.steps.map((step) => retriesOf(params.scenario, step).retries));
  return edges.flatMap(({ name, triesMost }) => {
    const most: [made: number, allowed: number, what: string][] = [
      [triesMost.attempts, 1 + retries, "attempts of one request"],
      [triesMost.sets, sets.createTries, "sets tried for one order"],
      [triesMost.calls, 1 + network.callRetries, "calls about one order"],
      [triesMost.showings, 1 + network.showRetries, "times one packet was sent to be shown"],
    ];
    return most.flatMap(([made, allowed, what]) =>
      made <= allowed ? [] : [`${name}: ${made} ${what}, where ${allowed} are allowed`],
    );
  });
}

/** Checks that each packet to be shown in another region was shown there once, was given up, or is in transit. */
function lostPackets({ edges }: WorldSnapshot): string[] {
  const all = edges.flatMap(({ showings }) => showings ?? []);
  const total = (countOf: (showings: NonNullable<EdgeSnapshot["showings"]>) => number) =>
    all.reduce((n, showings) => n + countOf(showings), 0);
  const sent = total(({ counts }) => counts.sent);
  const shown = total(({ counts }) => counts.shown);
  const givenUp = total(({ counts }) => counts.givenUp);
  const underWay = total((showings) => showings.underWay);
  if (shown <= sent && sent <= shown + givenUp + underWay) return [];
  return [
    `${sent} packets were sent to be shown: ${shown} were, ${givenUp} were given up, ${underWay} are on their way`,
  ];
}

function overfullParts({ series: { parts, fromMs, partWindowMs } }: Result): string[] {
  return NEVER_OVER_FULL.flatMap((family) =>
    Object.entries(parts[family] ?? {}).flatMap(([part, metrics]) =>
      Object.entries(metrics).flatMap(([metric, values]) => {
        if (!/utilisation$/i.test(metric)) return [];
        const window = values.findIndex((value) => value !== null && value > 1 + SLACK);
        if (window === -1) return [];
        return [
          `${part}: ${metric} of ${values[window]} in the window from ${fromMs + window * partWindowMs} ms`,
        ];
      }),
    ),
  );
}

function sum(counts: Readonly<Record<string, number>>): number {
  return Object.values(counts).reduce((total, count) => total + count, 0);
}
