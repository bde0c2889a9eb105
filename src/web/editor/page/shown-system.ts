import type { MapLink, SystemParts } from "../../../report/map/parts.ts";
import { systemOfScenario } from "../../../report/map/system.ts";
import { callId, isMemberOf, mapId } from "../../../result/component-id.ts";
import { isJsonRecord, type JsonRecord } from "../../../result/resolved.ts";

/** The queue of a service that does nothing but fill it, as a stand-in for a partner that fails. */
function queueOf({ does, threads }: JsonRecord): string | undefined {
  const [step] = Array.isArray(does) && does.length === 1 ? does : [];
  return threads === "none" && isJsonRecord(step) && typeof step.publish === "string"
    ? step.publish
    : undefined;
}

/** The system that people see: stand-ins that only fill a queue are arrows to this queue. */
export function shownSystem(scenario: unknown): SystemParts {
  const system = systemOfScenario(scenario);
  const queues = new Map(
    [...system.parts.values()].flatMap(({ id, settings = {} }) => {
      const queue = isMemberOf(id, "services") ? queueOf(settings) : undefined;
      return queue === undefined ? [] : [[id, mapId("queues", queue)] as const];
    }),
  );
  const links = [...system.links.values()].flatMap((link): (readonly [string, MapLink])[] => {
    if (queues.has(link.from)) return [];
    const to = queues.get(link.to);
    const id = callId(link.from, to ?? link.to);
    return [[id, to === undefined ? link : { id, from: link.from, to, kind: "publish" }]];
  });
  return {
    ...system,
    parts: new Map([...system.parts].filter(([id]) => !queues.has(id))),
    links: new Map(links),
  };
}
