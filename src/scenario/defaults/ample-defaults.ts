/**
 * Enlarges the components that a file does not describe until its traffic cannot saturate them, and they do not limit the scale. Sizes grow in
 * powers of ten, so small systems keep the usual defaults, and similar loads get equal sizes.
 */
import { max, sum } from "d3-array";
import { totalOf } from "../parts/access.ts";
import { estimateLoad, utilisationOf } from "../reasoning/flow/flow.ts";
import { begunIn, requestsInBusiestSecond } from "../reasoning/flow/rates.ts";
import { bytesOfStep, linksInUse } from "../reasoning/tested/links.ts";
import type { Scenario } from "../scenario.ts";
import {
  ACCESS_SERVERS,
  BANK_PAYMENTS,
  carrierLinkKey,
  interconnectKey,
  isUndescribed,
  lineKey,
  type Way,
} from "../undescribed-sizes.ts";

/** Minimum capacity as a multiple of the peak. It leaves room for retries, and for the users of a lost data centre. */
const SPARE = 10;
/** `SPARE` for a link of which a fault may leave only a small share. */
const SPARE_FOR_FAULTS = 100;
/** Maximum peak for each access server [requests/s]. With more, their number would limit the scale of long runs. */
const ACCESS_RPS_MAX = 200;
/** Largest factor on a default. Every access server takes memory, and a file may have any load. */
const GROWTH_MAX = { servers: 100, rate: 1e6 };

export function withAmpleDefaults(scenario: Scenario): Scenario {
  if (scenario.defaults !== "neutral") return scenario;
  const peakRps = requestsInBusiestSecond(scenario);
  return {
    ...scenario,
    access: ampleAccess(scenario, peakRps),
    carriers: ampleCarriers(scenario, peakRps),
    lines: ampleLines(scenario),
    bank: ampleBank(scenario),
  };
}

/** A size, multiplied by ten until it is at least the needed size. */
function grown(size: number, needed: number, growthMax = GROWTH_MAX.rate): number {
  let growth = 1;
  while (growth * size < needed && growth < growthMax) growth *= 10;
  return growth * size;
}

function ampleAccess(scenario: Scenario, peakRps: number): Scenario["access"] {
  const { access } = scenario;
  // The limits of an overload control apply to each server, so more servers would raise them.
  if (!isUndescribed(scenario, ACCESS_SERVERS) || access.overload.kind !== "none") return access;
  const servers = totalOf(access.servers);
  const busyServers = servers * utilisationOf(estimateLoad(scenario).access);
  const needed = Math.max(SPARE * busyServers, peakRps / ACCESS_RPS_MAX);
  return { ...access, servers: grown(servers, needed, GROWTH_MAX.servers) as typeof access.servers };
}

/** Each link could carry the traffic of all users, even if all messages had the largest size. */
function ampleCarriers(scenario: Scenario, peakRps: number): Scenario["carriers"] {
  const { carriers, requests = {} } = scenario;
  const steps = ["open", ...Object.keys(requests)];
  if (begunIn(scenario, undefined).steps.shake > 0) steps.push("shake");
  const peakBps = (way: Way) => 8 * peakRps * (max(steps, (step) => bytesOfStep(scenario, step)[way]) ?? 0);
  const link = (way: Way) => {
    const { bandwidth, buffer } = carriers[`${way}link`];
    const needed = isUndescribed(scenario, carrierLinkKey(way)) ? SPARE_FOR_FAULTS * peakBps(way) : 0;
    return { bandwidth: grown(bandwidth, needed) as typeof bandwidth, buffer };
  };
  const detour = (way: Way) => {
    const bandwidth = carriers.interconnect[way];
    const needed = isUndescribed(scenario, interconnectKey(way)) ? SPARE * peakBps(way) : 0;
    return grown(bandwidth, needed) as typeof bandwidth;
  };
  return {
    ...carriers,
    uplink: link("up"),
    downlink: link("down"),
    interconnect: { ...carriers.interconnect, up: detour("up"), down: detour("down") },
  };
}

/** Each line could carry all requests, calls, commits and messages. */
function ampleLines(scenario: Scenario): Scenario["lines"] {
  const { lines } = scenario;
  if (!lines.some(({ id }) => isUndescribed(scenario, lineKey(id)))) return lines;
  const { access, storage, services, queues } = estimateLoad(scenario);
  const loads = [access, storage, ...services.values(), ...queues.values()].flatMap((part) => part.loads);
  const messagesRps = sum(loads, ({ rateRps }) => rateRps);
  const links = linksInUse(scenario);
  return lines.map((line) => {
    const link = links.find(({ name }) => name === line.id);
    if (link === undefined || !isUndescribed(scenario, lineKey(line.id))) return line;
    const peakBps = 8 * messagesRps * Math.max(link.bytes, link.logBytes, link.messageBytes);
    return { ...line, bandwidth: grown(line.bandwidth, SPARE_FOR_FAULTS * peakBps) as typeof line.bandwidth };
  });
}

function ampleBank(scenario: Scenario): Scenario["bank"] {
  const { bank } = scenario;
  if (!isUndescribed(scenario, BANK_PAYMENTS)) return bank;
  const needed = SPARE * begunIn(scenario, undefined).steps.send;
  return { ...bank, payments: grown(bank.payments, needed) as typeof bank.payments };
}
