import { sum } from "d3-array";
import { billLines } from "../result/bill.ts";
import { timeOfDay } from "../result/clock-text.ts";
import { LOSS_SHARES } from "../result/losses.ts";
import { plainText } from "../result/message.ts";
import {
  countText,
  durationText,
  factorText,
  moneyText,
  percentText,
  rateText,
} from "../result/number-text.ts";
import { defaultLimits } from "../result/parts/needs.ts";
import { repeatedMessages } from "../result/people-of.ts";
import { hasScaling } from "../result/resolved.ts";
import type { Result, Step } from "../result/result.ts";
import { coreStepsOf, groupTotals, hasPackets, isAllCore, stepsOf } from "../result/steps.ts";
import { COLOURS, terminalTable } from "../result/terminal-table.ts";
import { clip, clipMiddle, columnsOf, wrapped } from "../result/terminal-text.ts";
import { mayBeLuckyRun } from "./findings/caveat.ts";
import { chanceText, isLuckyRun } from "./findings/chance-text.ts";
import type { Finding, Moment } from "./findings/finding.ts";
import { findingText } from "./findings/finding-text.ts";
import { findingsOf, firstFindings, momentsOf } from "./findings/findings.ts";
import { isBeyond } from "./findings/slow-answers.ts";
import { describedIn } from "./first/about.ts";
import { timesOf, timeText } from "./first/at-servers.ts";
import { linePicture } from "./first/line-picture.ts";
import { askCommand, nextQuestion } from "./first/next-question.ts";
import { judgementOf } from "./judgement.ts";

export interface SummaryOptions {
  /** Whether to mark the headline with terminal colours. */
  colour: boolean;
  /** The scenario's file as a command names it, for results that do not know it; default FILE. */
  file?: string;
  /** Notes on the scenario. They are left out if the screen is full. */
  notes?: readonly string[];
  /** The lines that end the summary: where files were written. */
  footer?: readonly string[];
}

/** A terminal of 24 lines and 80 columns; the last line is the shell's. */
const LINES_MAX = 23;
const COLUMNS_MAX = 80;
/** Minimum number of lines for the events of the run, however long the rest is. */
const CHAIN_MIN = 4;

/**
 * The beginning of the summary: what happened. It can be printed before the search for causes.
 *
 * @param colour whether to mark the first sentence with terminal colours
 */
export function opening(result: Result, colour: boolean): string {
  const { tone } = judgementOf(result);
  const [first = [], ...others] = openingLines(result);
  const marked = colour ? first.map((line) => `\u001b[1;${COLOURS[tone]}m${line}\u001b[0m`) : first;
  return `${[...marked, ...others.flat()].join("\n")}\n`;
}

/** Whether other seeds cannot change the opening. They may show that a run which meets all goals was lucky, or that a narrow miss is no chance. */
export function isOpeningFinal(result: Result): boolean {
  const { goals = [] } = result;
  if (goals.some((goal) => goal.isKept === null && isBeyond(goal))) return false;
  const areAllMet = goals.length > 0 && goals.every(({ isKept }) => isKept === true);
  return hasPackets(result) || !areAllMet || !mayBeLuckyRun(result);
}

const beginsWithLuck = (result: Result): boolean => isLuckyRun(result) && !isOpeningFinal(result);

/** The result on one screen. */
export const summary = (result: Result, options: SummaryOptions): string =>
  `${opening(result, options.colour)}${details(result, options)}`;

/**
 * The summary after its opening: causes and remedies, what the scenario is, a chart of one line, the events, and a table of the steps. Less
 * important figures are left out if the screen is full.
 */
export function details(
  result: Result,
  { file = "FILE", notes = [], footer = [] }: Omit<SummaryOptions, "colour">,
): string {
  const { tone, who } = judgementOf(result);
  const begin = openingLines(result).flat();
  const explained = firstFindings(result, ["why", "help", "sure"]);
  const textsOf = (isWanted: (kind: Finding["kind"]) => boolean) =>
    explained.filter(({ kind }) => isWanted(kind)).map((finding) => plainText(findingText(result, finding)));
  const isOfSearch = (kind: Finding["kind"]) => kind === "notFound" || kind === "tried";
  // Seeds that miss goals come right after the verdict.
  const texts = [
    ...textsOf((kind) => kind === "otherSeeds" && !beginsWithLuck(result)),
    ...textsOf((kind) => !isOfSearch(kind) && !["certainty", "standby", "otherSeeds"].includes(kind)),
  ];
  // How sure it is mostly fits into the last line.
  const last = [...texts.slice(-1), ...textsOf((kind) => kind === "certainty")].join(" ");
  // No run confirms a standby.
  const found = [
    ...texts.slice(0, -1),
    ...(last === "" ? [] : [last]),
    ...textsOf((kind) => kind === "standby"),
  ].flatMap((text) => wrapped(text));
  const money = hasPackets(result) ? [...moneyLines(result), ...remainingErrors(result)] : ownLines(result);
  const table = ["", ...stepTable(result), ...withoutNetwork(result), ...(money.length > 0 ? [""] : [])];
  const fixed = [begin, found, table, money, footer].reduce((sum, { length }) => sum + length, 0);
  // One line is for the title, and two are blank.
  let room = LINES_MAX - fixed - 3;
  const fitting = (lines: readonly string[], least = 0): readonly string[] => {
    const shown = lines.slice(0, Math.max(0, room - least));
    room -= shown.length;
    return shown;
  };
  /** All lines of a sentence, or none. */
  const whole = (lines: readonly string[], least = 0) => (lines.length > room - least ? [] : fitting(lines));
  const next = nextLines(result).map((line) => line.replace("FILE", () => file));
  // A terminal breaks a long command, which can still be pasted.
  room -= next.reduce((lines, line) => lines + Math.ceil(columnsOf(line) / COLUMNS_MAX), 0);
  const search = textsOf(isOfSearch).flatMap((text) => whole(wrapped(text), CHAIN_MIN));
  // The line that counts the remaining events needs space as well.
  const picture = fitting([linePicture(result, who.step) ?? []].flat(), CHAIN_MIN + 1);
  const about = fitting([aboutLine(result) ?? []].flat(), CHAIN_MIN + 1);
  const chain = chainLines(result, Math.max(CHAIN_MIN, room));
  room -= chain.length;
  const answered = fitting([...answeredOfAll(result), ...billLines(result.costs, hasScaling(result))]);
  const limits = tone === "bad" ? plainText(defaultLimits(result)) : "";
  const known = [...(limits === "" ? [] : [limits]), ...notes].flatMap((note) => whole(wrapped(note)));
  const more = fitting([...load(result), ...staleness(result)]);
  const end = known.length + footer.length > 0 ? ["", ...known, ...footer] : [];
  return `${[...found, ...search, ...next, "", titleOf(result), ...about, ...picture, ...chain, ...table, ...money, ...answered, ...more, ...end].join("\n")}\n`;
}

/** The findings of the opening, each in lines. */
const openingLines = (result: Result): string[][] =>
  [
    ...(beginsWithLuck(result) ? [chanceText(result)] : []),
    ...firstFindings(result, ["what"]).map((finding) => findingText(result, finding)),
  ].map((text) => wrapped(plainText(text)));

/** The commands that try the remedies shown, or the one that finds out more. */
function nextLines(result: Result): string[] {
  const findings = findingsOf(result, ["why"]);
  const remedies = firstFindings(result, ["help"]).filter((finding) => finding.kind === "remedy");
  const commands = remedies.map(({ command }, i) => `${i === 0 ? "Try it" : "Or try"}: ${command}`);
  const isLeft =
    remedies.length > 0 &&
    remedies.every(({ missed, chance }) => missed.length + (chance?.mostly.length ?? 0) > 0);
  const isExplained = findings.some(({ kind }) => kind === "cause" || kind === "tooSmall");
  if (isLeft) return [...commands, `To search longer: ${askCommand(result, "cure")}`];
  if (commands.length > 0)
    return isExplained ? commands : [...commands, `${NEXT.why}: ${askCommand(result, "why")}`];
  const question = nextQuestion(result);
  if (question === undefined) return [];
  const next = question === "cure" && !isExplained ? "why" : question;
  return [`${NEXT[next]}: ${askCommand(result, next)}`];
}

const NEXT = {
  why: "To find the cause",
  cure: "To find what would help",
  room: "How much more load it can take",
} as const;

/** Roles of events by importance, if not all events fit: trouble without end, causes, then the end, then reactions. */
const ROLES: readonly Moment["role"][] = ["open", "fault", "broke", "end", "hand", "saved"];

/** The events in order of time, as on the page. Events that do not fit are counted. */
function chainLines(result: Result, room: number): string[] {
  const all = momentsOf(result).map(({ at, atMs, text, detail, role, part }, i) => {
    const facts = detail.length === 0 ? [] : plainText(detail).split("; ");
    return {
      i,
      // The first lines have told the messages that are left long after the traffic.
      role: role === "open" && atMs > result.clock.toMs && !hasPackets(result) ? "end" : role,
      isSymptom: role === "broke" && part === undefined,
      lines: withFitting(wrapped(`${at.text} ${plainText(text)}`), facts),
    };
  });
  const lengthOf = (some: typeof all): number => some.reduce((sum, { lines }) => sum + lines.length, 0);
  let shown = all;
  if (lengthOf(all) > room) {
    const ranked = all.toSorted(
      (a, b) =>
        ROLES.indexOf(a.role) - ROLES.indexOf(b.role) ||
        Number(a.isSymptom) - Number(b.isSymptom) ||
        a.i - b.i,
    );
    const fitting = ranked.findIndex((_, i) => lengthOf(ranked.slice(0, i + 1)) > room - 1);
    shown = ranked.slice(0, Math.max(1, fitting)).sort((a, b) => a.i - b.i);
  }
  const left = all.length - shown.length;
  const lines = shown.flatMap((moment) => moment.lines);
  return left > 0 ? [...lines, `and ${left} more in the report`] : lines;
}

/** Adds facts to the last line as long as they fit. */
function withFitting(lines: readonly string[], facts: readonly string[]): string[] {
  const last = facts.reduce((line, fact) => {
    const longer = `${line}; ${fact}`;
    return columnsOf(longer) <= COLUMNS_MAX ? longer : line;
  }, lines.at(-1) ?? "");
  return [...lines.slice(0, -1), last];
}

function titleOf({ scenario, seed, scale, clock }: Result): string {
  const { k } = scale;
  const facts = `${time(clock.fromMs)}-${time(clock.toMs)}, seed ${clip(seed, 24)}, scale 1/${k}`;
  return `${clip(scenario.name, COLUMNS_MAX - facts.length - 2)}  ${facts}`;
  function time(atMs: number): string {
    return timeOfDay(clock.start, atMs);
  }
}

/** The purpose of the scenario, cut to one line. */
function aboutLine(result: Result): string | undefined {
  const whole = describedIn(result, COLUMNS_MAX).join(" ");
  const about = clip(whole === "" ? result.scenario.description.trim() : whole);
  return about === "" ? undefined : about;
}

/** The answered shares of core requests and of all requests, and the number of attempts per request. */
function answeredOfAll(result: Result): string[] {
  const whole = groupTotals(result, "whole");
  if (whole.offered === 0) return [];
  const core = groupTotals(result, "core");
  const packets = groupTotals(result, "packets");
  const share = ({ answered, offered }: typeof core): string =>
    offered > 0 ? percentText(answered / offered) : "-";
  const rest = packets.offered > 0 ? `packets ${share(packets)}` : `all steps ${share(whole)}`;
  const attempts = factorText(whole.attempts / whole.offered);
  const answered = isAllCore(result)
    ? `${share(whole)} of all requests`
    : `core (${coreStepsOf(result).join(", ")}) ${share(core)}, ${rest}`;
  return [`Answered: ${answered}; ${attempts} ${attempts === "1" ? "try" : "tries"} each`];
}

function load({ headline: of, clock }: Result): string[] {
  if (of.shakes === 0) return [];
  const peak = `${rateText(of.peakSecondRps)} at ${timeOfDay(clock.start, of.peakSecondAtMs)}`;
  const lines = [`${countText(of.shakes)} shakes, peak ${peak}, best minute ${countText(of.bestMinute)}`];
  const { mean, min, max } = of.accessLoadRps;
  if (mean !== null && min !== null && max !== null)
    lines.push(
      `Access servers in that second: ${rateText(mean)} each (${rateText(min)} to ${rateText(max)})`,
    );
  return lines;
}

function stepTable(result: Result): string[] {
  const rows = stepsOf(result).map((step) => {
    const counts = result.totals[step];
    const { p50, p99 } = result.latencyMs[step].client;
    const share = (part: number): string => (counts.offered > 0 ? percentText(part / counts.offered) : "-");
    return [
      countText(counts.offered),
      share(answered(result, step)),
      share(counts.answered.degraded),
      share(sum(Object.values(counts.refused))),
      share(sum(Object.values(counts.failed)) + counts.inFlight),
      p50 === null ? "-" : durationText(p50),
      p99 === null ? "-" : durationText(p99),
    ];
  });
  const figures = [["offered", "answered", "degraded", "refused", "failed", "p50", "p99"], ...rows];
  const taken = sum(figures[0] ?? [], (_, i) => 2 + Math.max(...figures.map((row) => row[i]?.length ?? 0)));
  const names = ["step", ...stepsOf(result)].map((name) => clipMiddle(name, COLUMNS_MAX - taken));
  const [columns = [], ...steps] = figures.map((row, i) => [names[i] ?? "", ...row]);
  return terminalTable({ caption: "", columns, rows: steps });
}

/** Latencies without the users' network, as a dashboard measures them, in two lines at most. */
function withoutNetwork(result: Result): string[] {
  const times = stepsOf(result).flatMap((step) => {
    const [half, most] = [timesOf(result, step, "p50"), timesOf(result, step, "p99")];
    if (half === undefined || most === undefined) return [];
    return [`${clipMiddle(step, 24)} ${timeText(half.servers).text}, ${timeText(most.servers).text}`];
  });
  const [first, ...others] = times;
  if (first === undefined) return [];
  const withTimeIfShort = (line: string, time: string) =>
    wrapped(`${line}; ${time}`).length > 2 ? line : `${line}; ${time}`;
  // The table's latencies include the failed tries before an answer.
  const isRetried = (step: Step) =>
    result.totals[step].attempts > (1 + LOSS_SHARES.few) * result.totals[step].offered;
  const of = stepsOf(result).some(isRetried) ? " without failed tries" : "";
  return wrapped(others.reduce(withTimeIfShort, `Server-side latency (p50, p99)${of}: ${first}`));
}

function moneyLines({ money, books, headline: of, clock }: Result): string[] {
  const packets = `${countText(of.packetsWon)} won, ${countText(of.packetsSent)} sent, ${countText(of.packetsReceived)} received`;
  const right =
    money.rightAgainAtMs === null
      ? "not right by the end"
      : money.rightAgainAtMs === 0
        ? "right all the time"
        : `right again at ${timeOfDay(clock.start, money.rightAgainAtMs)}`;
  const credits = `late ${countText(money.lateCredits)}, missing ${countText(money.missingCredits)}, repaired ${countText(money.repaired)}`;
  const { writtenTwice = 0, takenBack = 0 } = books?.wallet ?? {};
  const twice =
    writtenTwice === 0 ? "" : `; ${countText(writtenTwice)} paid twice, ${countText(takenBack)} taken back`;
  // Packets are counted without the warm-up, but the ledger includes it.
  const openedFen = money.openedFen - (money.warmUpFen ?? 0);
  return [`Packets: ${packets}; ${moneyText(openedFen)} opened`, `Money: ${right}; ${credits}${twice}`];
}

/** The results of the scenario's own items, and of the messages in its queues. */
function ownLines(result: Result): string[] {
  const { items = {}, books = {}, clock } = result;
  const ofItems = Object.entries(items).flatMap(([name, of]) => {
    if (of.taken === 0) return [];
    const soldOut = of.soldOutAtMs === null ? "" : `; sold out at ${timeOfDay(clock.start, of.soldOutAtMs)}`;
    const twice = of.twice === 0 ? "" : `; ${countText(of.twice)} done twice`;
    return [
      `${name}: ${countText(of.taken)} taken, ${countText(of.kept)} kept, ${countText(of.lapsed)} lapsed${soldOut}${twice}`,
    ];
  });
  const ofQueues = Object.entries(books).flatMap(([name, of]) => {
    const twice = repeatedMessages(result, name).value;
    return of.published === 0
      ? []
      : [
          `${name}: ${countText(of.published)} messages, ${countText(of.late)} late, ${countText(of.missing)} missing${twice > 0 ? `, ${countText(twice)} handled twice` : ""}`,
        ];
  });
  return [...ofItems, ...ofQueues].map((line) => clip(line));
}

/** Errors that are left at the end of the run, in yuan and in records of each book. */
function remainingErrors({ money, books = {} }: Result): string[] {
  const missing = Object.entries(books).flatMap(([book, of]) =>
    of.missing > 0 ? [`${book} ${countText(of.missing)}`] : [],
  );
  const excessFen = books.wallet?.excessFen ?? 0;
  const errors = [
    ...((books.wallet?.missing ?? 0) > 0 ? [`${moneyText(money.owedFen)} owed`] : []),
    ...(excessFen > 0 ? [`${moneyText(excessFen)} paid too much`] : []),
    ...(missing.length > 0 ? [`missing: ${missing.join(", ")}`] : []),
  ];
  return errors.length > 0 ? [clip(`Still wrong: ${errors.join("; ")}`)] : [];
}

function staleness({ staleness: of, caches }: Result): string[] {
  const { hedgedReads = 0, hedgesWon = 0 } = of;
  const hedged =
    hedgedReads === 0
      ? []
      : [
          `Hedged reads: ${countText(hedgedReads)} of ${countText(of.reads - hedgedReads)}, ${countText(hedgesWon)} won`,
        ];
  if (of.staleReads === 0) return hedged;
  const age = of.ageMs.p99 === null ? "" : `, p99 ${durationText(of.ageMs.p99)} old`;
  // Most pages come from caches. So the share of stale pages is far smaller than the share of stale reads from copies.
  const pages =
    caches === undefined
      ? of.reads
      : caches.hits + caches.backupHits + caches.sharedReads + caches.databaseReads;
  return [
    `Stale pages: ${percentText(of.staleReads / Math.max(pages, of.reads))} of ${countText(Math.max(pages, of.reads))}${age}`,
    ...hedged,
  ];
}

function answered({ totals }: Result, step: Step): number {
  return totals[step].answered.full + totals[step].answered.degraded;
}
