/** A random system. It depends only on its number, and not on any rule of scale, so that two builds can be compared on the same systems. */

import { range } from "d3-array";
import { stringify } from "yaml";
import { autoscaledSystemOf } from "./autoscaled.ts";
import { databaseOf, itemOf, partnerOf, queueOf, setsOf } from "./backends.ts";
import { type Budget, budgetsOf } from "./budgets.ts";
import { diceOf } from "./dice.ts";
import { type Fault, faultsOf } from "./faults.ts";
import { type Outline, outlineOf, type Section } from "./outline.ts";
import { servicesOf } from "./services.ts";
import { settingsOf } from "./settings/families.ts";
import type { Draft } from "./settings/settings.ts";
import { addShortEvents } from "./short-events.ts";
import { tieredSystemOf } from "./tiers.ts";
import { percent, perSecond } from "./values.ts";

export interface System {
  readonly number: number;
  /** The scenario file. */
  readonly text: string;
  readonly faults: readonly Fault[];
  readonly budgets: readonly Budget[];
}

/** Broad systems have components of all kinds, and those from 20000 also the settings of real software. */
function draftOf(number: number): Pick<Draft, "sections" | "faults" | "budgets"> {
  if (number >= 40_000) return autoscaledSystemOf(number);
  return number >= 10_000 && number < 20_000 ? tieredSystemOf(number) : broadSystemOf(number);
}

export function systemOf(number: number): System {
  const { sections, faults: long, budgets } = draftOf(number);
  // Short events are placed within the usual minute.
  const faults = [...long, ...("run" in sections ? [] : addShortEvents(number, sections))];
  const head = { version: 1, name: `Random system ${number}`, defaults: "neutral", run: { to: "60s" } };
  const text = stringify({ ...head, ...sections, faults, budgets }, { aliasDuplicateObjects: false });
  return { number, text, faults, budgets };
}

function broadSystemOf(number: number): Draft {
  const families = settingsOf(number);
  const wishes = families.map((family) => family.wishes(diceOf(number, `wishes of ${family.name}`)));
  const outline = outlineOf(number, Object.assign({}, ...wishes));
  const faults = faultsOf(outline);
  const sections = { ...placesOf(outline), ...usersOf(outline), ...componentsOf(outline) };
  const draft = { outline, sections, faults, budgets: budgetsOf(outline, faults) };
  for (const family of families) family.add(draft, diceOf(number, family.name));
  return draft;
}

function placesOf({ number, has, eastShare, dataCentres }: Outline): Section {
  const { pick } = diceOf(number, "places");
  const campuses = (prefix: string) => range(1, dataCentres + 1).map((index) => `${prefix}${index}`);
  const east = { id: "east", users: percent(eastShare), campuses: campuses("e") };
  if (!has.regions) return { regions: [east] };
  const between = ["east", "west"];
  return {
    regions: [east, { id: "west", users: percent(1 - eastShare), campuses: campuses("w") }],
    lines: [
      { id: "main", between, bandwidth: "2Gbps", delay: "20ms" },
      { id: "backup", between, bandwidth: pick("100Mbps", "500Mbps", "1Gbps"), delay: "40ms" },
    ],
    routes: [{ id: "route", between, lines: ["main", "backup"] }],
    access: { elsewhere: pick("3s", "8s") },
  };
}

/** Two request types, each with a steady rate and one spike. */
function usersOf({ number, has, looksRps, buysRps }: Outline): Section {
  const { pick } = diceOf(number, "users");
  const steadyShare = pick(0.25, 0.4, 0.55);
  const rampS = pick(1, 5, 10);
  const topEndS = rampS + pick(12, 20, 28);
  const curveOf = (peakRps: number): Section => {
    const top = perSecond((1 - steadyShare) * peakRps);
    const frames = [
      { after: "0s", rate: "0/s" },
      { after: `${rampS}s`, rate: top },
      { after: `${topEndS}s`, rate: top },
      { after: `${topEndS + 5}s`, rate: "0/s" },
    ];
    return {
      background: [{ rate: perSecond(steadyShare * peakRps) }],
      rounds: [{ name: "spike", at: "10s", frames }],
    };
  };
  // Only a request that needs no row of an item can avoid a masked set.
  const home = has.sets && !has.item ? "new" : undefined;
  return {
    client: { retries: pick(0, 0, 1, 2) },
    traffic: { look: curveOf(looksRps), buy: curveOf(buysRps) },
    requests: { look: { does: [{ call: "web/look" }] }, buy: { home, does: [{ call: "web/buy" }] } },
  };
}

function componentsOf(outline: Outline): Section {
  const { has } = outline;
  const sections: Section = { services: servicesOf(outline) };
  if (has.sets) sections.sets = setsOf(outline);
  if (has.item) sections.items = { seat: itemOf(outline) };
  if (has.db) sections.databases = { db: databaseOf(outline) };
  if (has.partner) sections.partners = { partner: partnerOf(outline) };
  if (has.queue) sections.queues = { jobs: queueOf(outline) };
  if (has.rule) sections.ladder = ladderOf(outline);
  return sections;
}

function ladderOf({ number }: Outline): Section {
  const { pick } = diceOf(number, "rule");
  const rule = { name: "lean", gives: "web/extra", on: pick("80%", "90%"), off: pick("30%", "45%") };
  return { window: pick("2s", "5s"), rungs: [rule] };
}
