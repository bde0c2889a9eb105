import { faultWords } from "../../findings/first-screen/fault-words.ts";
import { mentions } from "../../findings/run/mentions.ts";
import { hasTrait, type WithTrait } from "../../result/fault-traits.ts";
import { percentText } from "../../result/number-text.ts";
import { timeOfDay } from "../../result/text/clock-text.ts";
import { listText } from "../../result/text/listed.ts";
import { activeFaults } from "../../scenario/names.ts";
import { grayText } from "../../scenario/parts/fault-texts.ts";
import { faultTarget, faultText } from "../../scenario/parts/faults.ts";
import type { Fault, Scenario } from "../../scenario/scenario.ts";
import { affectedShardCount, shardNoun } from "../../scenario/services/shards.ts";
import type { Disturbance } from "./disturbance.ts";

interface FaultPhrases {
  /** A noun: "the slow service db". */
  readonly one: string;
  /** Text that fits after "how long": "db is slow". */
  readonly happens: string;
  /** Text that fits before a duration, if `happens` does not: "db stays slow". */
  readonly stays?: string;
}

/** Words for a disturbance. */
export interface DisturbanceWords extends FaultPhrases {
  /** Text that fits between "if" and a duration: "db stays slow for", "the spike lasts". */
  readonly lasts: string;
}

/** Names a spike, or faults that begin and end together. The name includes the time if it would fit another disturbance of the scenario, too. */
export function disturbanceWords(
  { kind, faults, atMs, isOneOfSeveral }: Omit<Disturbance, "lastsMs">,
  scenario: Scenario,
): DisturbanceWords {
  const [first] = faults;
  if (kind === "rush" || first === undefined) {
    const spike = isOneOfSeveral ? `the spike${timeText(scenario, atMs)}` : "the spike";
    return { one: spike, happens: `${spike} lasts`, lasts: `${spike} lasts` };
  }

  const faultsAtOtherTimes = activeFaults(scenario).filter((other) => other.at !== first.at);
  const areAlike = faults.every((fault) => faultNoun(fault, scenario).one === faultNoun(first, scenario).one);
  if (!areAlike) {
    const time = faultsAtOtherTimes.length > 0 ? timeText(scenario, first.at) : "";
    const noun = `the ${faults.length} faults${time}`;
    return { one: noun, happens: "the faults last", lasts: `${noun} last` };
  }

  const isAmbiguous = faultsAtOtherTimes.some(
    (other) => namedFault(other, scenario).one === namedFault(first, scenario).one,
  );
  const time = isAmbiguous && scenario.faults.includes(first) ? timeText(scenario, first.at) : "";
  const { one, happens, stays = happens } = namedFault(first, scenario, faults);
  const noun = `${one}${time}`;
  // "db stays slow for 5 s" needs a state that lasts. A restart or a crash is none, and "late for 5 s" would read as a delay.
  const isState =
    faults.length === 1 &&
    first.name === undefined &&
    !hasTrait(first, "restarts servers", "stops replica", "degrades calls");
  return { one: noun, happens, lasts: isState ? `${stays}${time} for` : `${noun} lasts` };
}

const timeText = ({ run }: Scenario, atMs: number): string => ` at ${timeOfDay(run.from, atMs)}`;

/** Words for a fault, or for several alike, with the components that they hit: "the loss of servers (stock)", "the fault “failover” (db)". */
export function namedFault(first: Fault, scenario: Scenario, all: readonly Fault[] = [first]): FaultPhrases {
  const isNamed = first.name !== undefined && all.every(({ name }) => name === first.name);
  const words = faultNoun(first, scenario);
  const noun = isNamed ? `the fault “${first.name}”` : words.one;
  const components = new Set(all.map((fault) => faultTarget(fault).part));
  const unmentioned = [...components].filter((component) => !mentions(noun, component));
  return { ...words, one: unmentioned.length === 0 ? noun : `${noun} (${listText(unmentioned)})` };
}

/** How slow a single slow service is: "3 times slower than normal". Undefined for other faults. */
export function slowdownText([fault, ...others]: readonly Fault[]): string | undefined {
  if (others.length > 0 || fault === undefined || !hasTrait(fault, "degrades servers", "degrades partner"))
    return undefined;
  return fault.slower === undefined && fault.delay === undefined ? undefined : grayText(fault);
}

/** Words for one fault by its kind, without the name that the file may give it. */
export function faultNoun(fault: Fault, { services }: Scenario): FaultPhrases {
  const { part } = faultTarget(fault);
  const incident = { kind: fault.kind, text: faultText(fault) };
  const words = faultWords(incident, fault);
  if (!hasTrait(fault, "degrades servers", "degrades partner"))
    return { one: `the ${words.one}`, happens: words.happens.replace("*", () => part) };
  // Services and partners have names of their own, which need no article.
  const hitCount = hasTrait(fault, "degrades servers")
    ? (fault.servers ?? affectedShardCount(fault))
    : undefined;
  if (!hasTrait(fault, "degrades servers") || hitCount === undefined)
    return { one: `the ${words.one} ${part}`, ...grayPhrases(fault, part) };
  const unit = fault.servers !== undefined ? "server" : shardNoun(services?.[fault.service]);
  const { one, many } = faultWords(incident, fault, unit);
  return hitCount === 1
    ? { one: `the ${one} of ${part}`, ...grayPhrases(fault, `a ${unit} of ${part}`) }
    : { one: `the ${many} of ${part}`, ...grayPhrases(fault, `more than one ${unit} of ${part}`) };
}

/** Words for a gray failure, in which a component is up, but slow, silent or failing. */
function grayPhrases(
  fault: Extract<Fault, WithTrait<"degrades servers" | "degrades partner">>,
  subject: string,
): Omit<FaultPhrases, "one"> {
  const { silent, delay, failures = 1 } = fault;
  if (silent === 1) return { happens: `${subject} does not respond` };
  if (delay !== undefined || ("slower" in fault && fault.slower !== undefined))
    return { happens: `${subject} is slow`, stays: `${subject} stays slow` };
  const share = failures > 0 && failures < 1 ? ` ${percentText(failures)} of its calls` : "";
  return { happens: `${subject} fails${share}` };
}
