import { memberName } from "../result/component-id.ts";
import type { Result } from "../result/result.ts";
import { hasPackets, withoutUnusedSteps } from "../result/steps.ts";

/** Whether a name is that of a wallet queue, of a single set or of all. */
const isWallet = (name: string): boolean => memberName(name) === "wallet";

/**
 * Removes the request types, queues and books of red packets if the scenario defines all its requests itself, because they were idle.
 */
export function withoutPackets(result: Result): Result {
  if (hasPackets(result)) return result;
  const { series, topology, books = {} } = result;
  const { bank: _, money: __, regions: ___, ...parts } = series.parts;
  const { sessions: ____, ...staleness } = result.staleness;
  return withoutUnusedSteps({
    ...result,
    series: {
      ...series,
      parts: {
        ...parts,
        queues: ofMessages(withoutWallets(parts.queues ?? {})),
        books: withoutWallets(parts.books ?? {}),
      },
    },
    books: withoutWallets(books),
    staleness,
    topology: { ...topology, nodes: topology.nodes.filter(({ id }) => !isWallet(id)) },
  });
}

/** Renames `creditedRps` to `doneRps`, because messages of the scenario's own queues are not credits. */
function ofMessages(queues: Result["series"]["parts"][string]): Result["series"]["parts"][string] {
  return Object.fromEntries(
    Object.entries(queues).map(([name, { creditedRps = [], ...metrics }]) => [
      name,
      { ...metrics, doneRps: creditedRps },
    ]),
  );
}

function withoutWallets<T>(values: Readonly<Record<string, T>>): Record<string, T> {
  return Object.fromEntries(Object.entries(values).filter(([name]) => !isWallet(name)));
}
