/** Reads the sentences of `hongbao capacity` back, and runs the scenario at the loads and sizes that they name. */
import {
  allOf,
  type Changes,
  goalsOf,
  haveVerdict,
  isAlways,
  type Runs,
  verdictOn,
  withoutFaults,
} from "./answer-runs.ts";
import { between, COUNT, checked, type Form, numberIn, type Verdict } from "./figures.ts";

/** The members of `capacity.json` that are read. */
export interface Search {
  readonly axis: string;
  readonly from: { readonly text: string };
  readonly limit: Record<"low" | "high", { readonly number: number }> | null;
  readonly proven: { readonly at: { readonly number: number } } | null;
  readonly system?: {
    readonly own: { readonly load: number; readonly perSecond: number };
    readonly larger: { readonly load: number; readonly sets: Changes } | null;
  };
}

interface Searched extends Runs {
  readonly search: Search;
  /** The changes that all runs of the search had. */
  readonly base: Changes;
}

/** "About" may be off by this factor, and a figure of two digits by half as much. */
const ABOUT = 1.1;

/** What is wrong with the sentences of a search; empty if all are true. */
export async function falseCapacities(
  runs: Runs,
  search: Search,
  lines: readonly string[],
): Promise<string[]> {
  const base = lines[0]?.startsWith("Without the faults") ? withoutFaults(runs) : [];
  const wrong: string[] = [];
  for (const sentence of lines.flatMap((line) => line.replace(/\.$/, "").split(/\. (?=[A-Z“\d])/))) {
    const plain = sentence.replace(/^Without the faults, (.)/, (_, first: string) => first.toUpperCase());
    const verdict = await checked(FORMS, { ...runs, search, base }, plain);
    if (verdict !== true) wrong.push(`${sentence} (${verdict})`);
  }
  return wrong;
}

const atLoad = ({ base }: Searched, load: number): Changes => [
  ...base,
  `traffic.load=${load.toPrecision(4)}`,
];

function atRate(searched: Searched, rate: string, factor = 1): Changes {
  const { load = 1, perSecond = 1 } = searched.search.system?.own ?? {};
  return atLoad(searched, (factor * load * numberIn(rate)) / perSecond);
}

const withSize = ({ search }: Searched, count: number): Changes => [`${search.axis}=${count}`];

/** No goal is missed with every new seed. */
async function isCarried(runs: Runs, ...variants: Changes[]): Promise<Verdict> {
  for (const set of variants.filter(runs.isValid))
    for (const goal of goalsOf(runs.own))
      if (await isAlways(runs, set, (run) => verdictOn(run, goal) === false))
        return `${goal} is missed with ${set.join(" ")}`;
  return true;
}

/** Some new seed does not meet all goals. */
async function isTooMuch(runs: Runs, set: Changes): Promise<Verdict> {
  const isAllMet =
    runs.isValid(set) &&
    (await isAlways(runs, set, (run) => goalsOf(run).every((goal) => verdictOn(run, goal))));
  return !isAllMet || `all goals are met with ${set.join(" ")}`;
}

const isMetUpTo = (searched: Searched, about: string, rate: string): Promise<Verdict> =>
  isCarried(searched, ...[about === "" ? 1 : 1 / ABOUT, 0.7].map((factor) => atRate(searched, rate, factor)));

/** Beyond the limit, no other goal is always missed while these are always met. */
async function breakFirst(searched: Searched, named: string): Promise<Verdict> {
  const ids = [...named.matchAll(/“(.+?)”/g)].map(([, id = ""]) => id);
  const high = searched.search.limit?.high.number;
  if (searched.search.axis !== "traffic.load" || high === undefined) return true;
  const set = atLoad(searched, ABOUT * high);
  const areMet = await isAlways(searched, set, (run) => ids.every((id) => verdictOn(run, id)));
  return !areMet || isCarried(searched, set);
}

/** The errors that remain once health checks have acted. That takes longer than the file's own run. */
async function losesCampus(searched: Searched, campus: string, percent: string): Promise<Verdict> {
  const run = await searched.simulate([
    "run.to=70s",
    ...Object.keys(searched.own.scenario.resolved.requests ?? {}).map(
      (step) => `traffic.${step}.background.0.to=70s`,
    ),
    `faults=[{kind: loseIdc, idc: ${campus}, at: 0s}]`,
  ]);
  const { share } = between(run, 40_000, 70_000);
  return Math.abs(share - Number(percent) / 100) < 0.07 || `${share} are errors`;
}

/** The rate that the system handles, and today's traffic, which is too much if it lies clearly beyond the limit. */
function handles(searched: Searched, about: string, rate: string, need: string): Promise<Verdict> {
  const { limit, system } = searched.search;
  const { load = 1, perSecond = 1 } = system?.own ?? {};
  const isBeyond = (load * numberIn(need)) / perSecond > (limit?.high.number ?? Infinity);
  return allOf(
    () => isMetUpTo(searched, about, rate),
    async () => !isBeyond || isTooMuch(searched, atRate(searched, need)),
  );
}

const RATE = `${COUNT} requests/s`;
const NEED = `; (?:today’s peak is|the plan needs) ${COUNT}`;
const SIZE = String.raw`(\d+) [^,]+?`;

const FORMS: readonly Form<Searched>[] = [
  [
    `Today’s system is enough: it handles ${RATE}${NEED}`,
    (searched, rate, need) =>
      allOf(
        () => isMetUpTo(searched, "", rate),
        () => isCarried(searched, atRate(searched, need)),
      ),
  ],
  [`Today’s system (?:handles|(may) handle) ${RATE}${NEED}`, handles],
  [`Today’s system (?:handles|(may) handle) ${RATE}`, isMetUpTo],
  [
    `Add capacity(?: for .+)? to handle today’s peak of ${RATE}`,
    (searched, rate) =>
      isCarried(searched, [...atRate(searched, rate), ...(searched.search.system?.larger?.sets ?? [])]),
  ],
  [
    "For more headroom, you can add capacity.*",
    (searched) => {
      const { load = 1, sets = [] } = searched.search.system?.larger ?? {};
      return isCarried(searched, [...atLoad(searched, load), ...sets]);
    },
  ],
  [
    "(?:All budgets are|The budgets may be) met (?:with \\S+=|if \\S+ is at (?:most|least) )([^, ]+).*",
    (searched, value) => isCarried(searched, [`${searched.search.axis}=${value}`]),
  ],
  [
    "The unchanged system met all budgets in one run",
    (searched) => isCarried(searched, withoutFaults(searched)),
  ],
  [`No limit found up to ${RATE}.*`, (searched, rate) => isMetUpTo(searched, "", rate)],
  [
    "Not even ([\\d.]+) times the scenario’s traffic meets all budgets",
    (searched, load) => isTooMuch(searched, atLoad(searched, Number(load))),
  ],
  [
    "(?:Note: Without its faults, all|All|The) budgets (?:are|may be) met up to (?:about )?([\\d.]+) times the scenario’s traffic",
    (searched, load) =>
      isCarried(searched, [
        ...withoutFaults(searched),
        ...atLoad({ ...searched, base: [] }, Number(load) / ABOUT),
      ]),
  ],
  ["The scenario’s traffic is too high: .+", (searched) => isTooMuch(searched, atLoad(searched, 1))],
  [
    `A budget is missed even at ${RATE}${NEED}`,
    (searched, rate) => isTooMuch(searched, atRate(searched, rate)),
  ],
  [
    `At ${RATE}, .+ met in (?:\\d+ runs(?:, but that does not include the failure gate)?|one whole run, .+)`,
    (searched, rate) => isCarried(searched, atRate(searched, rate)),
  ],
  ["If data centre (\\S+) is down, .+ \\(<?([\\d.]+) % of all requests keep failing\\)", losesCampus],
  ["Missed: (\\S+)", (searched, value) => isTooMuch(searched, [`${searched.search.axis}=${value}`])],
  [`Missed: ${RATE}`, (searched, rate) => isTooMuch(searched, atRate(searched, rate))],
  [
    `One run met all budgets at ${RATE}`,
    (searched, rate) =>
      isCarried(searched, [...atRate(searched, rate), ...(searched.search.system?.larger?.sets ?? [])]),
  ],
  ["Beyond the limit, budget (“.+?”) is missed first.*", breakFirst],
  [
    "With the faults, (?:budgets? (.+)|a budget) (?:is|are) missed even at .+",
    (searched, goals) =>
      haveVerdict(
        searched,
        [[]],
        [...goals.matchAll(/“(.+?)”/g)].map(([, id = ""]) => id),
        false,
      ),
  ],
  [
    `Not even ${SIZE} (?:is|are) enough.*`,
    (searched, count) => isTooMuch(searched, withSize(searched, Number(count))),
  ],
  [
    "More .+ do not help: no tested number up to (\\d+) meets all budgets",
    (searched, count) => isTooMuch(searched, withSize(searched, Number(count))),
  ],
  [
    `(?:All budgets are met with|With) (\\d+)(?: .+, but not with .+| .+, the budgets are met on average, .+)`,
    (searched, count) => isCarried(searched, withSize(searched, Number(count))),
  ],
  [
    `(?:With )?${SIZE}(?: (?:is|are|may be) enough.*|, .+ met in \\d+ runs.*|, the budgets are met, but with a warning)`,
    (searched, count) => isCarried(searched, withSize(searched, Number(count))),
  ],
  // These sentences say what was tried or how sure the answer is, or repeat figures that others are checked by.
  [
    [
      "(?:Next bottleneck|Busiest component): .+|One run (?:missed|did not meet|was overloaded) .+|But a budget was missed with .+|Results that close to it .+|The (?:limit|minimum) (?:is|lies between) .+|No clear limit: .+|Plan for .+|All budgets are met from .+|At [\\d.]+ times .+|That is .+|Saturated at every tested value: .+|To find the cause, .+",
      ".+ (?:is|are) missed at every tested (?:load|value)|.+ at the limit\\).*|Queue .+|The runs end during .+|From .+|The scenario (?:limits|does not set) .+",
      // `cli/capacity-failures` repeats the limits after failures.
      "If .+ misses a budget.*|.+: (?:met at|missed even at|too few|not possible) .+|Budgets apply from .+|Not evaluated .+|The failure gate .+|Option B rests .+",
      // `analysis/capacity/growing-queues` tests the limit that a queue sets.
      "(?:At|With) .+, the backlogs? of the queues? .+ growing|The system is overloaded even at .+",
      "Warning: .+|Also, .+|Longer runs may do so|To (?:test|search) .+|The budgets may be met at or above .+|Values above .+",
      "This (?:assumes|applies to) .+|Not set in the file: .+|With more .+|These runs include the scenario’s faults|Note: .+",
      "No tested value .+|To find the limits: .+|The limit is not known.*|At one end .+|A budget has no data .+",
    ].join("|"),
    () => true,
  ],
];
