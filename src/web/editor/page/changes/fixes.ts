import type { EditedText } from "../../../../scenario/edit/edited-text.ts";
import { freeName } from "./names.ts";

/** What a changed setting does, for people who do not know its term. */
const MEANINGS: readonly [setting: RegExp, meaning: string][] = [
  [
    /^services\.[^.]+\.calls\.[^.]+\.whenFull=fail$/,
    "Calls above this limit fail at once, so that they do not delay other requests.",
  ],
  [/^services\.[^.]+\.queue=\d+$/, "A server whose queue is full refuses further requests at once."],
];

export const meaningOf = (overrides: readonly string[]): string =>
  MEANINGS.find(([setting]) => overrides.some((text) => setting.test(text)))?.[1] ?? "";

/** Lets services answer without a part if it fails or is slow. */
export function goWithout(file: EditedText, callers: readonly string[], part: string): void {
  for (const caller of callers) {
    const terms = ["services", caller, "calls", part];
    if (file.value([...terms, "timeout"]) === undefined) file.set([...terms, "timeout"], "1s");
    file.set([...terms, "whenFailed"], "goOn");
  }
}

/** Instead of skipping a partner that fails, a service puts the work into a queue, whose consumers call the partner later. */
export function collectLater(file: EditedText, service: string, partner: string): void {
  const later = freeName(file, `${partner}-later`);
  const queue = freeName(file, `${partner}-queue`);
  file.set(["queues", queue], { consumers: 16, serviceTime: "20ms", calls: partner });
  // A payment that is collected some minutes later is not late.
  if (file.value(["queues", "allowedLag"]) === undefined) file.set(["queues", "allowedLag"], "10min");
  file.set(["services", later], { threads: "none", does: [{ publish: queue }] });
  file.set(["services", service, "calls", partner, "whenFailed"], { call: later });
}
