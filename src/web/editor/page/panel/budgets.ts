import { BUDGET_FIGURES, type BudgetFigureName } from "../../../../result/figures/budget-figures.ts";
import type { JsonRecord } from "../../../../result/resolved.ts";
import { recoveryStart } from "../../../../scenario/budgets/budget-span.ts";
import { faultNames, isLeftOut } from "../../../../scenario/names.ts";
import { partsInUse } from "../../../../scenario/reasoning/tested/parts-in-use.ts";
import { reportedSteps } from "../../../../scenario/steps.ts";
import { identifierOf, unusedName } from "../changes/names.ts";
import { renameId } from "../changes/rename-part.ts";
import type { ValidDraft } from "../draft.ts";
import { type Button, checkbox, type Field, removal } from "../fields/controls.ts";
import { fieldAt, writeKey } from "../fields/schema-fields.ts";
import { lengthText } from "../run-clock.ts";
import { allKeys, type Panel } from "./panel.ts";

/** The keys of a goal that are in sight, if its figure has them. */
const LABELS = {
  min: "At least",
  max: "At most",
  quantile: "Percentile",
  step: "Request type",
  of: "Component",
  queue: "Queue",
  fault: "After the fault",
};

function newGoal(
  { scenario }: ValidDraft,
  label: string,
  figure: BudgetFigureName,
  keys: JsonRecord,
): Button {
  const id = unusedName(
    scenario.budgets.map((budget) => budget.id),
    figure,
  );
  return {
    label,
    hint: BUDGET_FIGURES[figure].meaning,
    opens: `budgets/${id}`,
    edit: (file) => file.add(["budgets"], { id, figure, ...keys }),
  };
}

export const databaseGoals = (draft: ValidDraft, of: string): Button[] => [
  newGoal(draft, "RTO", "rto", { of, max: "1min" }),
  newGoal(draft, "RPO", "rpo", { of, max: "5s" }),
  newGoal(draft, "Lost writes", "lostWrites", { of, max: 0 }),
  newGoal(draft, "Replication lag", "lag", { of, max: "5s" }),
];

const RECOVERY_MS = 120_000;

/** The recovery from the last fault that leaves time for it. Its limit must end before the run ends. */
function recoveryGoals(draft: ValidDraft): Button[] {
  const { scenario } = draft;
  return faultNames(scenario)
    .flatMap((fault) => {
      const startMs = isLeftOut(scenario, fault) ? undefined : recoveryStart({ fault }, scenario);
      if (typeof startMs !== "number") return [];
      const maxMs = Math.min(RECOVERY_MS, 1000 * Math.ceil((scenario.run.to - startMs) / 1000) - 1000);
      return maxMs > 0
        ? newGoal(draft, "Recovery", "recovery", { fault, good: "95%", max: lengthText(maxMs) })
        : [];
    })
    .slice(-1);
}

export function goalsPanel(draft: ValidDraft): Panel {
  const { scenario, file } = draft;
  const [database] = file.keys("databases");
  const [queue] = partsInUse(scenario).queues;
  const offered = [
    newGoal(draft, "Availability", "availability", { min: "99.9%" }),
    newGoal(draft, "Latency", "latency", { step: reportedSteps(scenario)[0]?.name, max: "1s" }),
    ...recoveryGoals(draft),
    ...(queue === undefined ? [] : [newGoal(draft, "Age of messages", "queueAge", { queue, max: "1min" })]),
    ...(database === undefined ? [] : databaseGoals(draft, database)),
  ];
  const goals = scenario.budgets.map(({ id }, i) => {
    const limits = Object.entries({ min: "≥", max: "≤" }).flatMap(([key, sign]) => {
      const limit = file.value(["budgets", i, key]);
      return limit === undefined ? [] : `${sign} ${limit}`;
    });
    return {
      label: [id, ...limits].join(" "),
      opens: `budgets/${id}`,
      remove: removal((file) => file.remove(["budgets", i])),
    };
  });
  return {
    name: "Budgets",
    kind: "",
    path: ["budgets"],
    sections: [
      { title: "Add a budget", buttons: offered },
      { title: "Budgets of this system", buttons: goals },
    ],
  };
}

export function goalPanel(draft: ValidDraft, id: string): Panel | undefined {
  const index = draft.scenario.budgets.findIndex((one) => one.id === id);
  const goal = draft.scenario.budgets[index];
  if (goal === undefined) return undefined;
  const path = ["budgets", index];
  const unusual = BUDGET_FIGURES[goal.figure].better === "more" ? "max" : "min";
  const fields = Object.entries(LABELS)
    .filter(([key]) => (key === unusual ? goal[unusual] : draft.schemaAt([...path, key])) !== undefined)
    .map(([key, label]) => fieldAt(draft, [...path, key], label));
  const steps = draft.file.items(...path, "steps");
  const stepField = ({ name }: { name: string }): Field =>
    checkbox(name, steps.includes(name), (isOn) => {
      const chosen = isOn ? [...steps, name] : steps.filter((step) => step !== name);
      return {
        edit: (file) => writeKey(file, draft, [...path, "steps"], chosen.length > 0 ? chosen : undefined),
      };
    });
  return {
    name: id,
    kind: `Budget: ${goal.figure}`,
    path,
    remove: removal((file) => file.remove(path)),
    rename(typed) {
      const next = identifierOf(typed, "budget");
      return {
        opens: `budgets/${next}`,
        edit(file) {
          if (file.isInherited(path)) file.setWhole(["budgets"], file.items("budgets"));
          renameId(file, "budgets", id, next);
        },
      };
    },
    sections: [
      { title: "Settings", fields },
      {
        title: "Only for these request types",
        fields: "steps" in goal ? reportedSteps(draft.scenario).map(stepField) : [],
      },
      { title: "Other budgets", buttons: [{ label: "All budgets", opens: "budgets" }] },
      allKeys(draft, path),
    ],
  };
}
