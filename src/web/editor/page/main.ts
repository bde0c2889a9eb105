import "../../what-if/without-eval.ts";
import { fetchAlerts } from "../server/protocol.ts";
import { choiceOf } from "./chosen-files.ts";
import { byId } from "./dom.ts";
import { ownText } from "./downloads.ts";
import { Engine } from "./engine.ts";
import { Rehearsal } from "./rehearsal/rehearsal.ts";
import { withoutFaults } from "./rehearsal/secret.ts";
import { Session } from "./session.ts";
import { readLink } from "./share-link.ts";
import { saveEvening, startShareMenu } from "./share-menu.ts";
import { type SharedSystem, sharedSystem } from "./shared-system.ts";
import { StartDialog } from "./start.ts";
import { emptySystem, galleryOf, startingSystems } from "./starting-systems.ts";
import { SystemPage } from "./system-page.ts";

/** The page as it came, before any script has changed it. */
const source = `<!doctype html>\n${document.documentElement.outerHTML}\n`;

const engine = new Engine();
const page = new SystemPage(engine, () => {
  byId<HTMLButtonElement>("undo").disabled = !page.editor.canUndo;
  byId<HTMLButtonElement>("redo").disabled = !page.editor.canRedo;
  session.edited();
});
const session = new Session(page);
const systems = startingSystems();
const start = new StartDialog(session, systems, {
  open({ text, files = {}, rehearses }) {
    if (rehearses === "its faults") rehearseSent({ text, files });
    else if (session.open({ text, files }) && rehearses === "any fault") rehearse();
  },
  openFiles,
});
startShareMenu(page, session, source);

async function openFiles(files: readonly File[]): Promise<void> {
  if (files.length === 0) return;
  try {
    const choice = await choiceOf(files, galleryOf(systems), page);
    if ("added" in choice) session.addFiles(choice.added);
    else if (!session.open(choice.system)) return;
    start.close();
  } catch {
    start.show("open", `${files.map(({ name }) => name).join(", ")} cannot be read.`);
  }
}

const rehearsal = new Rehearsal(engine, {
  open: (text) => session.open({ text, files: page.files, isEdited: true }),
  save: (evening) => saveEvening(source, page.name, evening),
  alerts: async (run) => session.shownFile && fetchAlerts(run),
  closed: () => page.useFiles(page.files),
});
const rehearse = (): void =>
  void rehearsal.begin(page.name, { text: page.editor.text, files: page.files, hasSecret: false });
byId("rehearse").addEventListener("click", rehearse);
/** Behind the rehearsal, the page shows the system without its faults. */
function rehearseSent({ text, files, othersLost }: SharedSystem): void {
  if (!session.open({ text: withoutFaults(text, files), files })) return;
  void rehearsal.begin(page.name, { text, files, othersLost, hasSecret: true });
}

byId("to-map").addEventListener("click", () => page.map.focus());
byId("new").addEventListener("click", () => start.show("new"));
byId("open").addEventListener("click", () => start.show("open"));
byId("undo").addEventListener("click", () => page.editor.undo());
byId("redo").addEventListener("click", () => page.editor.redo());

addEventListener("dragover", (event) => event.preventDefault());
addEventListener("drop", (event) => {
  event.preventDefault();
  void openFiles([...(event.dataTransfer?.files ?? [])]);
});
addEventListener("keydown", (event) => {
  const { target } = event;
  if (target instanceof Element && target.closest("input, select, #editor, dialog") !== null) return;
  const isCommand = event.ctrlKey || event.metaKey;
  if (isCommand && event.key.toLowerCase() === "z") event.shiftKey ? page.editor.redo() : page.editor.undo();
  else if (event.key === " " && target === document.body) page.play();
  else return;
  event.preventDefault();
});

/** Opens the link in the page's address. Returns false if there is none, or if it is damaged. */
async function followLink(): Promise<boolean> {
  const link = await readLink(location.hash).catch(() =>
    start.show(
      "new",
      "This link is damaged, perhaps because its end was cut off. Ask its sender for the whole link, or for the file.",
    ),
  );
  if (link === undefined) return false;
  start.close();
  rehearsal.close();
  if (link.content === "rehearse") rehearseSent(link.system);
  else session.openShared(link.system);
  return true;
}

async function begin(): Promise<void> {
  const system = ownText();
  const evening = ownText("rehearsal");
  const hasWork = await session.begin();
  if (await followLink()) return;
  if (evening !== undefined) rehearseSent(sharedSystem(evening));
  else if (system !== undefined) {
    session.openShared(sharedSystem(system));
    const window = ownText("window");
    if (window !== undefined) page.simulation.useWindow(JSON.parse(window));
  } else if (!hasWork) {
    session.open({ text: emptySystem().text, files: {} });
    if (!start.isOpen) start.show("new");
  } else if (location.hash === "#rehearse") rehearse();
}

await begin();
addEventListener("hashchange", followLink);
