import { hasTrait } from "../../result/fault-traits.ts";
import { hasNoHeadroom, headroomByPart } from "../../result/parts/headroom.ts";
import { scenarioValue } from "../../result/resolved.ts";
import type { Result } from "../../result/result.ts";
import { msg, type Sentence } from "../../result/text/message.ts";

/** A goal is missed while an autoscaler keeps lost servers, and the other servers are too few. */
export function unreplacedText(result: Result): Sentence | undefined {
  const { goals = [], incidents = [], services = {}, timeline } = result;
  if (!goals.some(({ isKept }) => isKept === false)) return undefined;
  const name = Object.keys(services).find((service) => {
    const scaling = (...keys: string[]) => scenarioValue(result, "services", service, "scaling", ...keys);
    return (
      scaling() !== undefined &&
      scaling("replaceAfter") === undefined &&
      // A StatefulSet replaces no pod, and a zone spread would keep the replacements waiting, too.
      !timeline.some(({ kind, part }) => kind === "unstarted" && part === service) &&
      incidents.some(
        ({ kind, part }) =>
          hasTrait({ kind }, "stops dataCentre", "cuts dataCentre") ||
          (hasTrait({ kind }, "stops servers") && part === service),
      ) &&
      (timeline.some(({ kind, part }) => kind === "scaleMissed" && part === service) ||
        headroomByPart(result).some(
          (room) => room.load.kind.family === "services" && room.load.name === service && hasNoHeadroom(room),
        ))
    );
  });
  return name === undefined
    ? undefined
    : msg`the autoscaler counts servers of ${{ name }} that are down as idle, and does not replace them. If your platform replaces them, set ${{ name: `\`services.${name}.scaling.replaceAfter\`` }}`;
}
