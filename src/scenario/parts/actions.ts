import { z } from "zod";
import { callId } from "../../result/component-id.ts";
import { type CustomNames, NO_NAMES } from "../schema/custom-names.ts";
import {
  enumLeaf,
  flag,
  leaf,
  positive,
  quantity,
  reference,
  refersTo,
  text,
  whatIf,
} from "../schema/leaf.ts";
import { count, duration, rate, share } from "../units/unit.ts";
import { momentLeaf } from "./moment.ts";

/**
 * Settings that an action can change during a run, by scenario key. `to` has the notation of that key. `model/faults/actions.ts`
 * applies the changes.
 */
const SETTINGS = {
  "packets.release.rate": quantity(rate, whatIf("New rate of packets released to users who shake")),
  "access.admit": quantity(
    share,
    whatIf(
      "New share of the shakes and of your own request types that access servers admit; the rest are refused at once",
    ),
  ),
  "population.shakeGap": positive(
    duration,
    whatIf("New pause between two shakes; clients learn it from their next response"),
  ),
  "ladder.byHand": refersTo(
    "rung",
    text(
      whatIf(
        "Name of a degradation rule. Its feature is turned off whatever the load, in all sets and access servers that have the rule",
      ),
    ),
  ),
  "routes.lines": reference(
    "line",
    whatIf(
      "The line that traffic is switched to. Its route prefers this line while it works well. A line that has just recovered is used only after `holdDown`",
    ),
  ),
  "sets.masked": reference(
    "set",
    whatIf(
      "The set that is masked by hand: it gets no new orders or other new data (`home: new`), as if the access servers had found that its calls fail",
    ),
  ),
};

/** Settings of parts that a scenario names, which an action can change: `*` stands for the name. */
const NAMED = {
  "queues.*.consumers": part(
    positive(
      count,
      whatIf(
        "New number of consumers of the queue, in each set. With `scaling`, the autoscaler continues from this number, and the end of the action changes nothing",
      ),
    ),
    ({ queues }) => ["wallet", ...queues].map(settingOfQueue),
    (to, [queue = ""]) => [queue, `${count.print(to)} ${to === 1 ? "consumer" : "consumers"}`],
  ),
  "requests.*.admit": part(
    quantity(share, whatIf("New share of the request type's attempts that access servers admit")),
    ({ requests }) => requests.map((name) => `requests.${name}.admit`),
    (to, [request = ""]) => [request, `${share.print(to)} admitted`],
  ),
  "services.*.servers": part(
    positive(
      count,
      whatIf(
        "New number of servers of the service, in all regions together. With `scaling`, the autoscaler continues from this number, and the end of the action changes nothing",
      ),
      {
        max: 100_000,
      },
    ),
    ({ services }) => Object.keys(services).map((name) => `services.${name}.servers`),
    (to, [service = ""]) => [service, `${count.print(to)} ${to === 1 ? "server" : "servers"}`],
  ),
  "services.*.calls.*.timeout": part(
    positive(duration, whatIf("New timeout of the calls")),
    ({ calls }) => calls.map((call) => `services.${call}.timeout`),
    (to, names) => [callId(...names), `timeout of ${duration.print(to)}`],
  ),
  "services.*.calls.*.pool": part(
    positive(count, whatIf("New size of the connection pool of each calling server")),
    ({ pools }) => pools.map((call) => `services.${call}.pool`),
    (to, names) => [callId(...names), `${count.print(to)} connection${to === 1 ? "" : "s"} per server`],
  ),
  "services.*.calls.*.made": part(
    quantity(share, whatIf("New share of these calls that are made; the rest fail at once")),
    ({ calls }) => calls.map((call) => `services.${call}.made`),
    (to, names) => [callId(...names), madeText(to)],
  ),
  "services.*.does.*.share": part(
    quantity(share, whatIf("New share of the requests for which the service runs this feature")),
    ({ ofServices }) => ofServices.map((part) => `services.${part}.share`),
    (to, [service = "", part = ""]) => [service, to === 0 ? `no ${part}` : `${part} for ${share.print(to)}`],
  ),
  // After `services.*.calls.*.made`, which would match this pattern, too.
  "services.*.made": part(
    quantity(share, whatIf("New share of all calls to the service that are made; the rest fail at once")),
    ({ services }) => Object.keys(services).map((name) => `services.${name}.made`),
    (to, [service = ""]) => [service, madeText(to)],
  ),
  "partners.*.made": part(
    quantity(
      share,
      whatIf("New share of all calls to the external service that are made; the rest fail at once"),
    ),
    ({ partners }) => partners.map((name) => `partners.${name}.made`),
    (to, [partner = ""]) => [partner, madeText(to)],
  ),
};

function madeText(to: number): string {
  return to === 0 ? "no calls" : `${share.print(to)} of the calls made`;
}

/**
 * A setting of parts that the scenario names.
 * @param settings returns the keys of all these settings in a scenario with these names
 * @param text returns the part and its new value, as reports print them
 */
function part<To extends z.ZodType>(
  to: To,
  settings: (custom: CustomNames) => readonly string[],
  text: (to: z.output<To>, names: readonly string[]) => [part: string, text: string],
) {
  return { to, settings, text };
}

type Pattern = keyof typeof NAMED;
/** The type of a pattern's keys: "services.*.servers" with a name for each star. */
type Filled<P extends string> = P extends `${infer Head}*${infer Tail}`
  ? `${Head}${string}${Filled<Tail>}`
  : P;

export const settingOfQueue = (queue: string) => `queues.${queue}.consumers` as const;

/** The key of a named part's setting, split into its pattern and the names of the part and of the service that it calls. */
export interface NamedSetting {
  readonly pattern: Pattern;
  readonly names: readonly string[];
}

/** Splits the key of a setting; undefined for the settings that every scenario has. */
export function namedSetting(set: string): NamedSetting | undefined {
  for (const pattern of Object.keys(NAMED) as Pattern[]) {
    const [, ...names] = expressionOf(pattern).exec(set) ?? [];
    if (names.length > 0) return { pattern, names };
  }
  return undefined;
}

/** Keys of all settings of named parts in a scenario with these names. */
export const namedSettings = (custom: CustomNames): string[] =>
  Object.values(NAMED).flatMap(({ settings }) => settings(custom));

const expressionOf = (pattern: string) =>
  new RegExp(`^${pattern.replaceAll(".", "\\.").replaceAll("*", "(.+)")}$`);

type Settings = typeof SETTINGS & { [P in Pattern as Filled<P>]: (typeof NAMED)[P]["to"] };
type ChangeSchema<More> = {
  [K in keyof Settings]: z.ZodObject<
    { set: z.ZodEnum<{ [L in K]: L }>; to: Settings[K] } & typeof HOW & More,
    z.core.$strict
  >;
}[keyof Settings];
type Change = z.output<ChangeSchema<unknown>>;

const WHEN = {
  at: momentLeaf(whatIf("Time of the change")),
  off: flag(whatIf("Disables the action")).optional(),
};

const HOW = {
  for: positive(
    duration,
    whatIf(
      "Duration of the change, after which the previous value returns; without it, [[the new value stays until the next change]]",
    ),
  ).optional(),
  name: text("Name of the action in reports").optional(),
};

const SET = "The scenario key whose value is changed";

/** For editors, which do not know the names in a scenario: a template that any name fits. The wallet's queue has its own entry. */
function openSetting(pattern: Pattern) {
  const [head = "", ...tails] = pattern.split("*");
  const name = pattern === "queues.*.consumers" ? z.string().regex(/^(?!wallet\.).+$/) : z.string().min(1);
  return leaf(z.templateLiteral([head, ...tails.flatMap((tail) => [name, tail])]), SET, {
    unit: "word",
    example: pattern.replaceAll("*", "a"),
    expected: pattern,
  });
}

/** Changes that operators make during the run, each at a given time. */
export const actionsSchema = (custom: CustomNames | undefined) =>
  z.array(changeOf(custom, WHEN)).prefault([]);

const THROWN = {
  at: momentLeaf(
    whatIf("Time at which operators use this prepared switch; without it, [[never]]"),
  ).optional(),
};

/** Changes that operators have prepared. They have no effect until they are thrown. */
export const switchesSchema = (custom: CustomNames | undefined) =>
  z.array(changeOf(custom, THROWN)).optional();

function changeOf<More extends z.ZodRawShape>(custom: CustomNames | undefined, more: More) {
  const shape = (set: z.ZodType, to: z.ZodType) => z.strictObject({ set, to, ...more, ...HOW });
  const builtIn = Object.entries(SETTINGS).map(([path, to]) => shape(enumLeaf([path], SET), to));
  const named = (Object.keys(NAMED) as Pattern[]).flatMap((pattern) => {
    const { to, settings } = NAMED[pattern];
    const open = custom === undefined ? [shape(openSetting(pattern), to)] : [];
    const [first, ...others] = settings(custom ?? NO_NAMES);
    return first === undefined ? open : [shape(enumLeaf([first, ...others], SET), to), ...open];
  });
  const shapes: readonly unknown[] = [...builtIn, ...named];
  return z.discriminatedUnion("set", shapes as [ChangeSchema<More>, ...ChangeSchema<More>[]]);
}

/** The part that an action changes and its new value, as reports print them. @param requests the name of users' requests in these texts */
export function actionText(action: Change, requests: "shakes" | "requests"): { part: string; text: string } {
  const [part, text] = partAndText(action, requests);
  // Somebody's own system has no sets.
  const isPerSet = requests === "shakes" && namedSetting(action.set)?.pattern === "queues.*.consumers";
  const change = isPerSet ? `${text} per set` : text;
  return { part, text: action.name === undefined ? change : `${change} (${action.name})` };
}

function partAndText({ set, to }: Change, requests: string): [part: string, text: string] {
  switch (set) {
    case "packets.release.rate":
      return ["packets", `${rate.print(to)} released`];
    case "access.admit":
      return ["access servers", `${share.print(to)} of the ${requests} admitted`];
    case "population.shakeGap":
      return ["clients", `pause of ${duration.print(to)} between shakes`];
    case "ladder.byHand":
      return ["degradation", `${to} turned off`];
    case "routes.lines":
      return ["routes", `${to} preferred`];
    case "sets.masked":
      return [to, "masked by hand"];
    default: {
      const { pattern, names } = namedSetting(set) as NamedSetting;
      return (NAMED[pattern].text as (to: number, names: readonly string[]) => [string, string])(to, names);
    }
  }
}
