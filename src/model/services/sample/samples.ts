import { sum } from "d3-array";
import type { CallEnding, TaskSlot } from "../../base/numbers.ts";
import { sendRareCalls } from "./rare-calls.ts";
import { Sample } from "./sample.ts";
import type { SampleHost } from "./sample-host.ts";
import type { Resume, Wait } from "./waits.ts";

/** The samples of a region's sampled services, by group of servers. Each begins with its first call. */
export class Samples {
  private readonly host: SampleHost;
  private readonly samples: (Sample | undefined)[] = [];
  /** By group: its service if that is sampled, otherwise -1. */
  private readonly serviceOf: Int32Array;

  constructor(host: SampleHost) {
    this.host = host;
    this.serviceOf = Int32Array.from(
      host.graph.services.flatMap(({ servers, isSampled }, service) =>
        servers.map((count) => (isSampled && count > 0 ? service : -1)),
      ),
    );
    this.samples = Array.from(this.serviceOf, () => undefined);
    host.servers.worksOtherwise = (group) => this.samples[group]?.outdate();
    const notice = host.sim.register((begins) => {
      for (const sample of this.all) sample.noticeFault(begins === 1);
    }, "sample servers notice a fault");
    for (const { fromMs, toMs } of host.faults)
      for (const [begins, atMs] of [toMs, fromMs].entries())
        if (atMs > host.sim.now && Number.isFinite(atMs)) host.sim.post(atMs, notice, begins);
    sendRareCalls(host, (group) => this.of(group));
  }

  /** Undefined if the group is not sampled. */
  of(group: number): Sample | undefined {
    if (this.serviceOf[group] < 0) return undefined;
    this.samples[group] ??= new Sample(this.host, this.serviceOf[group], group);
    return this.samples[group];
  }

  /** For readings, which must not change the run: undefined also if the group has had no call. */
  started(group: number): Sample | undefined {
    return this.samples[group];
  }

  get all(): Sample[] {
    return this.samples.filter((sample) => sample !== undefined);
  }

  get events(): number {
    return sum(this.samples, (sample) => sample?.events);
  }

  /** Returns a function that lets a simulated call copy a wait of a sample, and then calls `goOn` with its ending. */
  follower(
    name: string,
    goOn: (task: TaskSlot, ending: CallEnding) => void,
  ): (task: TaskSlot, sample: Sample, leader: Wait) => void {
    const { sim } = this.host;
    const endings: CallEnding[] = [];
    const handler = sim.register((task) => goOn(task, endings[task]), name);
    const post = (task: TaskSlot, atMs: number, ending: CallEnding) => {
      while (endings.length < task) endings.push(ending);
      endings[task] = ending;
      sim.post(Math.max(sim.now, atMs), handler, task);
    };
    const resume: Resume = (task, group, atMs, ending) => {
      (this.samples[group] as Sample).followers--;
      post(task, atMs, ending);
    };
    return (task, sample, leader) => {
      if (leader.isOpen) sample.follow(leader, resume, task);
      else if (leader.tookMs === 0) goOn(task, leader.ending);
      else post(task, sim.now + leader.tookMs, leader.ending);
    };
  }
}
