import { type Asked, allOf, type Changes, msText } from "./answer-runs.ts";
import {
  between,
  COUNT,
  type Curve,
  checked,
  DURATION,
  type Form,
  type Json,
  msIn,
  type Round,
  sum,
  type Verdict,
} from "./figures.ts";
import { curvesOf, LASTING, troubleIn } from "./troubles.ts";

const MINUTE_MS = 60_000;
/** When the fault begins. */
const AT_MS = 2 * MINUTE_MS;
/** How long the system is watched after the fault. */
const WATCHED_MS = 6 * MINUTE_MS;

function rateIn({ at, frames }: Round, ms: number): number {
  const next = frames.findIndex(({ after }) => at + after >= ms);
  const from = frames[next - 1];
  const to = frames[next];
  if (to === undefined || from === undefined) return ms === at ? (to?.rate ?? 0) : 0;
  return from.rate + ((to.rate - from.rate) * (ms - at - from.after)) / (to.after - from.after);
}

const rateOf = ({ background, rounds }: Curve, ms: number): number =>
  sum([
    ...background.map(({ from, to, rate }) => (from <= ms && ms < to ? rate : 0)),
    ...rounds.map((round) => rateIn(round, ms)),
  ]);

/** Makes the run longer, with the actions before the trouble, and the traffic of its start, or of the run's end if that is busier. */
function goingOn(asked: Asked, sinceMs: number, toMs: number, isRush: boolean): Changes {
  const rateAt = (ms: number) => sum(curvesOf(asked).map(([, curve]) => rateOf(curve, ms)));
  const endMs = asked.own.clock.toMs - 1;
  const heldMs = !isRush && rateAt(endMs) > rateAt(sinceMs) ? endMs : sinceMs;
  const traffic = curvesOf(asked).flatMap(([name, { background, rounds }]) => {
    const rate = rateOf({ background, rounds: isRush ? [] : rounds }, heldMs);
    return [
      ...(rate > 0 ? [`traffic.${name}.background=[{from: 0s, to: ${msText(toMs)}, rate: ${rate}/s}]`] : []),
      ...(isRush || rounds.length === 0 ? [] : [`traffic.${name}.rounds=[]`]),
    ];
  });
  const { actions = [] } = asked.own.scenario.resolved;
  const later = actions.flatMap(({ at }, i) =>
    at > sinceMs ? [`actions.${i}.at=${msText(toMs - 1000)}`] : [],
  );
  return [`run.to=${msText(toMs)}`, "budgets=[]", ...traffic, ...later];
}

/** How a minute was: the share of requests without a full answer, and the requests and messages that wait at its end. */
function minuteUntil(run: Json, toMs: number) {
  const { series } = run;
  const { lost, answered, degraded } = between(run, toMs - MINUTE_MS, toMs);
  const last = (values: readonly (number | null)[] = [], windowMs = series.stepWindowMs) =>
    values[Math.floor((toMs - series.fromMs) / windowMs) - 1] ?? 0;
  const requests = Object.values(series.steps).map(({ inFlight }) => last(inFlight));
  const messages = Object.values(series.parts.queues ?? {}).map(({ depth }) =>
    last(depth, series.partWindowMs),
  );
  return { share: (lost + degraded) / (lost + answered), waiting: sum([...requests, ...messages]) };
}

/** Runs a trouble with a new seed: a minute before it, and two after it. */
async function minutesAround(
  asked: Asked,
  words: string,
  lastsMs: number,
  also: Changes,
  afterMs = 0,
  height = 1,
) {
  const { atMs, lasting } = troubleIn(asked, words);
  const toMs = 10_000 * Math.ceil((AT_MS + lastsMs + afterMs + WATCHED_MS) / 10_000);
  const set = [
    ...goingOn(asked, atMs, toMs, words.includes(" spike")),
    ...lasting(lastsMs, AT_MS, height),
    ...also,
  ];
  const run = await asked.simulate(set, { seed: "new/1", k: asked.own.scale.k });
  return {
    before: minuteUntil(run, AT_MS),
    earlier: minuteUntil(run, toMs - 3 * MINUTE_MS),
    end: minuteUntil(run, toMs - 10_000),
    missing: sum(Object.values(run.books ?? {}).map(({ missing }) => missing)),
  };
}

async function recovers(
  asked: Asked,
  words: string,
  time: string,
  also: Changes,
  afterMs: number,
  height = 1,
): Promise<Verdict> {
  const { before, end } = await minutesAround(asked, words, msIn(time), also, afterMs, height);
  const isShrinking = also.length > 0 && end.share <= before.share + 0.02;
  const isBack =
    end.share <= 2 * before.share + 0.02 && (end.waiting <= 3 * before.waiting + 50 || isShrinking);
  return isBack || `${JSON.stringify(end)} at the end, and ${JSON.stringify(before)} before`;
}

export async function staysDown(asked: Asked, words: string, time: string): Promise<Verdict> {
  const { before, earlier, end } = await minutesAround(asked, words, msIn(time), []);
  const isDown = [earlier, end].some(
    ({ share, waiting }) => share > before.share + 0.005 || waiting > 2 * before.waiting + 3,
  );
  return isDown || `it recovers from ${time}`;
}

interface Recovered extends Asked {
  /** The time that recovery is said to take. */
  readonly afterMs: number;
  /** The trouble of the first sentence. */
  readonly words: string;
}

const eachIn = (faults: string): string[] => faults.split(/(?:,| or) (?=the )/);

const RECOVERIES: readonly Form<Recovered>[] = [
  [
    `The system recovers (?:even )?${LASTING}(?: \\(the longest duration tested\\))?(?:, but not if that lasts ${DURATION})?(?:: (.+))?`,
    (asked, words, back, down, list) =>
      allOf(
        ...eachIn(list || words).map((one) => () => recovers(asked, one, back, [], asked.afterMs)),
        () => down === "" || staysDown(asked, words, down),
      ),
  ],
  [
    `The system does not recover ${LASTING}(?:: (.+))?`,
    (asked, words, time, list) =>
      allOf(...eachIn(list || words).map((one) => () => staysDown(asked, one, time))),
  ],
  [
    `With ${COUNT} (%|times) (?:of )?the current load, the system recovers (?:even )?${LASTING}`,
    (asked, load, unit, words, time) =>
      recovers(
        asked,
        words,
        time,
        [`traffic.load=${Number(load) / (unit === "%" ? 100 : 1)}`],
        asked.afterMs,
      ),
  ],
  [
    `With a spike that adds (?:only )?${COUNT} (%|times) as much traffic, the system recovers (?:even )?${LASTING}`,
    (asked, height, unit, words, time) =>
      recovers(asked, words, time, [], asked.afterMs, Number(height) / (unit === "%" ? 100 : 1)),
  ],
  [
    `However, with a duration of ${DURATION}, about ${COUNT} messages were lost or in the dead-letter queue`,
    async (asked, time) => {
      const { missing } = await minutesAround(asked, asked.words, msIn(time), [], asked.afterMs);
      return missing > 0 || "no message is missing";
    },
  ],
  [
    "If .+, the system may or may not recover, .+|The recovery limit lies in between, .+|A rare run may not recover .+|In these runs, recovery took up to .+",
    () => true,
  ],
];

/** @param set the change that the sentence is about, unless it is a load */
export function isRecovery(asked: Asked, text: string, set: Changes = []): Promise<Verdict> {
  const afterMs = msIn(/recovery took up to (.+?)\.(?: |$)/.exec(text)?.[1] ?? "");
  const [, words = "", time] =
    new RegExp(
      `, the system recovers (?:even )?${LASTING}(?:, but not if that lasts [^.]+)?\\.(?: In these| This assumes|$)`,
    ).exec(text) ?? [];
  if (set.length > 0 && time !== undefined) return recovers(asked, words, time, set, afterMs);
  const sentences = text
    .replace(/(With|adds) twice/, "$1 2 times")
    .replace(/\.$/, "")
    .split(/\. (?=[A-Z])/);
  const recovered = {
    ...asked,
    afterMs,
    words: new RegExp(LASTING).exec(sentences[0] ?? "")?.[1] ?? "",
  };
  return allOf(...sentences.map((sentence) => () => checked(RECOVERIES, recovered, sentence)));
}
