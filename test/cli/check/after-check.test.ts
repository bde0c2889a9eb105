import { expect, test } from "vitest";
import { hongbao, inSmallProject, SHOP, save, textOf } from "../small-project.ts";

inSmallProject();

test("report --check shows the failure that failed the gate", async () => {
  save("shop.yaml", `${SHOP.replace("30s", "1min")}failures: {survive: [server/web/down], within: 30s}\n`);
  const { code, stdout } = await hongbao("check shop.yaml --json --no-why --workers 1");
  expect(code).toBe(1);
  save("check.json", stdout);
  await hongbao("run shop.yaml --no-why --no-report --out r");
  await hongbao("report r --check check.json --no-what-if");
  expect(textOf("r/report.html").includes("<bdi>server/web/down</bdi>")).toBe(true);
});
