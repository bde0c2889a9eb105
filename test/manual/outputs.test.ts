import { join } from "node:path";
import { expect, test } from "vitest";
import { ROOT } from "../house/sources.ts";
import { commandsOn, followed } from "./follow-page.ts";
import { PAGES } from "./pages.ts";

// `npm run docs:outputs` regenerates the quoted outputs, and `npm run docs:outputs -- -t ci.md` those of one page. Then read the text around them.

test.each(PAGES.filter((page) => commandsOn(page).length > 0))(
  "the commands of %s work, and print what it shows",
  async (page) => {
    await expect(await followed(page)).toMatchFileSnapshot(join(ROOT, page));
  },
);
