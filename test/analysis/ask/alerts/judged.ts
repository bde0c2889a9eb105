import type { Labels } from "../../../../src/analysis/ask/alerts/labels.ts";
import type { Metric } from "../../../../src/analysis/ask/alerts/metrics.ts";
import { Metrics } from "../../../../src/analysis/ask/alerts/metrics.ts";
import { Promtool } from "../../../../src/analysis/ask/alerts/promtool.ts";
import { readRules } from "../../../../src/analysis/ask/alerts/rules.ts";
import { inProcess } from "../../../../src/analysis/execute/in-process.ts";
import { windowOf } from "../../../../src/analysis/search/base-run.ts";
import { memoryStore } from "../../../../src/analysis/search/memory-store.ts";
import { Trials } from "../../../../src/analysis/search/trials.ts";
import type { AlertAnswer, AlertsAnswer } from "../../../../src/result/ask/alerts.ts";
import { seedsOf } from "../../../../src/result/seeds.ts";
import { scenarioOf } from "../../../system/laws/small-night.ts";
import { type Answer, asked } from "../asked.ts";

interface Judged extends Answer {
  readonly answer: AlertsAnswer;
  readonly by: Readonly<Record<string, AlertAnswer>>;
}

/** What alerting rules do in a scenario. */
export async function judged(
  scenarioText: string,
  rules: string,
  {
    own,
    saved,
    everyS = [15],
  }: { own?: ReadonlyMap<string, Metric>; saved?: readonly Labels[]; everyS?: readonly number[] } = {},
): Promise<Judged> {
  const scenario = scenarioOf(scenarioText);
  const setup = {
    overrides: [],
    read: () => scenario,
    window: windowOf(scenario),
    seeds: seedsOf(scenario.run.seed, 3),
  };
  const trials = new Trials(setup, { version: "test", store: memoryStore(), executor: inProcess() });
  const alerts = {
    rules: readRules([{ file: "rules.yml", text: rules }]),
    metrics: new Metrics(own),
    saved,
    everyS,
    promtool: new Promtool(),
  };
  const found = await asked("alerts", { trials, scenario, alerts });
  const answer = found.alerts as AlertsAnswer;
  return { ...found, answer, by: Object.fromEntries(answer.rules.map((rule) => [rule.name, rule])) };
}

/** A rule file with recording rules, then an alert for each expression. */
export const rulesFor = (
  alerts: Readonly<Record<string, { expr: string; for?: string }>>,
  records: Readonly<Record<string, string>> = {},
): string =>
  JSON.stringify({
    groups: [
      {
        name: "web",
        rules: [
          ...Object.entries(records).map(([record, expr]) => ({ record, expr })),
          ...Object.entries(alerts).map(([alert, rule]) => ({ alert, ...rule })),
        ],
      },
    ],
  });

/** The share of attempts that end with an error, as nginx counts them. */
export const errorShare = (range: string, labels = ""): string =>
  `sum(rate(nginx_http_requests_total{status=~"5.."${labels}}[${range}])) / sum(rate(nginx_http_requests_total[${range}]))`;
