import { RETRANSMIT_MIN_MS } from "../../model/network/retransmission.ts";
import { hasTrait } from "../../result/fault-traits.ts";
import { percentText, sizeText } from "../../result/number-text.ts";
import { activeFaults, isWithin, periodOfFault } from "../../scenario/names.ts";
import { bytesOfStep } from "../../scenario/places/links.ts";
import { furtherRounds } from "../../scenario/places/tcp.ts";
import { comparedValue } from "../budgets.ts";
import type { AssumptionSource } from "./source.ts";

/** Without TCP's rules, a lossy carrier delays a message of many packets no more than one packet. */
export const ignoredSize: AssumptionSource = (budget, figure, { world }) => {
  const { scenario } = world.params;
  if (budget.figure !== "latency" && budget.figure !== "meanLatency") return [];
  if (scenario.network.resend !== "none" || budget.clock !== "client") return [];
  const { up, down } = bytesOfStep(scenario, budget.step);
  return activeFaults(scenario).flatMap((fault) => {
    if (!hasTrait(fault, "degrades carrier")) return [];
    const { region, carrier, at, loss = 0, extraRtt = 0 } = fault;
    const isCovered =
      (budget.regions?.includes(region) ?? true) &&
      (budget.carriers?.includes(carrier) ?? true) &&
      isWithin(at, periodOfFault(fault).toMs, figure);
    const rounds = furtherRounds(up, loss) + furtherRounds(down, loss);
    // A further round takes about as long as the first, or as a packet that is sent again.
    const valueMs = comparedValue(budget, figure) ?? 0;
    const slowedMs = valueMs + rounds * Math.max(valueMs, extraRtt + RETRANSMIT_MIN_MS);
    if (!isCovered || slowedMs <= (budget.max ?? 0)) return [];
    return {
      key: "network.resend",
      text: `a ${down >= up ? "response" : "request"} of ${sizeText(Math.max(up, down))} is as fast as a single packet while the carrier ${carrier} loses ${percentText(loss)} of its packets`,
      advice: `TCP needs ${rounds} more round trip${rounds === 1 ? "" : "s"} for that size. To simulate them, set network.resend=tcp.`,
    };
  });
};
