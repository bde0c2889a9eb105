import { countText, percentText } from "../result/number-text.ts";
import { type Headroom, hasNoHeadroom } from "../result/parts/headroom.ts";
import { kindText } from "../result/parts/kinds.ts";
import type { Result } from "../result/result.ts";
import { hasPackets } from "../result/steps.ts";
import {
  constant,
  dividedBy,
  type FormattedNumber,
  joined,
  minus,
  msg,
  type Sentence,
  sumAt,
  withText,
} from "../result/text/message.ts";
import { loadLabel } from "./first-screen/words.ts";
import { utilisation } from "./form/cells.ts";
import type { SystemHeadroom } from "./headroom-left.ts";

const FAILURES = {
  "budget missed": "a budget is already missed",
  "users affected": "users are already affected",
};

/** "At most 15 % more load", and the component that sets this limit. */
export function headroomText(result: Result, headroom: SystemHeadroom): { short: Sentence; why: Sentence } {
  if (headroom.state === "no load") return { short: ["No data"], why: ["no component had any load"] };
  const { load } = headroom.limit;
  const limit = msg`${{ name: loadLabel(result, load) }} (${kindText(load.kind)}), ${busyText(result, headroom.limit)}`;
  switch (headroom.state) {
    case "backlog grows":
      return { short: ["None"], why: msg`the backlog of ${{ name: load.name }} still grows at the end` };
    case "estimated":
      return { short: estimateText(result, headroom.limit), why: msg`limited by ${limit}` };
    default:
      return {
        short: ["None"],
        why: msg`${FAILURES[headroom.state]} at the current load; busiest component: ${limit}`,
      };
  }
}

function estimateText(result: Result, limit: Headroom): Sentence {
  if (hasNoHeadroom(limit)) return ["None"];
  // Goals may allow late messages, so a queue sets no upper bound.
  return limit.load.kind.mayLag !== undefined && !hasPackets(result)
    ? msg`${roomTold(limit)} load until messages are late`
    : msg`At most ${roomTold(limit)} load`;
}

/** "94.5 % busy". A part that rejects requests shows that share instead, because it is never busy all the time. */
function busyText(result: Result, part: Headroom): Sentence {
  const { full, load, lost, lostIn } = part;
  const { family, lost: rejecting, mayLag } = load.kind;
  const share = mayLag === undefined ? utilisation(full, 3) : withText(full, percentText);
  const busy =
    mayLag === undefined
      ? msg`${share} busy`
      : full.value > 1
        ? [withText(full, () => "more work than it can do in time")]
        : msg`${share} of the work that it can do in time`;
  if (lost === 0) return busy;
  const away = sumAt(result, "series", "parts", family, load.part, rejecting?.metric ?? "", lostIn);
  const turnedAway = msg`${withText(away, percentText)} ${rejecting?.verb ?? "refused"}`;
  return hasNoHeadroom(part) ? turnedAway : joined([busy, turnedAway], ", ");
}

/** "6.4 % more", "12 times as much": a part's headroom, with two digits. */
function roomTold(part: Headroom): FormattedNumber {
  const asMuch = dividedBy(constant(1), part.full);
  return asMuch.value >= 3
    ? withText(asMuch, (value) => `${countText(value, 2)} times as much`)
    : withText(minus(asMuch, constant(1)), (value) => `${countText(100 * value, 2)}\u00a0% more`);
}
