import type { Action, Scenario, Switch } from "../scenario.ts";
import { callsOf } from "./operations.ts";
import { kindsOfWork, serviceOf } from "./work.ts";

/** Services that fail when actions or switches stop all calls to a service or partner, because `whenFailed` does not let them continue. */
export function notesOnGivenUp({ services = {} }: Scenario, changes: readonly (Action | Switch)[]): string[] {
  const notes = changes.flatMap(({ set, to }) => {
    const [, lost = ""] = /^(?:services|partners)\.([^.]+)\.made$/.exec(set) ?? [];
    if (lost === "" || to !== 0) return [];
    return [...kindsOfWork(services).values()].flatMap(({ service, work }) =>
      callsOf(work).some((call) => serviceOf(call.to) === lost) &&
      (services[service]?.calls[lost]?.whenFailed ?? "fail") === "fail"
        ? [
            `when all calls to ${lost} are turned off, ${service} fails: if it can respond correctly without ${lost}, set services.${service}.calls.${lost}.whenFailed=goOn`,
          ]
        : [],
    );
  });
  return [...new Set(notes)];
}
