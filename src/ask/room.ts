import type { AnswerFinding } from "../result/findings/answer-text.ts";
import type { Tested } from "../result/findings/limit-text.ts";
import { factorText, percentText } from "../result/number-text.ts";
import { type AnswerDetails, type Experiment, testedAt } from "./answer-details.ts";
import { MOST, type Room, roomOf } from "./find-room.ts";
import type { Bracket } from "./limit/bracket.ts";
import { faultsUnderSuspicion } from "./suspects.ts";

/** A limit this close to the current load counts as equal. */
const NEAR = 0.05;
/** A limit whose interval is wider than this share is shown as a range. */
const ROUGH = 0.1;

/** How much the load can grow, with the scenario's faults, and without them if there are any. */
export async function answer({ trials, scenario }: Experiment): Promise<AnswerDetails> {
  const { fromMs, toMs } = trials.setup.window;
  const faults = faultsUnderSuspicion(scenario, fromMs, toMs).flatMap(({ sets }) => sets);
  const [as, without] = await Promise.all([
    roomOf(trials, scenario, []),
    faults.length === 0 ? undefined : roomOf(trials, scenario, faults),
  ]);
  const warnings = scenario.budgets.flatMap(({ id, severity }) => (severity === "warn" ? [id] : []));
  const [unseen = [], unseenWithout = []] = [as, without].map((room) => room?.own.goalsThatAre("unseen"));
  return {
    tone: toneOf(as),
    findings: [
      ...findingsOf(as),
      ...(without === undefined ? [] : findingsOf(without, "without the faults")),
      { kind: "warning", all: warnings },
      { kind: "unseen", all: unseen },
      {
        kind: "unseen",
        tried: " without the faults",
        all: unseenWithout.filter((goal) => !unseen.includes(goal)),
      },
    ],
    tries: [
      { what: "as it was", outcome: as.own },
      ...(without === undefined ? [] : [{ what: "without its faults", outcome: without.own }]),
    ],
    more: { room: { as: roomData(as), without: without === undefined ? null : roomData(without) } },
  };
}

function toneOf({ never, byChance, close, limit, beyond }: Room): AnswerDetails["tone"] {
  if (never.length > 0) return "bad";
  if (byChance.length + close.length > 0) return "warn";
  if (limit === undefined) return beyond === "most" ? "good" : "bad";
  return isAtOwn(limit) ? "warn" : limit.at >= 1 ? "good" : "bad";
}

/** Goals that are missed at any load, then the limit of the others. */
function findingsOf(room: Room, given?: string): AnswerFinding[] {
  const { limit, first = [], unclear = [], why, gap, judged, own } = room;
  const common = { kind: "limit", ...(given && { given }) } as const;
  const others = [...own.readings.keys()].filter((goal) => !judged.includes(goal));
  const held = (at: string) => ({ ...common, holds: { at, met: judged, others } });
  const share = (load: number) => `${percentText(load, 2)} of the current load`;
  const missed = first.filter((goal) => !unclear.includes(goal));
  const above = first.length > 0 && {
    fails: { at: "above that", missed, undecided: unclear, ...(why && { why }) },
  };
  return [
    ...missedAnyway(room).map((fails) => ({ ...common, fails })),
    { kind: "byChance", all: room.byChance },
    ...(room.beyond === "most" ? [held(`even at ${MOST} times the current load`)] : []),
    ...(limit ? [{ ...held(gap ? `just below ${share(limit.low)}` : limitWords(limit)), ...above }] : []),
    ...(gap ? [{ ...common, fails: { at: `at ${share(gap.load)}`, missed: gap.missed } }] : []),
    { kind: "needingLoad", all: room.needingLoad },
    { kind: "close", all: room.close },
  ];
}

/** Goals that a lower load does not meet. */
function missedAnyway({ never, ofRate, byChance, beyond, first = [], own, least = own }: Room): Tested[] {
  const atLeast = beyond === "least" ? first : [];
  const metNow = atLeast.filter((goal) => own.stateOf(goal) === "kept");
  const atAny = [...never, ...atLeast].filter((goal) => !ofRate.includes(goal) && !metNow.includes(goal));
  const now = "at the current load";
  return [
    testedAt("even at an eighth of the current load", least, atAny),
    testedAt("at an eighth of the current load, though not at the current one", least, metNow),
    { at: now, missed: ofRate, undecided: byChance },
    // A low load may have too few requests for a verdict.
    ...(beyond === "least" && first.length === 0 ? [testedAt(now, own)] : []),
  ].filter(({ missed, undecided = [] }) => missed.length + undecided.length > 0);
}

/** Whether the limit may be on either side of the current load. */
const isAtOwn = ({ at, low, high }: Pick<Bracket, "at" | "low" | "high">): boolean =>
  low < 1 && high > 1 && Math.abs(at - 1) < NEAR;

/** "with about 17 % more load", "at up to about 91 % of the current load"; if it is less certain, "up to a limit between 27 and 46 % more load". */
function limitWords({ at: estimate, low, high, error, safe }: NonNullable<Room["limit"]>): string {
  const at = error === undefined ? low : estimate;
  const percent = (share: number) => percentText(roundedDown(share), 2);
  const times = (factor: number) => factorText(roundedDown(factor), 2);
  if (isAtOwn({ at: estimate, low, high })) return "up to about the current load";
  if (high - low > ROUGH * at)
    return safe > 1 && high < 2
      ? `up to a limit between ${percent(safe - 1).replace(/ %$/, "")} and ${percent(high - 1)} more load`
      : `up to a limit between ${times(safe)} and ${times(high)} times the current load`;
  if (at < 1) return `at up to about ${percent(at)} of the current load`;
  return at < 2
    ? `with about ${percent(at - 1)} more load`
    : `at up to about ${times(at)} times the current load`;
}

/** Two digits, because a figure may leap just above the limit. Rounding by less than a thousandth does no harm. */
function roundedDown(value: number): number {
  const unit = 10 ** (Math.floor(Math.log10(value)) - 1);
  return value > 0 ? unit * Math.floor((1.001 * value) / unit) : 0;
}

const roomData = ({ limit, first = [], never }: Room) => ({
  ...{ factor: limit?.at ?? null, low: limit?.low ?? null, high: limit?.high ?? null },
  ...{ first: first[0] ?? null, never: [...never] },
});
