import { faultWords } from "../../findings/first-screen/fault-words.ts";
import { mentions } from "../../findings/run/mentions.ts";
import { hasTrait, type WithTrait } from "../../result/fault-traits.ts";
import { percentText } from "../../result/number-text.ts";
import { timeOfDay } from "../../result/text/clock-text.ts";
import { listText } from "../../result/text/listed.ts";
import { activeFaults } from "../../scenario/names.ts";
import { grayText } from "../../scenario/parts/fault-texts.ts";
import { faultTarget, faultText, wordsOf } from "../../scenario/parts/faults.ts";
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

/** Faults get their time if the scenario has others that these words would fit. */
export function disturbanceWords(
  { kind, faults, atMs, isOneOfSeveral }: Omit<Disturbance, "lastsMs">,
  scenario: Scenario,
): DisturbanceWords {
  const [first] = faults;
  if (kind === "rush" || first === undefined) {
    const one = `the spike${isOneOfSeveral ? ` at ${timeOfDay(scenario.run.from, atMs)}` : ""}`;
    return { one, happens: `${one} lasts`, lasts: `${one} lasts` };
  }
  const isOne = faults.every((fault) => faultNoun(fault, scenario).one === faultNoun(first, scenario).one);
  const words: FaultPhrases = isOne
    ? namedFault(first, scenario, faults)
    : { one: `the ${faults.length} faults`, happens: "the faults last" };
  const isRepeated = activeFaults(scenario).some(
    (other) =>
      other.at !== first.at &&
      (!isOne || namedFault(other, scenario).one === namedFault(first, scenario).one),
  );
  const isOwn = scenario.faults.includes(first);
  const at = (isOwn || !isOne) && isRepeated ? ` at ${timeOfDay(scenario.run.from, first.at)}` : "";
  const one = `${words.one}${at}`;
  // A restart or a crash is no state that could last, and "late for 5 s" would read as a delay.
  const isState =
    faults.length === 1 &&
    first.name === undefined &&
    !hasTrait(first, "restarts servers", "stops replica", "degrades calls");
  return {
    one,
    happens: words.happens,
    lasts: isState ? `${words.stays ?? words.happens}${at} for` : `${one} ${isOne ? "lasts" : "last"}`,
  };
}

/** Words for a fault, or for several alike, with the parts that they hit: "the loss of servers (stock)", "the fault “failover” (db)". */
export function namedFault(first: Fault, scenario: Scenario, all: readonly Fault[] = [first]): FaultPhrases {
  const isNamed = first.name !== undefined && all.every(({ name }) => name === first.name);
  const words = { ...faultNoun(first, scenario), ...(isNamed && { one: `the fault “${first.name}”` }) };
  const parts = [...new Set(all.map((fault) => faultTarget(fault).part))].filter(
    (part) => !mentions(words.one, part),
  );
  return parts.length === 0 ? words : { ...words, one: `${words.one} (${listText(parts)})` };
}

/** How slow a single slow service is: "3 times slower than normal". Undefined for other faults. */
export function slowdownText([fault, ...others]: readonly Fault[]): string | undefined {
  if (others.length > 0 || fault === undefined || !hasTrait(fault, "degrades servers", "degrades partner"))
    return undefined;
  return fault.slower === undefined && fault.delay === undefined ? undefined : grayText(fault);
}

export function faultNoun(fault: Fault, { services }: Scenario): FaultPhrases {
  const { part } = faultTarget(fault);
  const incident = { kind: fault.kind, text: faultText(fault), words: wordsOf(fault) };
  const words = faultWords(incident, fault);
  if (!hasTrait(fault, "degrades servers", "degrades partner"))
    return { one: `the ${words.one}`, happens: words.happens.replace("*", () => part) };
  // Services and partners have names of their own, which need no article.
  const hit = hasTrait(fault, "degrades servers") ? (fault.servers ?? affectedShardCount(fault)) : undefined;
  if (!hasTrait(fault, "degrades servers") || hit === undefined)
    return { one: `the ${words.one} ${part}`, ...grayPhrases(fault, part) };
  const unit = fault.servers !== undefined ? "server" : shardNoun(services?.[fault.service]);
  const { one, many } = faultWords(incident, fault, unit);
  return hit === 1
    ? { one: `the ${one} of ${part}`, ...grayPhrases(fault, `a ${unit} of ${part}`) }
    : { one: `the ${many} of ${part}`, ...grayPhrases(fault, `more than one ${unit} of ${part}`) };
}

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
