import type { AnswerFinding } from "../../../findings/run/answer-text.ts";
import { warningText } from "../../../findings/run/caveat.ts";
import type { Tested } from "../../../findings/run/limit-text.ts";
import { LOSS_SHARES } from "../../../result/derived/losses.ts";
import { factorText, percentText } from "../../../result/number-text.ts";
import { listText } from "../../../result/text/listed.ts";
import { faultsUnderSuspicion } from "../../changes/suspects/suspects.ts";
import { OWN_RUN } from "../../search/doubts.ts";
import type { Bracket } from "../../search/limit/bracket.ts";
import type { TrialOutcome } from "../../search/outcome.ts";
import { testedAt } from "../../search/trial-records.ts";
import type { AnswerDetails, Experiment } from "../answer-details.ts";
import { MOST, type Room, roomOf, type UncoveredImpact } from "./find-headroom.ts";

/** A limit this close to the current load counts as equal. */
const NEAR = 0.05;
/** Two loads differ by more than this factor only if seeds disagreed between them. */
const WIDE = 1.25;

/** How much the load can grow, with the scenario's faults, and without them if there are any. */
export async function answer({ trials, scenario }: Experiment): Promise<AnswerDetails> {
  const { fromMs, toMs } = trials.setup.window;
  const faults = faultsUnderSuspicion(scenario, fromMs, toMs).flatMap(({ overrides }) => overrides);
  const [as, without] = await Promise.all([
    roomOf(trials, scenario, []),
    faults.length === 0 ? undefined : roomOf(trials, scenario, faults),
  ]);
  const warnings = scenario.budgets.flatMap(({ id, severity }) => (severity === "warn" ? [id] : []));
  const [unseen = [], unseenWithout = []] = [as, without].map((room) => room?.own.goalsThatAre("unseen"));
  const loadText = loadWords(without === undefined ? [as] : [as, without]);
  const withFaults = findingsOf(as, loadText);
  const isSaid = (finding: AnswerFinding) =>
    withFaults.some(
      (other) =>
        JSON.stringify(other) === JSON.stringify(finding) ||
        (other.kind === "uncovered" &&
          finding.kind === "uncovered" &&
          other.tried === finding.tried &&
          finding.all.every((impact) => other.all.includes(impact))),
    );
  return {
    tone: toneOf(as),
    findings: [
      ...withFaults,
      // Threads that a fault has blocked for good may be why no load is safe. Without a missed goal, every answer has the caveats.
      ...(toneOf(as) === "bad" || as.own.goalsMissedIn(0).length > 0 ? as.own.caveats : []).flatMap(
        ({ kind, text }) =>
          kind === "blocked" || kind === "missing"
            ? [{ kind: "caveat", run: OWN_RUN, caveat: text } as const]
            : [],
      ),
      ...(without === undefined
        ? []
        : findingsOf(without, loadText, "without the faults").filter((one) => !isSaid(one))),
      { kind: "warning", all: warnings },
      { kind: "unseen", all: unseen },
      {
        kind: "unseen",
        tried: " without the faults",
        all: unseenWithout.filter((goal) => !unseen.includes(goal)),
      },
    ],
    tries: [
      { what: "unchanged", outcome: as.own },
      ...(without === undefined ? [] : [{ what: "without the faults", outcome: without.own }]),
      ...triesOf(as, loadText, ""),
      ...triesOf(without, loadText, ", without the faults"),
    ],
    more: { room: { as: roomData(as), without: without === undefined ? null : roomData(without) } },
  };
}

const triesOf = (room: Room | undefined, loadText: LoadText, given: string): AnswerDetails["tries"] =>
  (room?.shown ?? []).flatMap(({ load, outcome }) =>
    load === 1 ? [] : [{ what: `${loadText(load)}${given}`, outcome }],
  );

/** The warning of the run at the highest load that meets the goals. */
const caveatOf = (room: Room): string | undefined =>
  hasUncoveredImpact(room)
    ? undefined
    : (outageOf(room) ??
      warningText(
        // The warnings of the current load have a finding of their own.
        room.shown?.[0]?.outcome.caveats.filter(
          ({ kind }) => room.beyond === "most" || !room.own.caveats.some((own) => own.kind === kind),
        ),
      ));

/** The search leaves some goals out. The other goals may then be met only because requests fail. */
function outageOf({ shown: [highest] = [], own }: Room): string | undefined {
  if (highest === undefined) return undefined;
  const shareOf = (outcome: TrialOutcome) =>
    outcome.affectedCount("unanswered") / outcome.affectedCount("asked");
  const { outcome } = highest;
  const isMissed = outcome.goalsThatAre("missed").some((goal) => outcome.isOf("availability", goal));
  return isMissed && shareOf(outcome) > Math.max(LOSS_SHARES.some, 2 * shareOf(own))
    ? `${percentText(shareOf(outcome), 2)} of all requests were errors`
    : undefined;
}

function uncoveredText({ kind, of, areMost }: UncoveredImpact): string {
  switch (kind) {
    case "unanswered":
      return `${areMost ? "most" : `over ${percentText(LOSS_SHARES.many)} of`} ${listText(of)} requests are errors`;
    case "late":
      return `messages in the queue${of.length > 1 ? "s" : ""} ${listText(of)} are late or lost`;
    case "degraded":
      return "most responses are degraded";
  }
}

const hasUncoveredImpact = ({ uncovered, uncoveredNow }: Room): boolean =>
  uncoveredNow.length + (uncovered?.impacts.length ?? 0) > 0;

function toneOf(room: Room): AnswerDetails["tone"] {
  const { never, byChance, close, limit, beyond } = room;
  if (never.length + missedNow(room).length > 0) return "bad";
  if (byChance.length + close.length > 0 || hasUncoveredImpact(room)) return "warn";
  if (caveatOf(room) && (limit?.at ?? 1) >= 1) return "warn";
  if (limit === undefined) return beyond === "most" ? "good" : "bad";
  return isAtOwn(limit) ? "warn" : limit.at >= 1 ? "good" : "bad";
}

/** Goals that are missed at any load, then the limit of the others. */
function findingsOf(room: Room, loadText: LoadText, given?: string): AnswerFinding[] {
  const { limit, first = [], unclear = [], why, gap, judged, own } = room;
  const common = { kind: "limit", ...(given && { given }) } as const;
  const others = [...own.readings.keys()].filter((goal) => !judged.includes(goal));
  const held = (at: string) => ({ ...common, holds: { at, met: judged, others } });
  const caveat = caveatOf(room);
  const words = limit && limitWords(limit, loadText, gap !== undefined);
  const missed = first.filter((goal) => !unclear.includes(goal));
  const above = words &&
    first.length > 0 && {
      fails: { at: words.missed, missed, undecided: unclear, ...(why && { why }) },
    };
  return [
    ...missedAnyway(room).map((fails) => ({ ...common, fails })),
    { kind: "byChance", all: room.byChance },
    ...(room.beyond === "most" ? [held(`even at ${MOST} times the current load`)] : []),
    ...(words
      ? [
          {
            ...held(words.met),
            ...above,
            hasNoHeadroom: given === undefined && missed.length > 0 && limit.unsafe <= 1,
            estimate: words.estimate,
            isWide: limit.unsafe > WIDE * limit.safe,
            isAroundCurrent: first.length > 0 && limit.safe < 1 && limit.unsafe > 1,
          },
        ]
      : []),
    ...(room.tippingRuns === undefined ? [] : [{ kind: "tipping", runs: room.tippingRuns } as const]),
    ...(caveat === undefined
      ? []
      : [{ kind: "caveat", run: `the run ${loadText(room.shown?.[0]?.load ?? MOST)}`, caveat } as const]),
    { kind: "uncovered", all: room.uncoveredNow.map(uncoveredText), tried: "even at the current load" },
    {
      kind: "uncovered",
      all: room.uncovered?.impacts.map(uncoveredText) ?? [],
      tried: `${(room.uncovered?.load ?? 1) > 1 ? "" : "even "}${loadText(room.uncovered?.load ?? 1)}`,
    },
    ...(gap ? [{ ...common, fails: { at: loadText(gap.load), missed: gap.missed } }] : []),
    { kind: "needingLoad", all: room.needingLoad },
    { kind: "noLimit", all: missedNow(room) },
    { kind: "close", all: room.close.filter((goal) => !missedNow(room).includes(goal)) },
  ];
}

/** Goals that the current load misses, and that chance decides at lower loads. */
const missedNow = ({ close, own }: Room): string[] => close.filter((goal) => own.stateOf(goal) === "missed");

/** Goals that a lower load does not meet. */
function missedAnyway(room: Room): Tested[] {
  const { never, ofRate, byChance, beyond, first = [], own, least = own } = room;
  const atLeast = beyond === "least" ? first : [];
  const metNow = atLeast.filter((goal) => own.stateOf(goal) === "kept");
  const atAny = [...never, ...atLeast].filter((goal) => !ofRate.includes(goal) && !metNow.includes(goal));
  // The search leaves out a whole budget if one of its kinds of requests has no limit.
  const skipped = own
    .goalsThatAre("missed")
    .filter((goal) => ![never, byChance, room.close, room.judged].flat().includes(goal));
  const now = "at the current load";
  const atLowest = testedAt("even at an eighth of the current load", least, atAny);
  // A low load may have too few requests for a verdict. Without a limit, no other sentence says that goals are missed.
  const untold = own
    .goalsThatAre("missed")
    .filter((goal) => beyond === "least" && room.judged.includes(goal) && !atLowest.missed.includes(goal));
  return [
    atLowest,
    testedAt("at an eighth of the current load, though not at the current load", least, metNow),
    {
      ...testedAt(now, own, missedNow(room)),
      missed: [...ofRate, ...missedNow(room), ...skipped, ...untold],
      undecided: byChance,
    },
    ...(beyond === "least" && first.length + untold.length === 0 ? [testedAt(now, own)] : []),
  ].filter(({ missed, undecided = [] }) => missed.length + undecided.length > 0);
}

/** Whether the limit may be on either side of the current load. */
const isAtOwn = ({ at, low, high }: Pick<Bracket, "at" | "low" | "high">): boolean =>
  low < 1 && high > 1 && Math.abs(at - 1) < NEAR;

/** Two loads that were run. Goals are never called met at the estimate, because half of the runs there miss one. */
function limitWords(limit: NonNullable<Room["limit"]>, loadText: LoadText, hasGap: boolean) {
  const { about, safe, unsafe } = limit;
  // The loads of one finding have one unit.
  const text = safe < 1 && unsafe > 1 && unsafe < 2 ? shareOfLoadText : loadText;
  return {
    met: text(safe, hasGap ? "" : "up to "),
    missed: text(unsafe),
    estimate:
      about === undefined
        ? undefined
        : isAtOwn(limit) || about === 1
          ? "at about the current load"
          : text(about, "about "),
  };
}

/** "at 91 % of the current load", "with 17 % more load", "at 2.4 times the current load" */
type LoadText = (load: number, before?: string) => string;

/** Words for the loads of an answer. If any limit is twice the current load or more, all are factors, so that readers can compare them. */
function loadWords(rooms: readonly Room[]): LoadText {
  const areFactors = rooms.some(({ limit, beyond }) => beyond === "most" || (limit?.unsafe ?? 0) >= 2);
  return (load, before = "") => {
    if (load === 1) return `${before || "at "}the current load`;
    if (load < 1) return shareOfLoadText(load, before);
    return areFactors
      ? `at ${before}${factorText(load, load < 2 ? 3 : 2)} times the current load`
      : `with ${before}${percentText(load - 1, 2)} more load`;
  };
}

const shareOfLoadText = (load: number, before = ""): string =>
  `at ${before}${percentText(load, load < 1 ? 2 : 3)} of the current load`;

const roomData = ({ limit, first = [], never }: Room) => ({
  factor: limit?.at ?? null,
  low: limit?.low ?? null,
  high: limit?.high ?? null,
  first: first[0] ?? null,
  never: [...never],
});
