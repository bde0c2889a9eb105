import { minus, msg, type Sentence, sumAt, withTimeText } from "../../result/message.ts";
import type { Result } from "../../result/result.ts";
import { countIn, lasting } from "./cells.ts";

/** The failovers of named databases, their commits without a replica, and their replicas' lag, as entries of the timeline. */
export function databaseEntries(result: Result) {
  return result.timeline.flatMap(({ kind, part, instance, untilMs, lostWrites, text: why }, place) => {
    const figure = (key: string) => sumAt(result, "timeline", place, key);
    const entry = (event: "failover" | "replicaLag", time: "atMs" | "untilMs", text: Sentence) => ({
      event,
      atMs: figure(time).value,
      at: withTimeText(result, figure(time)),
      part,
      text: msg`${{ name: part }}: ${text}`,
    });
    const until = () => (untilMs === null ? ["the end"] : msg`${withTimeText(result, figure("untilMs"))}`);
    if (kind === "alone")
      return entry("replicaLag", "atMs", msg`commits without a synchronous replica until ${until()}`);
    if (kind === "noFailover") return entry("failover", "atMs", msg`${{ name: why }}`);
    if (instance === undefined) return [];
    const replica = msg`the replica in ${{ name: instance }}`;
    if (kind === "lag")
      return entry(
        "replicaLag",
        "atMs",
        msg`${replica} is up to ${lasting(figure("lagMs"), 2)} behind, until ${until()}`,
      );
    if (untilMs === null) return entry("failover", "atMs", msg`the run ends before ${replica} takes over`);
    const lost = lostWrites ? msg`${countIn(result, figure("lostWrites"))}` : ["none"];
    return entry(
      "failover",
      "untilMs",
      msg`${replica} takes over after ${lasting(minus(figure("untilMs"), figure("atMs")), 2)}; acknowledged writes lost: ${lost}`,
    );
  });
}
