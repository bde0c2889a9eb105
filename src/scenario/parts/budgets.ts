import { z } from "zod";
import { COUNT_PATHS, queueOfCount } from "../../result/derived/counts.ts";
import { BUDGET_FIGURES, type BudgetFigureName } from "../../result/figures/budget-figures.ts";
import { BUSY_FAMILIES, HURTABLE } from "../../result/figures/part-levels.ts";
import { STEPS, type Step } from "../../result/result.ts";
import { nearest } from "../../result/text/nearest.ts";
import { addProblem } from "../problem.ts";
import {
  choiceText,
  enumLeaf,
  identifier,
  leaf,
  positive,
  quantity,
  read,
  reference,
  refersTo,
  type Target,
  text,
} from "../schema/leaf.ts";
import { count, duration, factor, money, rate, share, type Unit } from "../units/unit.ts";
import { momentLeaf } from "./moment.ts";
import { QUEUES } from "./queues.ts";

const STEP_GROUPS = ["core", "won", "packets", "whole"] as const;

export const confidence = quantity(
  share,
  {
    description:
      "Confidence level of the verdict. At 99%, a budget that is really missed is reported as met in at most 1% of the checks, unless the miss comes from rare events that no run shows",
    assumed: "at most 1 % of the checks pass wrongly",
  },
  { min: 0.5, max: 0.9999 },
).prefault("99%");

/** Notation of the limits, by the unit of their figure. */
const UNITS = { ms: duration, share, "1/s": rate, factor, fen: money, count } as const;

/** A budget's schema. Its limits are in the unit of its figure. */
function budget<const Figure extends BudgetFigureName, const Own extends z.ZodRawShape>(
  figure: Figure,
  own: Own,
) {
  const { meaning, unit: name } = BUDGET_FIGURES[figure];
  const unit = UNITS[name] as Unit<number>;
  return z.strictObject({
    id: identifier("Name of the budget (SLO) in reports and for --set"),
    figure: enumLeaf([figure], meaning),
    ...own,
    max: quantity(unit, "Largest allowed value").optional(),
    min: quantity(unit, "Smallest allowed value").optional(),
    ...rises,
    maxIncreaseBy: quantity(
      unit,
      "Largest increase that `hongbao compare` and `hongbao baseline check` allow, in the metric's unit",
      { min: 0 },
    ).optional(),
    maxDecreaseBy: quantity(
      unit,
      "Largest decrease that `hongbao compare` and `hongbao baseline check` allow, in the metric's unit",
      { min: 0 },
    ).optional(),
    severity: enumLeaf(
      ["error", "warn", "off"],
      "Effect of a missed budget. error: the check fails; warn: it warns; off: the budget is not checked, which disables an inherited budget",
    ).prefault("error"),
    confidence,
    samples: positive(
      count,
      "Minimum number of simulated samples for a verdict, in all runs together; by default [[enough for ten samples beyond the quantile: 1,000 for a p99]]",
    ).optional(),
    doubt: text(
      "Why the budget's quantile may have been misread. hongbao adds this key when it loads a scenario. While it is set, the budget does not pass",
    ).optional(),
  });
}

/** Limits on a change, as a share of the figure's previous value. */
export const rises = {
  maxIncrease: quantity(
    share,
    "Largest relative increase of the metric that `hongbao compare` and `hongbao baseline check` allow",
  ).optional(),
  maxDecrease: quantity(
    share,
    "Largest relative decrease of the metric that `hongbao compare` and `hongbao baseline check` allow",
  ).optional(),
};

const JUDGED_REGIONS =
  "Whether the budget applies to all regions together, to the worst region, or to each region. With `carriers`, worst and each refer to the carriers in each region";

const inRegions = {
  regions: someOf("region", "The regions that the budget covers").optional(),
  carriers: someOf("carrier", "The carriers whose users the budget covers").optional(),
  judge: enumLeaf(["together", "worst", "each"], JUDGED_REGIONS).prefault("together"),
};

const inSets = {
  sets: someOf("set", "The sets that the budget covers").optional(),
  judge: enumLeaf(
    ["worst", "each"],
    "Whether the budget applies to the worst of the components that it covers, or to each separately",
  ).prefault("worst"),
};

const ofDatabase = {
  of: reference(
    "database or set",
    "The database that the budget covers: one of `databases`, that of a set such as `set-01`, or `sets` for those of all sets",
  ),
};

const ofAnyDatabase = {
  of: reference(
    "database",
    "The database that the budget covers; [[all databases and sets]] by default",
  ).optional(),
};

const butReplicas = {
  except: leaf(
    z.array(z.string()).min(1),
    "Replicas whose lag is ignored. A database's replica is named by its data centre (db/us-b), a set's replica by its number (set-00/2)",
    { unit: "names", example: ["set-00/2"], expected: "a list of replicas: [db/us-b, set-00/2]" },
  ).optional(),
};

const ofReaders = {
  steps: leaf(
    z.array(stepLeaf()).min(1),
    "The request types whose reads count, taken together; needs `of`. By default [[all reads count, including those of consumers]]",
    { unit: "names", example: ["open"], expected: "a list of request types: [show, feed]" },
  ).optional(),
};

const ofParts = {
  parts: leaf(z.array(z.string()).min(1), "The components that the budget covers; [[all]] by default", {
    unit: "names",
    example: ["a"],
    expected: "a list of components: [a, b]",
  }).optional(),
  judge: enumLeaf(
    ["worst", "each"],
    "Whether the budget applies to the worst of the components that it covers, or to each separately",
  ).prefault("worst"),
};

const slicesSchema = z
  .strictObject({
    each: quantity(duration, "Length of a time slice; the budget applies to each slice", { min: 1000 }),
    bad: quantity(count, "Number of time slices in which the limit may be missed").prefault(0),
  })
  .optional();

const when = z
  .strictObject({
    from: momentLeaf("Start of the period that the budget covers").optional(),
    to: momentLeaf("End of the period that the budget covers").optional(),
    phase: refersTo(
      "round",
      text("Name of the spike (in `rounds` of the traffic) during which the budget applies"),
    ).optional(),
    during: faultLeaf("The fault during which the budget applies").optional(),
    margin: quantity(
      duration,
      "With `during`: how long after the end of the fault the budget still applies",
    ).optional(),
    after: faultLeaf("The fault after whose end the budget applies").optional(),
    for: positive(
      duration,
      "With `after`: how long after the end of the fault the budget applies",
    ).optional(),
  })
  .optional();

const inTime = { when, slices: slicesSchema };
const ofRequests = {
  steps: stepsLeaf(),
  ...inRegions,
  judge: enumLeaf(
    ["together", "worst", "each", "eachStep"],
    `${JUDGED_REGIONS}. With eachStep, it applies to each request type, in all regions together`,
  ).prefault("together"),
  ...inTime,
};
const errors = enumLeaf(
  ["slow", "ignore"],
  "Whether errors count as too slow (slow) or are left out (ignore). By default [[they count, unless another budget limits the errors of this request type alone]]",
).optional();
const ofTimes = { step: stepLeaf(), clock: clockLeaf(), errors, ...inRegions, ...inTime };

/** The keys of a budget that depend on its metric. */
const OWN_KEYS = {
  latency: {
    ...ofTimes,
    quantile: quantileLeaf(),
  },
  meanLatency: ofTimes,
  availability: { ...ofRequests, answers: answersLeaf() },
  refused: ofRequests,
  failed: ofRequests,
  goodput: ofRequests,
  amplification: ofRequests,
  rto: ofDatabase,
  rpo: ofDatabase,
  lostWrites: ofDatabase,
  staleReads: { ...ofAnyDatabase, ...ofReaders, ...inTime },
  staleAge: {
    quantile: quantileLeaf(),
  },
  lag: { ...ofAnyDatabase, ...inSets, ...butReplicas, ...inTime },
  queueAge: {
    queue: queueLeaf(),
    ...inSets,
    ...inTime,
  },
  lateCredits: { book: bookLeaf() },
  bookLag: { book: bookLeaf(), quantile: quantileLeaf() },
  moneyRight: {
    book: bookLeaf(),
    fault: faultLeaf("The fault from whose start the time is measured").optional(),
  },
  lateRecords: {
    of: queueOf(),
  },
  allRight: {
    of: queueOf(),
    fault: faultLeaf("The fault from whose start the time is measured").optional(),
  },
  wrongRecords: {
    of: reference("record", "The item or queue whose records the budget covers"),
  },
  soldOut: {
    of: reference("item", "The item that sells out"),
  },
  lapsed: { step: stepLeaf() },
  ledgerError: {},
  count: {
    of: countLeaf(),
  },
  utilisation: {
    of: enumLeaf(BUSY_FAMILIES, "Type of component that the budget covers"),
    ...ofParts,
    ...inTime,
  },
  timeToMask: { fault: faultLeaf("The fault from whose start the time is measured") },
  blastRadius: {
    of: enumLeaf(HURTABLE, "Type of component that the budget covers").prefault("sets"),
    hurt: quantity(
      share,
      "A component counts as affected when more than this share of its calls fail",
    ).prefault("1%"),
    when,
  },
  recovery: {
    fault: faultLeaf("The fault from whose start the time is measured").optional(),
    phase: refersTo(
      "round",
      text("The spike (in `rounds` of the traffic) from whose end the time is measured"),
    ).optional(),
    steps: stepsLeaf(),
    answers: answersLeaf(),
    good: positive(share, "Availability at or above which a second counts as recovered").prefault("99.9%"),
  },
} satisfies Record<BudgetFigureName, z.ZodRawShape>;

const FIGURES = Object.keys(OWN_KEYS) as (keyof typeof OWN_KEYS)[];

/** The metrics whose budgets take a key. */
export const figuresWithKey = (key: string): string[] => FIGURES.filter((figure) => key in OWN_KEYS[figure]);

type BudgetSchema = {
  [Name in keyof typeof OWN_KEYS]: ReturnType<typeof budget<Name, (typeof OWN_KEYS)[Name]>>;
}[keyof typeof OWN_KEYS];

/** Limits on the figures of a run: which figure, for which requests or parts, in which period, and with which confidence. */
export const budgetsSchema = z
  .array(
    z.discriminatedUnion(
      "figure",
      FIGURES.map((figure) => budget(figure, OWN_KEYS[figure])) as unknown as [
        BudgetSchema,
        ...BudgetSchema[],
      ],
    ),
  )
  .max(1000)
  .prefault([]);

/** A built-in step, or a request that the scenario defines. */
function stepLeaf() {
  return reference("step", "The request type that the budget covers", STEPS) as unknown as z.ZodType<Step>;
}

/** The path of a count. `checkBudgets` checks the name of its queue. */
function countLeaf() {
  const expected = choiceText(COUNT_PATHS);
  const parse = (input: unknown, sink: z.core.ParsePayload): string => {
    const written = typeof input === "string" ? input : "";
    const paths = COUNT_PATHS.map((path) => path.replace("NAME", () => queueOfCount(written) ?? "NAME"));
    if (paths.includes(written)) return written;
    const suggestion = nearest(written, paths);
    addProblem(sink, input, { kind: "bad-value", expected, choices: COUNT_PATHS, suggestion });
    return z.NEVER;
  };
  const ofQueues = COUNT_PATHS.filter((path) => queueOfCount(path) !== undefined);
  const patterns = ofQueues.map((path) => path.split(".").slice(2).join("\\."));
  return leaf(
    read(parse),
    "The counter that the budget limits, by its path in result.json. It covers the whole run",
    {
      unit: "word",
      example: COUNT_PATHS[0],
      expected,
      anyOf: [
        // Editors offer the counts of the gala's queues by name.
        {
          enum: [
            ...new Set(QUEUES.flatMap((queue) => COUNT_PATHS.map((path) => path.replace("NAME", queue)))),
          ],
        },
        { type: "string", pattern: `^books\\.[^.]+\\.(?:${patterns.join("|")})$` },
      ],
    },
  );
}

function stepsLeaf() {
  return leaf(
    z.union([z.enum(STEP_GROUPS), z.array(stepLeaf()).min(1)]).prefault("core"),
    "The request types that the budget covers, taken together: core (all core request types), whole (all request types), or a list. For the gala, also won (packets won by shaking) and packets (packets won, sent, opened and shared)",
    {
      unit: "names",
      example: "core",
      expected: "core, won, packets, whole, or a list of request types: [grab, open]",
    },
  );
}

function answersLeaf() {
  return enumLeaf(
    ["any", "full"],
    "Which responses count as available: all of them (any), or only those that are not degraded (full)",
  ).prefault("any");
}

function clockLeaf() {
  return enumLeaf(
    ["client", "service"],
    "Where latency is measured: at the client, from the first attempt until the response (client), or in the access servers and behind them (service)",
  ).prefault("client");
}

function quantileLeaf() {
  return positive(share, "The quantile: at 99%, the limit applies to the p99", { max: 0.99999 }).prefault(
    "99%",
  );
}

function queueLeaf() {
  return reference(
    "queue",
    "The queue; with `defaults: neutral`, the default is the only queue of the file",
    QUEUES,
  ).prefault("wallet");
}

function queueOf() {
  return reference("queue", "The queue whose messages the budget covers", QUEUES);
}

function bookLeaf() {
  const meta =
    "The records that the budget covers, by the queue that writes them: wallet credits, list entries, order records or profile pictures";
  return reference("book", meta, QUEUES).prefault("wallet");
}

function faultLeaf(description: string) {
  return reference("fault", `${description}: its name, or its kind if it has no name`);
}

function someOf(what: Target, description: string) {
  return leaf(z.array(reference(what, `A ${what}`)).min(1), `${description}; [[all]] by default`, {
    unit: "names",
    example: ["a"],
    expected: `a list of ${what}s: [a, b]`,
  });
}
