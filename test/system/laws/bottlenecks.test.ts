import { expect, test } from "vitest";
import { systemHeadroom } from "../../../src/findings/headroom-left.ts";
import { headroomText } from "../../../src/findings/headroom-text.ts";
import { brokeFirst } from "../../../src/findings/moments/broke-first.ts";
import { momentsOf } from "../../../src/findings/moments/moments.ts";
import type { Result } from "../../../src/result/result.ts";
import { plainText } from "../../../src/result/text/message.ts";
import { run } from "../../../src/run/run.ts";
import { BOTTLENECKS } from "./bottlenecks.ts";
import { scenarioOf } from "./small-night.ts";

const keepsAll = ({ goals = [] }: Result) => goals.every(({ isKept }) => isKept === true);

test.each(BOTTLENECKS)(
  "The predicted headroom of the %s is right within a tenth, and the result names this part when it is overloaded.",
  async (part, text, set = []) => {
    const at = (load: number) => run(scenarioOf(text, [...set, `traffic.load=${load}`]));
    const night = await at(1);
    const { short, why } = headroomText(night, systemHeadroom(night));
    expect(plainText(why)).toContain(part.split(" ").at(-1));
    const more = Number(/^(?:At most )?(\d+)/.exec(plainText(short))?.[1]);
    const limit = 1 + more / 100;
    expect(limit).toBeGreaterThan(1.4);
    // A search for the limit would end between these two.
    expect(keepsAll(await at(0.9 * limit))).toBe(true);
    expect(keepsAll(await at(1.1 * limit))).toBe(false);
    const broken = await at(1.5 * limit);
    const happened = momentsOf(broken);
    const first = brokeFirst(broken, happened);
    // A cache that is lost comes before what stands behind it.
    const named = first?.role === "fault" ? happened.find(({ role }) => role === "broke") : first;
    expect(plainText([...(named?.text ?? []), " ", ...(named?.detail ?? [])])).toContain(part);
    expect(plainText(headroomText(broken, systemHeadroom(broken)).short)).toBe("None");
  },
);
