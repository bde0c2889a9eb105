import { expect, test } from "vitest";
import { componentRows } from "../../src/findings/capacity/component-rows.ts";
import { componentsSection } from "../../src/report/capacity/components-section.ts";

test("A system that was not run shows no utilisation, rather than 0 %.", () => {
  const notRun = { head: ["Today", "not run"], components: [] } as const;
  const bought = {
    head: ["Purchase", "1 seed"],
    components: [{ name: "service shop", busy: 0.75 }],
  } as const;
  const columns = [notRun, bought];
  const markup = componentsSection(columns, componentRows(columns, notRun))?.text ?? "";
  expect(markup.match(/\d+\s%(?=<)/g)).toEqual(["75\u00a0%"]);
});
