import { planOfRung, type Rung } from "../../../../scenario/rungs.ts";
import type { ValidDraft } from "../draft.ts";
import { fieldsAt } from "../fields/schema-fields.ts";
import type { Section } from "./panel.ts";

const TRIGGERS: Readonly<Record<Rung["also"][number]["trigger"], string>> = {
  queueWait: "waiting time",
  failures: "error rate",
  queueDepth: "queue length",
};

const thresholds = (metric: string) => ({ on: `Turn off at ${metric}`, off: `Turn on below ${metric}` });

/** The thresholds of the degradation rules that watch a service, or turn off one of its features. */
export const degradationSections = (draft: ValidDraft, service: string): Section[] =>
  draft.scenario.ladder.rungs.flatMap((rung, i) => {
    const { parts, watched } = planOfRung(rung, draft.scenario);
    const isWatched = watched?.kind === "service" && watched.name === service;
    if (!isWatched && !parts.some((part) => part.service === service)) return [];
    const path = ["ladder", "rungs", i];
    return {
      title: `Degradation rule: ${rung.name}`,
      fields: [
        ...(rung.on === undefined ? [] : fieldsAt(draft, path, thresholds("utilisation"))),
        ...rung.also.flatMap(({ trigger }, j) =>
          fieldsAt(draft, [...path, "also", j], thresholds(TRIGGERS[trigger])),
        ),
      ],
      note: isWatched || watched === undefined ? undefined : `The rule watches ${watched.name}.`,
    };
  });
