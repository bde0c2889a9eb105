import { hasLittleHeadroom, headroomByPart } from "../../../result/parts/headroom.ts";
import type { Result } from "../../../result/result.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import type { SettingChange } from "./change.ts";

/** With `routing: sameZone`, the servers of one data centre may be saturated while the others have headroom. */
export function routingToAnyZone({ services = {} }: Scenario, result: Result): SettingChange[] {
  const crowded = headroomByPart(result).flatMap((room) =>
    room.load.kind.family === "services" && hasLittleHeadroom(room) ? room.load.name : [],
  );
  return [...new Set(crowded)]
    .filter((name) => services[name]?.routing === "sameZone")
    .map((name) => ({
      what: `sending calls to the servers of ${name} in all data centres`,
      overrides: [`services.${name}.routing=anyZone`],
    }));
}
