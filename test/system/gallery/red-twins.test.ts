import { expect, test } from "vitest";
import { judged } from "./judged.ts";

/**
 * In a small town a second in which something fails weighs more than in the gala's: fewer samples, fewer sets, and one
 * request in three has to do with a packet. Limits are as much wider.
 */
const IN_TOWN = [
  "run.begin=22:33:20",
  // The minute before the beginning is simulated as well: a third of it is enough for people who react in ten seconds.
  "traffic.shake.rounds.0.at=22:33:00",
  "traffic.send.background.0.from=22:33:00",
  // Half of the town's traffic is enough for most.
  "traffic.load=0.5",
  "packets.release.rate=40/s",
  "run.drain=20s",
  "budgets.share-sure.min=95%",
  "budgets.core.min=95%",
  "budgets.packets.min=80%",
  "budgets.money-soon.max=1%",
];

const HIGH_LOAD = ["traffic.load=1.7", "packets.release.rate=80/s"];

/** From before the messages' faults on, and long enough for what is reconciled to be right. */
const BOOKS = [
  "traffic.shake.rounds.0.at=22:32:45",
  "traffic.send.background.0.from=22:32:45",
  "run.begin=22:33:05",
  "run.to=22:34:20",
  "run.drain=100s",
];

/** The traffic must last until the records are right again. */
const RECONCILED = [...BOOKS, "run.to=22:35:00"];

interface Twin {
  protection: string;
  file: string;
  town: string[];
  broken: string[];
  red: string[];
}

const TWINS: Twin[] = [
  {
    protection: "the backup line",
    file: "line-cut.yaml",
    town: [
      "run.to=22:34:20",
      "packets.reaction={uniform: {min: 0s, max: 40s}}",
      // Members who grab before the line is changed get no answer. Here these are more than 1 in 100.
      "budgets.grab-ultra.quantile=95%",
      "budgets.backed-up.min=99%",
      "budgets.backed-up.when.to=22:34:20",
    ],
    broken: [
      "routes.sz-sh.lines=[sz-sh-main]",
      "lines=[{id: sz-sh-main, between: [sz, sh], bandwidth: 100Gbps, delay: 15ms, buffer: 50ms, loss: 0%}]",
    ],
    red: ["grab-ultra", "back", "backed-up"],
  },
  {
    protection: "the mask",
    file: "set-db-failure.yaml",
    // Otherwise a second set takes the order, and nobody who shakes notices.
    town: [
      ...HIGH_LOAD,
      "run.to=22:34:10",
      "faults.0.for=30s",
      "sets.createTries=1",
      "budgets.shaken.min=99.7%",
      "budgets.opened.min=95%",
      "budgets.one-set.max=10%",
    ],
    broken: ["sets.health.maskedMax=0%"],
    red: ["shaken"],
  },
  {
    protection: "the second copy that acknowledges",
    file: "replica-lag.yaml",
    // Reads are of packets that have been there for a while, and those of the warm-up do not count.
    town: [
      "traffic.shake.rounds.0.at=22:32:20",
      "traffic.send.background.0.from=22:32:20",
      "run.to=22:34:30",
      "budgets.stale-age.max=1min",
      "budgets.lag.max=10min",
    ],
    broken: ["sets.storage.write=1"],
    red: ["stale"],
  },
  {
    protection: "the probes of lines",
    file: "brown-out.yaml",
    // A town's few shakes in ten seconds leave their p99 undecided under some seeds; none of them crosses the line.
    town: [
      "run.to=22:34:20",
      // One end in twenty takes ten seconds to be sure of the loss: five seeds then say little of how long it takes.
      "budgets.back.max=45s",
      "budgets.avoided.min=99%",
      "budgets.avoided.when.to=22:34:20",
      "budgets.shake-always.severity=off",
    ],
    broken: ["routes.sz-sh.quality={kind: none}"],
    // Grabs over the line get no answer, so they are not answered in time.
    red: ["grab-ultra", "back", "avoided"],
  },
  {
    protection: "the reconciliation of what is lost",
    file: "lost-messages.yaml",
    // In so small a town one in 10,000 would be one.
    town: [...RECONCILED, "faults.0.share=0.5%", "faults.1.share=0.5%", "faults.2.share=0.5%"],
    broken: ["queues.reconciliation.enabled=false"],
    red: ["money-exact", "right"],
  },
  {
    protection: "the reconciliation of what comes twice",
    file: "duplicate-messages.yaml",
    town: [...RECONCILED, "queues.wallet.unrecognised=10%"],
    broken: ["queues.reconciliation.enabled=false"],
    red: ["money-exact", "right"],
  },
  {
    protection: "the number of a payment",
    file: "slow-bank.yaml",
    town: [
      ...BOOKS,
      "run.drain=140s",
      "faults.0.for=20s",
      "budgets.sent.min=80%",
      "budgets.money-right.max=2min",
      "budgets.money-soon.max=90%",
    ],
    broken: ["bank.unrecognised=100%"],
    red: ["money-exact"],
  },
  {
    protection: "acknowledgement after the flush",
    file: "broker-loss.yaml",
    // Some six messages wait at the broker just then: of this seed's runs there is none in which nobody is late.
    town: [...BOOKS, 'faults.0.at="22:33:30.4"', "run.seed=town"],
    broken: ["queues.wallet.brokers.acknowledge=taken", "queues.wallet.brokers.flush=500ms"],
    red: ["right"],
  },
  {
    protection: "the ladder",
    file: "flexible-service.yaml",
    // Sets of one logic server each that are asked for more than they can do.
    town: [
      ...HIGH_LOAD,
      "traffic.load=2",
      "run.to=22:34:00",
      "sets.count=4",
      "sets.logic.servers=1",
      "packets.release.rate=180/s",
      "packets.group.members={constant: 12}",
      "budgets.grab-ultra.severity=off",
      "budgets.share-sure.min=99%",
      "budgets.core.min=99.7%",
    ],
    broken: ["ladder.rungs=[]"],
    // Requests without an answer also count as not answered in time.
    red: ["shake-smooth", "shake-quick", "shake-always", "share-sure", "core", "core-and-grab"],
  },
];

/** What a twin says of a path stands before what all of them say. */
function inTown(town: readonly string[]): string[] {
  const pathOf = (set: string) => set.slice(0, set.indexOf("="));
  return [...new Map([...IN_TOWN, ...town].map((set) => [pathOf(set), set])).values()];
}

test.each(TWINS)("without $protection exactly the budgets that it protects fail", async (twin) => {
  const { file, town, broken, red } = twin;
  const sound = await judged(file, inTown(town));
  expect(Object.entries(sound).filter(([, verdict]) => verdict !== "pass")).toEqual([]);
  const twinned = await judged(file, [...inTown(town), ...broken]);
  expect(Object.keys(twinned).filter((id) => twinned[id] !== "pass")).toEqual(red);
  expect(red.map((id) => twinned[id])).toEqual(red.map(() => "fail"));
});
