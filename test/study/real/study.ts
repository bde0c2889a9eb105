import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { dashboard } from "./dashboard.ts";
import { QUEUE } from "./figures.ts";
import { Machine, missing } from "./machine.ts";
import { measure } from "./measure.ts";
import { putOnPage, tableOf } from "./page.ts";
import { type Forecast, predict, ratesOf } from "./predict.ts";
import type { Case, RealSystem } from "./real-system.ts";

const LIGHT: Case = { name: "light load", times: 1, seconds: 40 };

/**
 * Measures a system at a light load, predicts the cases, and then makes them happen. The table goes into the page of this
 * folder, the measurements into the system's own. `ONLY=forecast` ends before the cases; `ONLY=measurement` keeps what was
 * predicted then.
 */
export function study({ title, folder, needs, start, cases }: RealSystem): void {
  test(`${title}: predicted, then measured`, async () => {
    const lack = missing(...needs);
    if (lack !== "") expect.fail(lack);
    const here = fileURLToPath(new URL(folder, import.meta.url));
    const all = [LIGHT, ...cases];
    const machine = new Machine();
    try {
      const port = await start(machine);
      const happen = (study: Case) => measure(machine, port, ratesOf(here, study), study);
      await happen({ name: "warm-up", times: 2, seconds: 10 });
      const measured = [await happen(LIGHT)];
      if (process.env.ONLY !== "measurement") {
        const work = measured
          .flatMap(({ notes }) => notes.filter(({ kind }) => kind !== QUEUE))
          .map(({ kind, ms }) => `${kind},${ms}\n`);
        writeFileSync(join(here, "work.csv"), `work,time [ms]\n${work.join("")}`);
      }
      const predicted: Forecast[] = [];
      for (const single of all) predicted.push(await predict(here, single));
      const show = () => {
        const table = tableOf(all, predicted, measured);
        console.log(table);
        putOnPage(title, table);
      };
      show();
      if (process.env.ONLY === "forecast") return;
      for (const single of cases) measured.push(await happen(single));
      show();
      writeFileSync(join(here, "dashboard.csv"), dashboard(measured));
    } finally {
      await machine.end();
    }
  });
}
