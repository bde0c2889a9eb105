import "../../what-if/without-eval.ts";
import { EditedText } from "../../scenario/edit/edited-text.ts";
import { bytesOf } from "../file-content.ts";
import { fetchAlerts } from "../server/protocol.ts";
import { inheritedValue } from "./changes/inherited.ts";
import { byId } from "./dom.ts";
import { download, fileName, ownText, pageWith, pngOf } from "./downloads.ts";
import { Engine } from "./engine.ts";
import { Rehearsal, type SharedEvening } from "./rehearsal/rehearsal.ts";
import { Session } from "./session.ts";
import { linkedText, linkHash } from "./share-link.ts";
import { sharedText } from "./shared-system.ts";
import { StartDialog, startingSystems } from "./start.ts";
import { SystemPage } from "./system-page.ts";

/** The page as it came, before any script has changed it. */
const source = `<!doctype html>\n${document.documentElement.outerHTML}\n`;

const engine = new Engine((part) => page.show(part));
const page = new SystemPage(engine, () => {
  byId<HTMLButtonElement>("undo").disabled = !page.editor.canUndo;
  byId<HTMLButtonElement>("redo").disabled = !page.editor.canRedo;
  session.edited();
});
const session = new Session(page);
const systems = startingSystems();
const start = new StartDialog(session.store, systems, {
  open({ text, files = {}, rehearses }) {
    if (rehearses === "its faults") rehearseSent({ text, files });
    else session.open(text, files);
    if (rehearses === "any fault") rehearse();
  },
  goOn: (work) => session.goOn(work),
  openFile: (file) => void session.openFile(file),
});

const saveEvening = (evening: SharedEvening): void =>
  download(
    pageWith(source, JSON.stringify(evening), "rehearsal"),
    `${fileName(page.name)}-rehearsal.html`,
    "text/html",
  );
const rehearsal = new Rehearsal(engine, {
  open: (text) => session.open(text, page.files),
  save: saveEvening,
  alerts: async (run) => (session.isServed ? fetchAlerts(run) : undefined),
  closed: () => page.useFiles(page.files),
});
const rehearse = (): void =>
  void rehearsal.begin(page.name, { text: page.editor.text, files: page.files, hasSecret: false });
byId("rehearse").addEventListener("click", rehearse);
/** Behind the rehearsal, the page shows the system without its faults. */
function rehearseSent({ text, files = {}, othersLost }: SharedEvening): void {
  const file = new EditedText(text, inheritedValue(text, files));
  file.remove(["faults"]);
  session.open(file.text, files);
  void rehearsal.begin(page.name, { text, files, othersLost, hasSecret: true });
}

byId("to-map").addEventListener("click", () => page.map.focus());
byId("new").addEventListener("click", () => start.show(session.id));
byId("undo").addEventListener("click", () => page.editor.undo());
byId("redo").addEventListener("click", () => page.editor.redo());

const share = byId<HTMLDetailsElement>("share");
/** A button of the menu, which closes afterwards. */
function onShare(id: string, act: () => void | Promise<void>): void {
  byId(id).addEventListener("click", async () => {
    share.open = false;
    try {
      await act();
    } catch (error) {
      page.say(error instanceof Error ? error.message : String(error));
    }
  });
}
/** Puts a link into the address bar and the clipboard. */
async function copyLink(hash: string, told: string): Promise<void> {
  history.replaceState(null, "", hash);
  await navigator.clipboard.writeText(location.href).catch(() => undefined);
  page.say(told);
}
onShare("copy-link", async () =>
  copyLink(
    await linkHash(sharedText(page)),
    "The address of this page now holds the whole system. It is copied.",
  ),
);
onShare("copy-rehearsal", async () => {
  const evening: SharedEvening = { text: page.editor.text, files: page.files };
  await copyLink(
    await linkHash(JSON.stringify(evening), "rehearse"),
    "People who open the address of this page rehearse these faults. The address is copied.",
  );
});
onShare("save-page", () =>
  download(pageWith(source, sharedText(page)), `${fileName(page.name)}.html`, "text/html"),
);
onShare("save-rehearsal", () => saveEvening({ text: page.editor.text, files: page.files }));
onShare("save-file", () => {
  download(session.written, `${fileName(page.name)}.yaml`, "text/yaml");
  // The file finds the others in its own folder.
  for (const [path, content] of Object.entries(page.files))
    if (typeof content === "string" || "base64" in content) download(bytesOf(content), path, "text/yaml");
});
onShare("save-picture", async () => {
  download(await pngOf(page.map.picture()), `${fileName(page.name)}.png`, "image/png");
});
// A local address helps nobody else, but the page as a file does.
const hasLink = location.protocol === "https:";
byId("copy-link").hidden = !hasLink;
byId("copy-rehearsal").hidden = !hasLink;
byId("no-link").hidden = hasLink;

addEventListener("dragover", (event) => event.preventDefault());
addEventListener("drop", (event) => {
  event.preventDefault();
  const file = event.dataTransfer?.files[0];
  if (file !== undefined) void session.openFile(file);
});
addEventListener("keydown", (event) => {
  const { target } = event;
  if (target instanceof Element && target.closest("input, select, #editor, dialog") !== null) return;
  const isCommand = event.ctrlKey || event.metaKey;
  if (isCommand && event.key === "z") event.shiftKey ? page.editor.redo() : page.editor.undo();
  else if (event.key === " " && target === document.body) page.play();
  else return;
  event.preventDefault();
});

// Somebody has sent an evening: its players see the system, but not what breaks.
const sent = ownText("rehearsal") ?? (await linkedText(location.hash, "rehearse"));
if (sent !== undefined) rehearseSent(JSON.parse(sent) as SharedEvening);
else if (!(await session.begin())) {
  const [first] = systems;
  if (first !== undefined) session.open(first.text, first.files);
  start.show(session.id);
} else if (location.hash === "#rehearse") rehearse();
