// Inputs on which a simpler algorithm is slower by orders of magnitude: skewed times in the event list, and large invalid files.
import { GAP_MIXES } from "../kernel/gap-mixes.js";
import { LARGE_TEXTS } from "../scenario/read/large-texts.js";
import { built, cpuSeconds, report, short, size } from "./measure.mjs";

const { EventList, openStream } = await built("kernel/index.js");
const { loadScenario } = await built("scenario/load.js");

const HOLDS = Math.ceil(1e6 * size);

/** Measures pairs of a pop and a push. A list that searches all its buckets or events each time is about ten times slower than a heap. */
function hold(name, pending, gap, firstGap = gap) {
  const list = new EventList();
  const stream = openStream("mix", "gaps");
  let tie = 0;
  for (let i = 0; i < pending; i++) list.push(firstGap(stream, i), tie++, 0, i);
  const seconds = cpuSeconds(() => {
    for (let i = 0; i < HOLDS; i++) {
      list.pop();
      list.push(list.timeMs + gap(stream, i), tie++, 0, i);
    }
  });
  report({ of: `events, ${pending} pending: ${name}`, perS: short(HOLDS / seconds) });
}

for (const [name, gap] of Object.entries(GAP_MIXES)) hold(name, 100_000, gap);
// The two rates are similar only if the buckets adapt to the number of events.
for (const pending of [4_000, 400_000]) hold("exponential", pending, GAP_MIXES.exponential);
hold("a burst at one moment", 100_000, (_, i) => (i % 2) * 1e-9 * i, GAP_MIXES["all equal"]);

for (const [name, text] of Object.entries(LARGE_TEXTS)) {
  const seconds = cpuSeconds(() => loadScenario({ text, name: "large.yaml" }));
  report({ of: `refused files: ${name}`, perS: short(1 / seconds) });
}
