import { durationText } from "../result/number-text.ts";
import { inComment } from "../scenario/write/yaml-comment.ts";
import type { Imported } from "./import-system.ts";
import { yamlWord } from "./scenario-text.ts";

/** Steps of the limit that a goal gets: 1, 2 and 5 times a power of ten. */
const STEPS = [1, 2, 5, 10];
/** The limit is at least this multiple of the measured mean. */
const SPARE = 2;

/** The text of NAME.yaml, which import creates once: it extends the measured file, and has goals. */
export function ownFileText(name: string, { main }: Pick<Imported, "main">): string {
  return `# Edit this file: hongbao import created it once, and never changes it. Its values override those in ${inComment(name)}.measured.yaml.
version: 1
extends: ${yamlWord(`${name}.measured.yaml`)}
${main === undefined ? "" : goalsText(main)}`;
}

function goalsText({ request, latencyMs }: NonNullable<Imported["main"]>): string {
  const answered = "  - {id: answered, figure: availability, min: 99%}";
  const power = 10 ** Math.floor(Math.log10(Math.max(1, SPARE * latencyMs)));
  const step = STEPS.find((each) => each * power >= SPARE * latencyMs) ?? 10;
  const fast = `  - {id: fast, figure: meanLatency, step: ${request}, clock: service, max: ${step * power}ms}    # measured: ${durationText(latencyMs)}`;
  return `
traffic: {load: 1}                # 2: twice the measured traffic

budgets:
${latencyMs === 0 ? answered : `${answered}\n${fast}`}
`;
}
