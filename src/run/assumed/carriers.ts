import { hasTrait } from "../../result/fault-traits.ts";
import { isOn } from "../../result/figures/budget-figures.ts";
import { percentText, sizeText } from "../../result/number-text.ts";
import { RESEND } from "../../scenario/defaults/omitted-keys.ts";
import { activeFaults, isWithin, periodOfFault } from "../../scenario/names.ts";
import { furtherRounds } from "../../scenario/places/tcp.ts";
import { bytesOfStep } from "../../scenario/reasoning/tested/links.ts";
import type { AssumptionSource } from "./source.ts";

/** Without TCP's rules, a lossy carrier delays a message of many packets no more than one packet. */
export const ignoredSize: AssumptionSource = (budget, figure, { world }) => {
  const { scenario } = world.params;
  if (!isOn(budget, "response time")) return [];
  if (!scenario.silent?.includes(RESEND) || budget.clock !== "client") return [];
  const { up, down } = bytesOfStep(scenario, budget.step);
  return activeFaults(scenario).flatMap((fault) => {
    if (!hasTrait(fault, "degrades carrier")) return [];
    const { region, carrier, at, loss = 0 } = fault;
    const isCovered =
      (budget.regions?.includes(region) ?? true) &&
      (budget.carriers?.includes(carrier) ?? true) &&
      isWithin(at, periodOfFault(fault).toMs, figure);
    const rounds = furtherRounds(up, loss) + furtherRounds(down, loss);
    if (!isCovered || rounds === 0) return [];
    return {
      key: RESEND,
      text: `a ${down >= up ? "response" : "request"} of ${sizeText(Math.max(up, down))} is as fast as a single packet while the carrier ${carrier} loses ${percentText(loss)} of its packets`,
      advice: `TCP needs ${rounds} more round trip${rounds === 1 ? "" : "s"} for that size. To simulate them, set ${RESEND}=tcp, and otherwise none.`,
      usual: [`${RESEND}=tcp`],
    };
  });
};
