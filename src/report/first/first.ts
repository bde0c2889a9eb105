import type { Finding } from "../../answer/findings/finding.ts";
import { findingText } from "../../answer/findings/finding-text.ts";
import { findingsOf } from "../../answer/findings/findings.ts";
import { headline } from "../../answer/findings/headline.ts";
import { aboutOf } from "../../answer/first/about.ts";
import { faultGroupsOf } from "../../answer/first/fault-groups.ts";
import { judgementOf } from "../../answer/judgement.ts";
import { joined, plainText } from "../../result/message.ts";
import { answerHeader } from "../answer.ts";
import { html, type Markup } from "../markup.ts";
import { shorten } from "../safe-text.ts";
import { changeAnswer } from "../sections/changes.ts";
import { judge } from "../sections/judgement.ts";
import { sentence } from "../sentence.ts";
import type { View } from "../view.ts";
import { goals } from "./goals.ts";
import { money } from "./money.ts";
import { next } from "./next.ts";
import { parts } from "./parts.ts";
import { picture } from "./picture.ts";
import { published } from "./published.ts";
import { requests } from "./requests.ts";
import { why } from "./why.ts";

const NAME_MAX = 120;
const ABOUT_MAX = 400;
/** Maximum number of findings below the headline. */
const FINDINGS_MAX = 4;

/**
 * The first page: what happened in one sentence and one picture, the causes, and the goals.
 *
 * @param map the map of the system, which stands below the headline
 */
export function first(view: View, map?: Markup): Markup {
  const { result, clock, seeds } = view;
  const { tone } = judgementOf(result);
  const findings = findingsOf(result);
  const faults = faultGroupsOf(result);
  // The headline says that all goals were met, and the picture shows other runs.
  const isShown = (finding: Finding) =>
    finding.kind === "beside" ||
    (finding.kind === "goals" && finding.weight > 0 && finding.partly === undefined);
  const title = headline(result);
  const below = findings
    .filter((finding) => finding.question === "what" && !isShown(finding))
    .filter(({ kind }, i) => i < FINDINGS_MAX || kind === "goals")
    .concat(findings.filter(({ kind }) => kind === "otherSeeds"))
    .map((finding) =>
      finding.kind === "noVerdict" && plainText(finding.why) === plainText(title)
        ? (finding.hint ?? [])
        : findingText(result, finding),
    )
    .filter(({ length }) => length > 0);
  const { before } = view;
  const top =
    before === undefined
      ? html`<header class="top"><p class="kicker"><b>A simulation:</b> <bdi>${shorten(result.scenario.name, NAME_MAX)}</bdi>, ${clock.date()}. <bdi>${shorten(aboutOf(result), ABOUT_MAX)}</bdi></p>
<h1 class="headline ${tone}">${sentence(title, 200)}</h1>
<p class="stand">${seeds.length === 0 ? null : html`${sentence(judge(view), 200)}. `}${sentence(joined(below, " "), 200)}</p>${published(view)}</header>`
      : answerHeader(
          changeAnswer(before, view),
          html`Compared: <bdi>${shorten(result.scenario.name, NAME_MAX)}</bdi>, A before a change, B after it`,
        );
  return html`${top}
${map}
${picture(view, findings, faults)}
<div class="below">${why(view, faults, findings)}${next(view)}${goals(view, faults, findings)}${money(view)}${requests(view)}${parts(view)}</div>`;
}
