import { compileDistribution } from "../../../kernel/compile-distribution.ts";
import { durationText, moneyText, percentText, rateText } from "../../../result/number-text.ts";
import type { KeyPath } from "../../finding.ts";
import { usesCarriers } from "../../parts/traffic.ts";
import type { Scenario } from "../../scenario.ts";
import { packetSends } from "../../steps.ts";
import { isWritten, nodeAt, type SourceNode } from "../../text/located.ts";
import { peakRps } from "../../traffic-outline.ts";
import { NETWORK_TYPES, type Networks, networkQuantileMs } from "../../users-networks.ts";

/** A value that affects figures, as a text: "10 %". */
interface Influence {
  path: KeyPath;
  value: string;
}

const INCLUDED = {
  latency: "The latency that users see depends on defaults for their networks",
  money: "The amounts of money depend on defaults for packets",
};

/**
 * Notes on the default that affects latency most, and on that for money, because verdicts depend on them. They are found with formulas,
 * not with runs.
 */
export function notesOnDefaults(scenario: Scenario, tree: SourceNode): string[] {
  const isInherited = ({ path }: Influence) => !isWritten(nodeAt(tree, path));
  const influences = { latency: usesCarriers(scenario) ? onLatency(scenario) : [], money: onMoney(scenario) };
  return Object.entries(influences).flatMap(([figure, values]) => {
    const strongest = values.find(isInherited);
    if (strongest === undefined) return [];
    return [
      `${INCLUDED[figure as keyof typeof INCLUDED]}, above all on ${strongest.path.join(".")}: ${strongest.value}`,
    ];
  });
}

/** Share of the slowest requests' time on the air that a value has to save, to be named. */
const SAVED_MIN = 0.25;

/** Values of the clients' networks that affect latency, strongest first. */
function onLatency({ carriers: { mix, access }, regions }: Scenario): Influence[] {
  if (regions.every((region) => region.mix !== undefined)) return [];
  const most = (1 - SAVED_MIN) * slowestMs({ mix, access });
  return NETWORK_TYPES.flatMap((type) => {
    const { rtt, loss } = access[type];
    const msWith = (change: object) =>
      slowestMs({ mix, access: { ...access, [type]: { ...access[type], ...change } } });
    return [
      {
        path: ["carriers", "mix", type],
        value: percentText(mix[type]),
        ms: mix[type] === 1 ? Number.POSITIVE_INFINITY : slowestMs({ mix: { ...mix, [type]: 0 }, access }),
      },
      { path: ["carriers", "access", type, "loss"], value: percentText(loss), ms: msWith({ loss: 0 }) },
      {
        path: ["carriers", "access", type, "rtt"],
        value: durationText(compileDistribution(rtt).mean),
        ms: msWith({ rtt: { kind: "constant", value: 0 } }),
      },
    ];
  })
    .filter(({ ms }) => ms <= most)
    .sort((a, b) => a.ms - b.ms);
}

const slowestMs = (networks: Networks): number => networkQuantileMs(networks, 0.99);

/** Values that affect the money: those of packets won by shaking or of packets sent by users, whichever hold more. */
function onMoney({ packets: { release, won, personal }, requests, traffic }: Scenario): Influence[] {
  const wonFen = compileDistribution(won.amount).mean;
  const sentFen = compileDistribution(personal.amount).mean;
  const wonRps = peakRps(traffic.shake) > 0 ? release.rate : 0;
  const sentRps = (traffic.load ?? 1) * peakRps(packetSends({ requests, traffic }));
  if (wonRps + sentRps === 0) return [];
  if (sentRps * sentFen > wonRps * wonFen)
    return [{ path: ["packets", "personal", "amount"], value: moneyText(sentFen) }];
  return [
    { path: ["packets", "release", "rate"], value: rateText(release.rate) },
    { path: ["packets", "won", "amount"], value: moneyText(wonFen) },
  ];
}
