/** What users look for that hongbao does not simulate, or calls something else, by words of the keys that they try. */
const NOT_SIMULATED: readonly { words: readonly string[]; text: string }[] = [
  {
    words: ["hedge", "speculative", "backuprequest"],
    text: "a second call while the first has no answer is `hedge` in the terms of the call, `services.NAME.calls.NAME`",
  },
  {
    words: ["fallback", "otherwise"],
    text: "a second call in place of a failed one is `whenFailed: {call: NAME}` in the terms of the first, `services.NAME.calls.NAME`",
  },
  {
    words: ["dropoldest", "drophead", "ringbuffer", "overflow"],
    text: "only a message queue drops its oldest message (`queues.NAME.whenFull: dropOldest`). A full queue of requests that drops its oldest is not simulated. The nearest is `overload: {kind: codel}`",
  },
  {
    words: ["handshake", "connecttime", "connectiontime", "connectioncost", "newconnection"],
    text: "the time for a new connection between services is not simulated. The nearest is `network`, the round trip of each call",
  },
  {
    words: ["upload", "transfertime", "slowclient"],
    text: "the time of an upload is not simulated. The nearest is `wait` in the work of the service whose threads read it",
  },
  {
    words: ["grpc", "http2", "multiplex", "keepalive", "sticky"],
    text: "calls that keep to one connection, and so to one server, are not simulated. The nearest is a service with as many `servers` as its callers",
  },
  {
    words: ["consecutive", "failuresinarow"],
    text: "failed calls in a row are `inARow` in `breaker`",
  },
  {
    words: ["leastconn", "leastrequest", "leastload"],
    text: "the least busy server is `choose: leastBusy`",
  },
  {
    words: ["replay", "applyrate", "replicationrate"],
    text: "replicas that replay more slowly than the primary writes are not simulated. The nearest is the fault `slowReplicas`",
  },
  {
    words: ["rebuild", "resync", "reseed"],
    text: "replicas that are rebuilt after another one is promoted are not simulated. The nearest is the fault `crashReplica` with `disk: lost`",
  },
  {
    words: ["saga", "compensat", "rollback"],
    text: "work that undoes earlier work after a failure is not simulated. The nearest is a request that follows another with `then`",
  },
];

/** Why a key or a value is unknown, if users mean something by it that hongbao does not simulate. */
export function notSimulated(written: string): string | undefined {
  const word = written.toLowerCase().replace(/[\s_-]/g, "");
  return NOT_SIMULATED.find(({ words }) => words.some((known) => word.includes(known)))?.text;
}
