// A worker for tests in which it does not matter what a run comes to: it has no simulator to load.
export default function work({ task: { seed }, port }) {
  port.close();
  const replication = { seed, events: 1, complete: true, incompleteBecause: [], budgets: [], figures: [] };
  return { kind: "done", replication };
}
