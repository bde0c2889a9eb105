/** Before release 0.58, these members were stored only as a part of a text. Each function reads the text if the member is absent. */
import { scenarioList, textMember } from "../resolved.ts";
import type { Goal, Incident, Result } from "../result.ts";

/** The name that the scenario gives a fault, or "". */
export function ownFaultName(result: Result, { name, text }: Incident): string {
  if (name !== undefined) return name;
  const names = scenarioList(result, "faults").map((fault) => textMember(fault, "name"));
  return names.find((own) => own !== "" && (text === own || text.endsWith(` (${own})`))) ?? "";
}

/** A fault's text without its own name. */
export function faultKindText(result: Result, incident: Incident): string {
  const { name, text, kindText = text } = incident;
  return name === undefined ? text.replace(` (${ownFaultName(result, incident)})`, "") : kindText;
}

/** Whether the reason why a budget is unsettled is about this component. */
export const isUnsettledAbout = ({ unsettled, unsettledAbout }: Goal, name: string): boolean =>
  (unsettledAbout ?? unsettled?.split(" ") ?? []).includes(name);
