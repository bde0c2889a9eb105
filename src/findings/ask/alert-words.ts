import type { AlertAnswer } from "../../result/ask/alerts.ts";
import { durationText } from "../../result/number-text.ts";
import { listText } from "../../result/text/listed.ts";

/** Alerts of the same name, such as a page and a ticket, with the label that tells them apart, or else their place. */
export function withOwnNames(rules: readonly AlertAnswer[]): AlertAnswer[] {
  const byName = Map.groupBy(rules, ({ name }) => name);
  return rules.map((rule) => {
    const same = byName.get(rule.name) ?? [];
    if (same.length === 1) return rule;
    const labels = ["severity", ...Object.keys(rule.labels).sort()];
    const own = labels.find((label) => new Set(same.map((one) => one.labels[label])).size === same.length);
    return {
      ...rule,
      name: `${rule.name} (${own === undefined ? rule.place : `${own} ${rule.labels[own]}`})`,
    };
  });
}

/** "with scrapes every 15 s or 30 s" */
export function scrapesText({ intervals }: AlertAnswer): string {
  const having = intervals.filter(({ verdict }) => verdict === "fires");
  return `with scrapes every ${listText(
    having.map(({ everyMs }) => durationText(everyMs)),
    having.length,
    "or",
  )}`;
}
