import { badReference, contradiction, type Finding, type KeyPath } from "../finding.ts";
import { allFailures, type Failure, failuresNamed } from "../reasoning/failures/catalogue.ts";
import { FAILURE_GROUPS } from "../reasoning/failures/modes.ts";
import { GATE_MODES, gateEntries } from "../reasoning/failures/required.ts";
import type { Scenario } from "../scenario.ts";

/** Each entry of the gate must name a failure of this system, or it would pass untested. The rest of the scenario must be valid. */
export function checkFailures(scenario: Scenario): Finding[] {
  if (scenario.failures === undefined) return [];
  const entries = gateEntries(scenario.failures);
  if (entries.length === 0)
    return [contradiction(["failures"], "a failure in survive or contain, such as survive: [server]")];
  const all = allFailures(scenario);
  const risks = new Set<Failure>();
  return entries.flatMap(({ pattern, path, accepted }) => {
    const named = failuresNamed(all, pattern, GATE_MODES);
    if (named.length === 0) return unknownFailure(all, pattern, path);
    if (accepted === undefined) return [];
    const twice = named.find((failure) => risks.has(failure));
    for (const failure of named) risks.add(failure);
    return twice === undefined ? [] : contradiction(path, `only one accepted risk for ${twice.id}`);
  });
}

/** Names the first segment that is wrong. */
function unknownFailure(all: readonly Failure[], pattern: string, path: KeyPath): Finding {
  const segments = pattern.split("/");
  const [group = "", part = "*"] = segments;
  const ofGroup = all.filter((failure) => failure.group === group);
  const ofPart = failuresNamed(
    ofGroup,
    `${group}/${part}`,
    ofGroup.map(({ mode }) => mode),
  );
  const [at, what, names] =
    ofGroup.length === 0
      ? [0, "name of a group that this system has", all.map((failure) => failure.group)]
      : ofPart.length === 0
        ? [1, `name of a component after ${group}/`, ofGroup.map((failure) => failure.part)]
        : [2, `name of a mode after ${group}/${part}/`, ofPart.map(({ mode }) => mode)];
  const finding = badReference(path, segments[at] ?? "", what, [...new Set(names)], []);
  // A group that the system lacks is no misspelling of another group.
  const nearest =
    at === 0 && FAILURE_GROUPS.some((known) => known === group) ? undefined : finding.complaint.suggestion;
  const suggestion = nearest && segments.slice(0, 3).toSpliced(at, 1, nearest).join("/");
  return { ...finding, complaint: { ...finding.complaint, suggestion } };
}
