import type { AnswerFinding } from "../../findings/run/answer-text.ts";
import type { AskResult } from "../../result/ask/asked.ts";
import type { Result } from "../../result/result.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import type { SoFarOptions, SurveyOptions } from "../failures/survey.ts";
import type { FixOptions } from "../failures/weak-points.ts";
import type { Try } from "../search/trial-records.ts";
import type { Trials } from "../search/trials.ts";
import type { AlertInputs } from "./alerts/alerts.ts";

/** What a question is answered with. */
export interface Experiment {
  readonly trials: Trials;
  readonly scenario: Scenario;
  /** Returns the command that runs the scenario with these overrides, by default with its first seed. */
  readonly commandOf: (overrides: readonly string[], seed?: string) => string;
  /** The notes on the scenario's file that belong to the answer of its run. */
  readonly notes?: Result["notes"];
  /** The unchanged run, if hongbao chose its scale. */
  readonly chosenRun?: Result | undefined;
  /** The alerting rules, for the question on alerts. */
  readonly alerts?: AlertInputs | undefined;
  /** For the question on failures. */
  readonly survey?: SurveyOptions;
  /** With these options, `onPreliminary` also takes a survey while it goes on. */
  readonly surveySoFar?: Omit<SoFarOptions, "take">;
  /** Without these options, the question on failures searches for no changes. */
  readonly fixes?: FixOptions | undefined;
  /** Takes the first part of an answer, before a search completes it. */
  readonly onPreliminary?: (found: AskResult) => Promise<void>;
}

/** What a question's experiments have shown, with their runs and the data for programs. */
export interface AnswerDetails {
  readonly tone: AskResult["tone"];
  /** The most important one first: it is the headline. */
  readonly findings: readonly AnswerFinding[];
  /** In place of findings, for an answer that is a table and does not rest on the scenario's own run. */
  readonly headline?: string;
  readonly tries: readonly Try[];
  /** For `why` and `cure`: the unchanged run, with the causes or fixes that were found. */
  readonly explained?: Result;
  readonly more?: Pick<
    AskResult,
    | "search"
    | "causes"
    | "cures"
    | "untried"
    | "room"
    | "duration"
    | "edge"
    | "plan"
    | "settings"
    | "guesses"
    | "alerts"
    | "failures"
  >;
}
