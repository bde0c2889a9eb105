/** Everything that requests of one's own can do, with rows that are fought over and units that run out. */
const REQUESTS = {
  look: {
    core: false,
    does: [{ logic: "1ms" }, { read: 2 }, { part: "extras", share: "40%", does: [{ read: 1 }] }],
    // biome-ignore lint/suspicious/noThenProperty: the word of the file language
    then: [{ request: "buy", share: "50%", after: { exponential: "1s" } }],
  },
  buy: {
    does: [{ logic: "1ms" }, { take: "seats" }],
    // biome-ignore lint/suspicious/noThenProperty: the word of the file language
    then: [{ request: "pay", share: "90%", after: { exponential: "2s" } }],
  },
  pay: {
    does: [{ call: "house" }, { keep: "seats" }, { publish: "mails" }],
    unrecognised: "20%",
    retries: 5,
    retryPause: "100ms",
  },
  post: {
    home: "new",
    does: [{ write: 1 }, { publish: "mails", times: { uniform: { min: "0", max: "5" } } }],
  },
  change: { does: [{ read: "notes" }, { write: "notes" }] },
  visit: { does: [{ call: "front/home" }, { read: 1 }, { call: "store" }] },
  order: { does: [{ call: "front/buy" }] },
};

/** The scenario's own requests of a world with this seed, and what they work on; nothing for three of four seeds. */
export function ownOf(seed: number, end: string) {
  if (seed % 4 > 0) return { traffic: {}, queues: {}, own: { services: undefined } };
  const pick = <T>(items: readonly T[], salt: number): T => items[(seed >> salt) % items.length] as T;
  const rate = (salt: number) => ({
    background: [{ from: "20:00", to: end, rate: pick(["5/s", "50/s", "100/s"], salt) }],
  });
  return {
    traffic: { look: rate(1), post: rate(3), change: rate(5), visit: rate(2), order: rate(4) },
    queues: {
      mails: {
        consumers: pick([1, 50], 2),
        calls: pick([undefined, "house"], 3),
        partitions: pick([undefined, 8], 4),
        readBy: pick(["any", "owner"], 5),
        largest: pick([undefined, "40%"], 6),
      },
    },
    own: {
      defaults: "gala",
      requests: REQUESTS,
      items: {
        seats: { count: pick([1, 7, 500], 4), stock: pick([3, 100], 5), hold: pick([undefined, "3s"], 6) },
        notes: { count: pick([1, 1000], 7), turn: pick([undefined, "1ms"], 8) },
      },
      services: {
        front: {
          servers: 9,
          threads: pick([2, 50, "none"], 2),
          threadsPerPeer: pick([undefined, 1.5], 9),
          cores: pick([undefined, 0.5], 3),
          nodeCores: pick([undefined, 4], 10),
          crowding: pick([undefined, "5%"], 14),
          queue: pick([0, 20], 4),
          choose: pick(["random", "inTurn", "twoChoices", "leastBusy"], 5),
          whenFull: pick(["refuse", "drop"], 12),
          health: pick(
            [
              undefined,
              { every: "1s", passive: { rest: "1s" } },
              { every: "1s", answeredBy: "threads", restart: true, needs: "store" },
            ],
            6,
          ),
          overload: pick([undefined, { kind: "queueWait" }, { kind: "codel" }], 7),
          does: {
            home: [{ logic: "2ms" }, { all: [{ call: "store", times: 2 }, { call: "rates" }] }],
            buy: [{ part: "gift", share: "50%", does: [{ call: "rates", times: 1.5 }] }, { call: "store" }],
          },
          calls: {
            store: {
              timeout: pick(["5ms", "1s"], 8),
              retries: pick([0, 2], 9),
              retryPause: pick(["0s", "50ms"], 10),
              cancel: pick([false, true], 11),
              network: pick(["0ms", "1ms"], 12),
              hedge: pick([undefined, "3ms"], 13),
              breaker: pick([undefined, { per: "service", inARow: 3, open: "1s" }], 14),
            },
            rates: {
              pool: pick([1, 30], 3),
              poolMin: pick([undefined, 0], 10),
              whenFull: pick(["fail", "wait"], 4),
              whenFailed: pick(["fail", "goOn"], 5),
              breaker: pick([undefined, { location: "server", minCalls: 5, open: "1s" }], 6),
              retries: 1,
              retryBudget: pick([undefined, "10%"], 7),
            },
          },
        },
        store: {
          shards: pick([1, 3], 8),
          threads: pick([1, 20], 9),
          does: [{ logic: { exponential: "5ms" } }],
        },
        rates: {
          servers: 4,
          threads: 5,
          maxConnections: pick([undefined, 2, 20], 11),
          does: [{ logic: "1ms" }, { wait: "9ms" }, { call: "store" }],
          calls: { store: { cache: { hit: "50%", entries: 50 } } },
        },
      },
      partners: {
        house: {
          serviceTime: { exponential: "100ms" },
          connections: pick([undefined, 5], 9),
          limit: pick([undefined, "20/s"], 13),
        },
      },
    },
  };
}
