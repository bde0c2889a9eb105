import type { AskResult } from "../../result/ask/asked.ts";
import { listText } from "../../result/listed.ts";
import { html, type Markup, raw } from "../markup.ts";
import { withNbsp } from "../words.ts";

type Plan = NonNullable<AskResult["plan"]>;
type Switch = Plan["switches"][number];

const DOES = { helps: ["✓", "Set"], harms: ["✗", "Do not use"] } as const;

/** A plan for operators: switches that help, with the time until which they do, and switches to avoid. */
export function planSheet(plan: Plan): Markup {
  const switchesThat = (does: Switch["does"]) =>
    plan.switches.filter((preparedSwitch) => preparedSwitch.does === does);
  const idle = switchesThat("nothing").map(({ text }) => text);
  const { harmless = [] } = plan;
  return html`${plan.isWorseTogether === true ? html`<p><strong>Begin with the first switch.</strong> If it is set in time, it helps more than all of them together.</p>` : null}<ol class="switches">${[...switchesThat("helps"), ...switchesThat("harms")].map((preparedSwitch) => row(plan, preparedSwitch))}</ol>
${harmless.length === 0 ? null : html`<p>No goal is missed after ${listText(harmless, 8, "or")} alone.</p>`}
${idle.length === 0 ? null : html`<p>No clear effect: ${withNbsp(listText(idle, 20))}.</p>`}`;
}

function row(plan: Plan, preparedSwitch: Switch): Markup {
  const [sign, word] = DOES[preparedSwitch.does === "harms" ? "harms" : "helps"];
  const against = preparedSwitch.against ?? [];
  // A switch that does harm may help at another time.
  const from = preparedSwitch.from ?? (preparedSwitch.does === "harms" ? plan.at : undefined);
  return html`<li class="${preparedSwitch.does}"><b><span aria-hidden="true">${sign}</span> ${word}</b>
<div><strong>${withNbsp(preparedSwitch.text)}</strong>${from === undefined ? null : html`, from ${from} on`}${preparedSwitch.back === undefined ? null : html`, ${preparedSwitch.does === "harms" ? "until" : "and switch it back at"} ${preparedSwitch.back}`}
<p>${withNbsp(preparedSwitch.effect)}${against.length === 0 ? null : html`<br>against ${listText(against, 8)}`}</p></div>
${preparedSwitch.does === "helps" ? usefulTime(plan, preparedSwitch) : null}</li>
`;
}

/** The time until which a switch helps, in words and as a bar from the first fault to the end of the run. */
function usefulTime({ at, to }: Plan, { keepsUntil, helpsUntil }: Switch): Markup | null {
  const last = keepsUntil ?? helpsUntil;
  if (last === null) return null;
  const shareOf = (time: string | null) =>
    time === null || to === undefined ? 0 : secondsAfter(at, time) / Math.max(1, secondsAfter(at, to));
  const half =
    keepsUntil === null
      ? html`<br>for half of this effect`
      : helpsUntil === null || helpsUntil === last
        ? null
        : html`<br>half as effective at ${helpsUntil}`;
  return html`<p class="until">by <strong>${last}</strong>${half}${to === undefined ? null : bar(shareOf(keepsUntil), shareOf(helpsUntil))}</p>`;
}

const [WIDTH, HEIGHT] = [160, 12];

function bar(keeps: number, helps: number): Markup {
  const part = (share: number, colour: string) =>
    `<rect width="${Math.round(WIDTH * Math.min(1, share))}" height="${HEIGHT}" fill="var(${colour})"/>`;
  return raw(
    `<svg viewBox="0 0 ${WIDTH} ${HEIGHT}" preserveAspectRatio="none" aria-hidden="true">${part(1, "--grid")}${part(helps, "--ok")}${part(keeps, "--good")}</svg>`,
  );
}

/** Seconds between two times of day, also over midnight. */
function secondsAfter(from: string, time: string): number {
  const [a, b] = [from, time].map((text) => {
    const [hours = 0, minutes = 0, seconds = 0] = text.split(":").map(Number);
    return 3600 * hours + 60 * minutes + seconds;
  }) as [number, number];
  return (b - a + 86_400) % 86_400;
}
