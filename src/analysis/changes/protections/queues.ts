import { hasTrait } from "../../../result/fault-traits.ts";
import { activeFaults } from "../../../scenario/names.ts";
import { consumersOverride, type QueueSpec, queuesByName } from "../../../scenario/parts/queues.ts";
import { duration, NO_LIMIT } from "../../../scenario/units/unit.ts";
import { combined } from "../change.ts";
import { onlyIf } from "../condition.ts";
import type { SettingChange } from "../settings/change.ts";
import { withSpareConsumer } from "../settings/consumer-scaling.ts";
import { afterText, largerSize, omittedIf, type Protection, type Symptoms } from "./protection.ts";

/** A queue of which some consumers fail. If a fault stops all of them, it would stop new consumers, too. */
interface FailedConsumers {
  readonly name: string;
  readonly queue: QueueSpec;
  readonly isFrozen: boolean;
}

export const failedConsumers = ({ scenario }: Symptoms): FailedConsumers[] =>
  [...queuesByName(scenario.queues)].flatMap(([name, queue]) => {
    const faults = activeFaults(scenario).flatMap((fault) =>
      hasTrait(fault, "stops consumers") && fault.queue === name && fault.consumers !== undefined
        ? fault
        : [],
    );
    return faults.length === 0 ? [] : { name, queue, isFrozen: faults.some(({ frozen }) => frozen) };
  });

const SESSION_MS = 10_000;

function shorterSession({ name, queue, isFrozen }: FailedConsumers): SettingChange[] {
  if (!isFrozen || (queue.sessionTimeout ?? NO_LIMIT) <= SESSION_MS) return [];
  return [
    {
      what: `disconnecting a hanging consumer of ${name} ${afterText(SESSION_MS, queue.sessionTimeout)}`,
      overrides: [`queues.${name}.sessionTimeout=${duration.print(SESSION_MS)}`],
    },
  ];
}

export function sessionTimeout(failed: FailedConsumers): Protection[] {
  const { name, queue, isFrozen } = failed;
  return [
    ...omittedIf(isFrozen && queue.sessionTimeout === undefined, `queues.${name}.sessionTimeout`),
    ...shorterSession(failed),
  ];
}

/** A hanging consumer keeps its messages from the new consumer, until its session ends. */
export function oneMoreConsumer(failed: FailedConsumers, { scenario }: Symptoms): Protection[] {
  const { name, queue } = failed;
  if ((queue.spareConsumers ?? 0) > 0) return [];
  const to = queue.consumers + 1;
  const changes =
    queue.scaling === undefined
      ? largerSize(scenario, `queues.${name}.consumers`, to, consumersOverride(queue, to))
      : [withSpareConsumer(scenario, name, queue, queue.scaling)];
  return changes.map((more) => combined([more, ...shorterSession(failed)]));
}

export function reconciliation({ scenario }: Symptoms): Protection[] {
  if (scenario.queues.reconciliation.enabled) return [];
  return [
    { omitted: "queues.reconciliation" },
    {
      what: "a reconciliation job that finds and repairs lost messages",
      overrides: ["queues.reconciliation.enabled=true"],
      condition: onlyIf("canRebuildMessages"),
    },
  ];
}
