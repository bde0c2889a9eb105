import type { Result, TimelineEvent } from "../../result/result.ts";
import { minus, msg, type PathIn, type Sentence, sumAt, withTimeText } from "../../result/text/message.ts";
import { placeName } from "../first-screen/words.ts";
import { countIn, lasting } from "./cells.ts";

/** The failovers of named databases, their commits without a replica, and their replicas' lag, as entries of the timeline. */
export function databaseEntries(result: Result) {
  return result.timeline.flatMap(({ kind, part, instance, untilMs, lostWrites, text: why }, place) => {
    const figure = (...path: PathIn<TimelineEvent>) => sumAt(result, "timeline", place, ...path);
    const entry = (event: "failover" | "replicaLag", time: "atMs" | "untilMs", text: Sentence) => ({
      event,
      atMs: figure(time).value,
      at: withTimeText(result, figure(time)),
      part,
      text: msg`${{ name: part }}: ${text}`,
    });
    const until = () =>
      untilMs === null ? ["the end of the run"] : msg`${withTimeText(result, figure("untilMs"))}`;
    if (kind === "alone")
      return entry("replicaLag", "atMs", msg`commits without a synchronous replica until ${until()}`);
    if (kind === "noFailover") return entry("failover", "atMs", msg`${{ name: why }}`);
    if (instance === undefined) return [];
    const replica = msg`the replica in ${{ name: placeName(result, instance) }}`;
    if (kind === "lag")
      return entry(
        "replicaLag",
        "atMs",
        msg`${replica} lags by up to ${lasting(figure("lagMs"), 2)}, until ${until()}`,
      );
    if (untilMs === null) return entry("failover", "atMs", msg`the run ends before ${replica} takes over`);
    const lost = lostWrites
      ? msg`acknowledged writes lost: ${countIn(result, figure("lostWrites"))}`
      : ["no acknowledged write is lost"];
    return entry(
      "failover",
      "untilMs",
      msg`${replica} becomes the primary after ${lasting(minus(figure("untilMs"), figure("atMs")), 2)}; ${lost}`,
    );
  });
}
