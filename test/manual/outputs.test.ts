import { join } from "node:path";
import { expect, test } from "vitest";
import { ROOT } from "../house/sources.ts";
import { filesOf, followed } from "./follow-page.ts";

// `npm run docs:outputs` renews the quoted outputs, and `npm run docs:outputs -- -t README` those of one page. Then read the text around them.

test.each([
  "README.md",
  "docs/tutorials/gala.md",
  "docs/tutorials/own-festival.md",
  "docs/tutorials/shop.md",
  "docs/tutorials/own-system.md",
  "docs/tutorials/browser.md",
  "docs/how-to/alerts.md",
  "docs/how-to/capacity.md",
  "docs/how-to/causes-and-fixes.md",
  "docs/how-to/cells-and-ladders.md",
  "docs/how-to/changes.md",
  "docs/how-to/ci.md",
  "docs/how-to/failures.md",
  "docs/how-to/many-machines.md",
  "docs/how-to/queues.md",
  "docs/how-to/replicas.md",
  "docs/how-to/traces.md",
  "docs/reference/labs.md",
])("the commands of %s work, and print what it shows", async (page) => {
  await expect(await followed(page, filesOf("docs/tutorials/shop.md"))).toMatchFileSnapshot(join(ROOT, page));
});
