import { inComment } from "../scenario/write/yaml-comment.ts";
import type { QueueAdvice, QueueKeys } from "./queue-advice.ts";
import type { Obstacle, QueueAutoscaler } from "./queue-autoscalers.ts";

/** Lines that say what to write into the user's file. The indented lines are YAML. */
export function queueAdviceLines(all: readonly QueueAdvice[], file: string): string[] {
  const lines = all.flatMap((advice) => [
    ...adviceLines(advice, file),
    ...(advice.kind === "none" ? [] : leftOutLines(advice.autoscaler)),
  ]);
  const hasNumbers = all.some(({ kind }) => kind !== "none" && kind !== "same");
  // Names and keys of manifests may contain line breaks.
  return [...lines, ...(hasNumbers ? [CONSUMERS_PER_POD] : [])].map(inComment);
}

const CONSUMERS_PER_POD =
  "These numbers assume one consumer per pod. If a pod runs N consumers, multiply min and max by N, and divide backlog by N.";

function adviceLines(advice: QueueAdvice, file: string): string[] {
  const { name, type, workload } = advice.autoscaler;
  const subject = `ScaledObject ${name} (${type}, scales ${workload})`;
  if (advice.kind === "none")
    return [`${subject} gives no queue an autoscaler: ${obstacleText(advice.why)}.`];
  const members = membersOf(advice.keys);
  if (advice.kind === "define")
    return [
      `${subject} is not used, because no queue in ${file} is clearly its own. ${advice.hasRequests ? "Add" : "First import metrics, or write `requests`. Then add"} this line below \`queues:\`, and publish to that queue. If you already have the queue, give it this name instead, and import again:`,
      `  ${advice.queue}: {${members.join(", ")}}`,
    ];
  const queue = `queues.${advice.queue} in ${file}`;
  const divided = advice.sets === 1 ? "" : `, with its pods divided among ${advice.sets} sets`;
  const yaml = members.map((member) => `    ${member}`);
  switch (advice.kind) {
    case "add":
      return [`${subject} is not used yet. Set these keys of ${queue}${divided}:`, ...yaml];
    case "differs":
      return [
        `${subject} differs from ${queue}, whose values are used. The manifest says${divided}:`,
        ...yaml,
      ];
    case "same":
      return [`${subject} agrees with ${queue}.`];
  }
}

function obstacleText(why: Obstacle): string {
  switch (why.obstacle) {
    case "paused":
      return "it is paused, so set a fixed number of `consumers`";
    case "status":
      return "the status of its HorizontalPodAutoscaler says that it does not work. If that was brief, save it again";
    case "field":
      return `its ${why.path} does not give a backlog per pod`;
  }
}

function membersOf({ consumers, scaling: { min, max, backlog }, startS }: QueueKeys): string[] {
  const count = typeof consumers === "object" ? `{all: ${consumers.all}}` : consumers;
  return [
    ...(count === undefined ? [] : [`consumers: ${count}`]),
    `scaling: {min: ${min}, max: ${max}, backlog: ${backlog}}`,
    ...(startS === undefined ? [] : [`start: {takes: ${startS}s}`]),
  ];
}

function leftOutLines({ name, leftOut, hasOtherTriggers }: QueueAutoscaler): string[] {
  const parts = [...leftOut, ...(hasOtherTriggers ? ["other triggers that scale the same pods"] : [])];
  return parts.length === 0
    ? []
    : [`A queue has no keys for these settings of ${name}: ${parts.join(", ")}.`];
}
