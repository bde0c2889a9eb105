import type { SystemParts } from "../../../../report/map/parts.ts";
import { systemOfResult } from "../../../../report/map/system.ts";
import { unansweredRequests } from "../../../../result/derived/unanswered.ts";
import type { Result } from "../../../../result/result.ts";
import { stepsOf } from "../../../../result/steps.ts";
import { EditedText } from "../../../../scenario/edit/edited-text.ts";
import type { GivenFiles, PossibleAction, TimelineBar } from "../../messages.ts";
import { inheritedValue } from "../changes/inherited.ts";
import { Draft } from "../draft.ts";
import type { RunClock } from "../run-clock.ts";
import { shownSystem } from "../shown-system.ts";
import { addCallEntries, possibleSecrets, withoutFaults } from "./secret.ts";

/** A run of a text. */
export interface Played {
  readonly clock: RunClock;
  /** Faults and bursts of traffic. */
  readonly bars: readonly TimelineBar[];
  readonly actions: readonly PossibleAction[];
  readonly result: Result;
}

/** Thrown when the players leave while the engine still works for them. */
export class PlayersLeft extends Error {}

/** Simulates a text, by default at the scale that suits it. Rejects if the file has a problem. */
type Simulate = (text: string, k?: number) => Promise<Played>;

/** Something that the players did. */
export interface Taken {
  readonly atMs: number;
  readonly action: PossibleAction;
}

/** A system to play, and where its secret comes from. */
export interface Plan {
  readonly text: string;
  readonly files: GivenFiles;
  /** Whether the file's own faults are the secret. Otherwise one is chosen by chance, and the file's own are left out. */
  readonly hasSecret: boolean;
  /** Number of requests that were lost when somebody else played this evening, and sent it. */
  readonly othersLost?: number | undefined;
}

/** When the fault begins, as a share of the run: with some time before it to get to know the system. */
const BEGINS = { from: 0.15, to: 0.3 };
/** How long it lasts, as a share of the run. */
const LASTS = 0.5;
/** A fault must cost at least this share of the requests. Otherwise there is nothing to rehearse. */
const IMPACT_MIN = 0.02;
/** Number of faults that are tried, until one has an impact. */
const TRIES = 12;

/** Kinds of actions, by their settings. Without a restart, threads that wait already do not know a new timeout. */
const KINDS = [/\.servers$/, /\.timeout$|^restartServers$/, /\.made$/, /\.consumers$/];
/** When somebody could act [ms after the fault]. */
const NOTICED_MS = 20_000;
/** An evening is worth playing if no more than this share of the losses remains when players do the right thing. */
const HELPED = 0.8;

/** A rehearsal: a system, what secretly breaks in it, and what the players have done so far. */
export class Evening {
  readonly system: SystemParts;
  readonly clock: RunClock;
  readonly choices: readonly PossibleAction[];
  /** What broke, and when. */
  readonly secrets: readonly TimelineBar[];
  /** The run without any action of the players. */
  readonly untouched: Result;
  /** The run with all their actions. Up to now, it is what they have seen. */
  result: Result;
  taken: readonly Taken[] = [];
  readonly plan: Plan;
  /** The file before anything breaks. */
  readonly healthy: string;
  private readonly simulate: Simulate;

  private constructor(
    plan: Plan,
    { clock, bars, actions, result }: Played,
    usual: readonly TimelineBar[],
    simulate: Simulate,
  ) {
    const { text, files } = plan;
    // A second try has the same fault.
    this.plan = { ...plan, hasSecret: true };
    this.clock = clock;
    this.choices = actions;
    this.untouched = result;
    this.result = result;
    const known = new Set(usual.map(({ path }) => path.join()));
    this.secrets = bars.filter(({ path }) => !known.has(path.join()));
    const spikes = this.secrets.filter(({ path }) => path[0] !== "faults");
    this.healthy = textWith(withoutFaults(text, files), files, (file) => {
      for (const { path } of spikes.toReversed()) file.remove(path);
    });
    this.simulate = simulate;
    this.system = systemOf(new EditedText(text, inheritedValue(text, files)), result);
  }

  /** @param random returns a number from 0 to 1 */
  static async prepare(plan: Plan, simulate: Simulate, random: () => number): Promise<Evening> {
    const base = plan.hasSecret ? plan.text : withoutFaults(plan.text, plan.files);
    const text = textWith(base, plan.files, (file) => addCallEntries(file, shownSystem(file.value())));
    const first = await simulate(text);
    // A spike belongs to the evening, unless nothing else breaks it.
    const spikes = first.bars.filter(({ path }) => path[0] !== "faults");
    const usual = spikes.length < first.bars.length || !plan.hasSecret ? spikes : [];
    if (plan.hasSecret) return new Evening({ ...plan, text }, first, usual, simulate);

    const secrets = possibleSecrets(new Draft(text, plan.files), random);
    const { clock } = first;
    const share = BEGINS.from + random() * (BEGINS.to - BEGINS.from);
    const atMs = clock.fromMs + 1000 * Math.round((share * clock.lengthMs) / 1000);
    const lengthMs = 1000 * Math.max(1, Math.round((LASTS * clock.lengthMs) / 1000));
    const time = { fromMs: atMs, toMs: atMs + lengthMs };
    let hopeless: Evening | undefined;
    for (const secret of secrets.slice(0, TRIES)) {
      const broken = textWith(text, plan.files, (edited) => secret(edited, time));
      const played = await simulate(broken).catch((error: unknown) => {
        if (error instanceof PlayersLeft) throw error;
        // This fault does not fit the system.
        return undefined;
      });
      if (played === undefined || lostShare(played.result) < lostShare(first.result) + IMPACT_MIN) continue;
      const evening = new Evening({ ...plan, text: broken }, played, usual, simulate);
      if (await evening.canBeHelped(atMs)) return evening;
      hopeless ??= evening;
    }
    if (hopeless !== undefined) return hopeless;
    throw new Error("This system survived every fault that was tried, so there is no exercise for it.");
  }

  /** Whether players can do something: tries all possible actions of one kind at once. */
  private async canBeHelped(faultMs: number): Promise<boolean> {
    const atMs = this.clock.within(faultMs + NOTICED_MS, 1000);
    for (const kind of KINDS) {
      const actions = this.choices.filter(
        ({ adds, isUsual }) => !isUsual && kind.test(adds.list === "actions" ? adds.set : adds.kind),
      );
      const result = await this.resultWith(actions.map((action) => ({ atMs, action })));
      if (unanswered(result) < HELPED * unanswered(this.untouched)) return true;
    }
    return false;
  }

  /** The file of this evening, with what broke and what the players did. `hongbao run` has the same figures for it. */
  textWith(taken: readonly Taken[]): string {
    return textWith(this.plan.text, this.plan.files, (file) => {
      for (const { atMs, action } of taken) {
        const { list, ...values } = action.adds;
        file.add([list], { ...values, at: this.clock.text(atMs) });
      }
    });
  }

  /** Takes an action at a moment. The past stays as it was, because the same seed repeats it. */
  async act(action: PossibleAction, atMs: number): Promise<void> {
    const taken = [...this.taken, { atMs, action }];
    this.result = await this.resultWith(taken);
    this.taken = taken;
  }

  async resultWith(taken: readonly Taken[]): Promise<Result> {
    // At another scale, the past would change.
    return (await this.simulate(this.textWith(taken), this.untouched.scale.k)).result;
  }
}

/** The parts of the file, or the places of a large system, which may have some services, too. */
function systemOf(file: EditedText, result: Result): SystemParts {
  const places = systemOfResult(result);
  return places.regions === undefined ? shownSystem(file.value()) : places;
}

export const unanswered = (result: Result): number => unansweredRequests(result).value;

/** The largest share of the requests of one kind that went unanswered. */
const lostShare = (result: Result): number =>
  stepsOf(result).reduce((most, step) => {
    const all = result.totals[step].offered;
    return all === 0 ? most : Math.max(most, unansweredRequests(result, step).value / all);
  }, 0);

function textWith(text: string, files: GivenFiles, change: (file: EditedText) => void): string {
  const file = new EditedText(text, inheritedValue(text, files));
  change(file);
  return file.text;
}
