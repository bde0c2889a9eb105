/** Turns the properties into tests. */

import { describe, expect, test } from "vitest";
import { breaker } from "./properties/breaker.ts";
import { order } from "./properties/order.ts";
import { pool } from "./properties/pool.ts";
import { recovery } from "./properties/recovery.ts";
import { repeat } from "./properties/repeat.ts";
import { restarted } from "./properties/restarted.ts";
import { scale } from "./properties/scale.ts";
import { setting } from "./properties/setting.ts";
import { shift } from "./properties/shift.ts";
import { split } from "./properties/split.ts";
import { storage } from "./properties/storage.ts";
import { sum } from "./properties/sum.ts";
import { judge, kindsOf, type Pair, type Property } from "./property.ts";
import { fileOf, type Twin } from "./twin.ts";

const PROPERTIES: readonly Property[] = [
  recovery,
  split,
  sum,
  setting,
  scale,
  pool,
  order,
  repeat,
  shift,
  restarted,
  storage,
  breaker,
];

export function testProperties(choosePairs: (property: Property) => Pair[]): void {
  for (const property of PROPERTIES)
    describe(`${property.name}: ${property.rule}`, () => {
      const all = property.pairs();
      const chosen = choosePairs({ ...property, pairs: () => all });

      test("the pairs have every kind of event that the property is about", () => {
        const kinds = new Set(all.flatMap(kindsOf));
        expect(chosen).not.toEqual([]);
        expect(property.kinds.filter((kind) => !kinds.has(kind))).toEqual([]);
      });

      for (const pair of chosen)
        test(pair.title, async () => {
          if (process.env.HONGBAO_SHOW_TWINS) console.log(pair.twins.map(twinText).join("---\n"));
          expect(await judge(property, pair)).toEqual({ alarms: [], fixedBugs: [] });
        });
    });
}

const twinText = (twin: Twin): string =>
  [...(twin.set ?? []).map((override) => `# --set '${override}'`), fileOf(twin)].join("\n");
