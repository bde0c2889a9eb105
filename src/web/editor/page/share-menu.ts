import { byId } from "./dom.ts";
import { download, fileName, pageWith, pngOf } from "./downloads.ts";
import type { Session } from "./session.ts";
import { linkHash } from "./share-link.ts";
import { type SharedSystem, sharedText } from "./shared-system.ts";
import type { SystemPage } from "./system-page.ts";
import { withoutMeasurements } from "./without-measurements.ts";

/** @param source the page as it came, before any script has changed it */
export const saveEvening = (source: string, name: string, evening: SharedSystem): void =>
  download(
    pageWith(source, JSON.stringify(withoutMeasurements(evening)), "rehearsal"),
    `${fileName(name)}-rehearsal.html`,
    "text/html",
  );

/** @param source the page as it came, before any script has changed it */
export function startShareMenu(page: SystemPage, session: Session, source: string): void {
  const menu = byId<HTMLDetailsElement>("share");
  const system = (): SharedSystem => withoutMeasurements({ text: page.editor.text, files: page.files });

  /** Puts a link into the address bar and the clipboard. */
  async function copyLink(hash: string, told: string): Promise<void> {
    history.replaceState(null, "", hash);
    const isCopied = await navigator.clipboard.writeText(location.href).then(
      () => true,
      () => false,
    );
    page.say(`${told} ${isCopied ? "The link is copied." : "Copy it from the address bar."}`);
  }

  const actions: Readonly<Record<string, () => void | Promise<void>>> = {
    "copy-link": async () => {
      const shared = sharedText(system());
      session.linked(shared);
      await copyLink(await linkHash(shared), "The link to this page now contains the system.");
    },
    "copy-rehearsal": async () =>
      copyLink(
        await linkHash(JSON.stringify(system()), "rehearse"),
        "The link to this page now starts an exercise with these faults.",
      ),
    "save-page": () =>
      download(pageWith(source, sharedText(system())), `${fileName(page.name)}.html`, "text/html"),
    "save-rehearsal": () => saveEvening(source, page.name, system()),
    "save-file": () => session.saveFile(),
    "save-picture": async () =>
      download(await pngOf(page.map.picture()), `${fileName(page.name)}.png`, "image/png"),
  };
  for (const [id, act] of Object.entries(actions))
    byId(id).addEventListener("click", async () => {
      menu.open = false;
      try {
        await act();
      } catch (error) {
        page.say(error instanceof Error ? error.message : String(error));
      }
    });

  addEventListener("pointerdown", (event) => {
    if (!event.composedPath().includes(menu)) menu.open = false;
  });
  addEventListener("keydown", ({ key }) => {
    if (key !== "Escape" || !menu.open) return;
    menu.open = false;
    menu.querySelector("summary")?.focus();
  });

  // A local address helps nobody else, but the page as a file does.
  const hasLink = location.protocol === "https:";
  byId("copy-link").hidden = !hasLink;
  byId("copy-rehearsal").hidden = !hasLink;
  byId("no-link").hidden = hasLink;
}
