// What the laws that every run is held to cost: those of each event, and those at the end of a run. One JSON object a
// line. Usage: node test/bench/laws.js [--size 0.1]; needs `npm run build` first.
import {
  built,
  cpuSeconds,
  galaEnd,
  isTiny,
  median,
  report,
  scenarioFile,
  secondsSince,
  short,
  size,
} from "./measure.mjs";

const { openStream, Simulation } = await built("kernel/index.js");
const { World } = await built("model/world.js");
const { advance } = await built("run/advance.js");
const { violatedInvariants } = await built("run/violated-invariants.js");
const { collect } = await built("run/collect/collect.js");
const { recordConsistency } = await built("run/record-consistency.js");
const { loadScenario } = await built("scenario/load.js");

const ROUNDS = isTiny ? 1 : 15;
const EVENTS = Math.ceil(2e6 * size);
const PENDING = 1000;
const GAPS = 65536;

const stream = openStream("bench", "gaps");
const gaps = Float64Array.from({ length: GAPS }, () => stream.exponential(1));

/** Schedules without asking whether the time lies ahead and the argument is an int32. */
class Unchecked extends Simulation {
  at(timeMs, handler, arg = 0) {
    return this.events.push(timeMs, this.nextTie++, handler, arg);
  }
}

/** Hold model: every event schedules the next [ns an event]. */
function holder(Kind) {
  const sim = new Kind();
  let left = 0;
  const again = sim.register((i) => {
    if (left-- > 0) sim.after(gaps[i & (GAPS - 1)], again, i + 1);
  });
  const hold = (n) => {
    left = n;
    for (let i = 0; i < PENDING; i++) sim.at(sim.now + gaps[i], again, i);
    sim.runIdle();
  };
  hold(EVENTS);
  return () => (1e9 * cpuSeconds(() => hold(EVENTS))) / EVENTS;
}

const [checked, unchecked] = [holder(Simulation), holder(Unchecked)];
const measured = Array.from({ length: ROUNDS }, () => ({ with: checked(), without: unchecked() }));
const withNs = median(measured.map((round) => round.with));
report({
  of: "each event",
  perS: Math.round(1e9 / withNs),
  withNs: short(withNs),
  withoutNs: short(median(measured.map((round) => round.without))),
  ratio: short(median(measured.map((round) => round.with / round.without))),
});

const file = scenarioFile("gala-peak.yaml");
const loaded = loadScenario({ file }, { set: [`run.to=${galaEnd()}`] });
if (!loaded.ok) throw new Error("the gala's peak cannot be read");
const { scenario } = loaded;
const { seed, scale: k, begin: fromMs, to: toMs } = scenario.run;
const begin = process.cpuUsage();
const world = new World(scenario, { seed, k, fromMs, toMs, warmUpMs: 60_000 });
recordConsistency(world);
await advance(world, {});
const runSeconds = secondsSince(begin);
const result = collect(world.snapshot, [], "");
let broken = [];
const lawsSeconds = cpuSeconds(() => {
  broken = violatedInvariants(world.snapshot, result);
});
if (broken.length > 0) throw new Error(broken.join("; "));
report({
  of: "a run, at its end",
  perS: short(1 / lawsSeconds),
  lawsMs: short(1000 * lawsSeconds),
  runMs: short(1000 * runSeconds),
  percent: short((100 * lawsSeconds) / runSeconds),
});
