import { contentOf } from "../file-content.ts";
import type { GivenFiles } from "../messages.ts";
import type { OtherFile } from "../server/protocol.ts";
import type { Notice } from "./notices.ts";

const SAVE_MS = 400;
const POLL_MS = 1000;
const TIMEOUT_MS = 15_000;

/** What the served file tells the page. */
interface FileListener {
  /** Another program has changed the text. @param isChosen whether the user has preferred that text to their own edits */
  readonly textChanged: (isChosen: boolean) => void;
  /** Files that the system extends or measures have changed. */
  readonly filesChanged: () => void;
  /** Called without a notice when the file and the page agree again. */
  readonly tell: (notice?: Notice) => void;
}

class Unreachable extends Error {}

async function request(path: string, options: RequestInit = {}): Promise<Response> {
  const reply = await fetch(path, { ...options, signal: AbortSignal.timeout(TIMEOUT_MS) }).catch(() => {
    throw new Unreachable(
      "hongbao has stopped, or does not respond. Start it again, and continue in the page that it opens.",
    );
  });
  if (reply.status === 403) throw new Unreachable("hongbao was restarted. Continue at its new address.");
  return reply;
}

/** The file of `hongbao open FILE`. Only edits are written, and never over a text that the page has not seen. */
export class ServedFile {
  readonly name: string;
  /** The same for each start of the server. */
  readonly id: string;
  /** The text with the page's edits. */
  text = "";
  files: GivenFiles = {};
  isReadOnly = false;
  /** The version that the edits are based on. */
  private base: { readonly text?: string; readonly tag: string } = { text: "", tag: "" };
  /** The tag of the newest version that the page has dealt with. */
  private seenTag: string | undefined;
  private listedOthers = "[]";
  /** After the server has gone, another program may have its port. So the page sends nothing more by itself. */
  private unreachable: Unreachable | undefined;
  private readonly listener: FileListener;
  private timer: ReturnType<typeof setTimeout> | undefined;
  private requests: Promise<void> = Promise.resolve();

  constructor({ content, dataset }: HTMLMetaElement, listener: FileListener) {
    this.name = content;
    this.id = dataset.id ?? content;
    this.listener = listener;
  }

  get tag(): string {
    return this.base.tag;
  }

  /** Whether the page has edits that the file lacks. */
  get hasEdits(): boolean {
    return this.text !== this.base.text;
  }

  /** Reads the file, and follows its changes. @param template the text to begin with if the file does not exist yet */
  async begin(template: string): Promise<void> {
    await this.inTurn(() => this.read(template));
    const poll = async (): Promise<void> => {
      if (!document.hidden && this.unreachable === undefined) await this.inTurn(() => this.read());
      setTimeout(poll, POLL_MS);
    };
    setTimeout(poll, POLL_MS);
    document.addEventListener("visibilitychange", () => {
      void this.inTurn(() => (document.hidden ? this.save() : this.read()));
    });
  }

  /** Writes a text soon, together with the edits that follow at once. */
  edit(text: string): void {
    if (text === this.text) return;
    this.text = text;
    // An undo may end a conflict or a failure to save.
    if (!this.hasEdits) this.seenTag = undefined;
    clearTimeout(this.timer);
    this.timer = setTimeout(() => this.inTurn(() => this.save()), SAVE_MS);
  }

  /** Edits of an earlier visit belong to the version that they changed. The server refuses them if the file has changed since. */
  resume(text: string, tag = ""): void {
    if (text !== this.text && tag !== this.tag) this.base = { tag };
    this.edit(text);
  }

  /** One request at a time, so that no reply is older than the reply before it. */
  private inTurn(task: () => Promise<void>): Promise<void> {
    this.requests = this.requests.then(async () => {
      try {
        if (this.unreachable !== undefined) throw this.unreachable;
        await task();
      } catch (error) {
        if (error instanceof Unreachable) this.unreachable = error;
        this.tell(error instanceof Error ? error.message : String(error), {
          "Try again": () => this.retry(),
        });
      }
    });
    return this.requests;
  }

  private retry(): void {
    this.unreachable = undefined;
    this.seenTag = undefined;
    void this.inTurn(() => (this.hasEdits ? this.save() : this.read()));
  }

  private tell(why: string, actions: NonNullable<Notice["actions"]>): void {
    this.listener.tell({ text: this.hasEdits ? `Not saved to ${this.name}. ${why}` : why, actions });
  }

  private async read(template?: string): Promise<void> {
    await this.readOthers();
    const reply = await request("file");
    const tag = reply.headers.get("etag") ?? "";
    const text = await reply.text();
    if (tag === this.seenTag) return;
    this.seenTag = tag;
    const overwrite = () => void this.inTurn(() => this.write(tag));
    if (reply.status === 404) {
      if (template === undefined) this.tell(`${text}.`, { "Save it again": overwrite });
      else this.take(template, tag);
      return;
    }
    if (!reply.ok) throw new Error(`${text}.`);
    this.isReadOnly = reply.headers.has("x-read-only");
    if (!this.hasEdits || text === this.text) this.take(text, tag);
    else if (tag === this.tag) await this.save();
    else
      this.tell("Another program changed the file.", {
        "Load its version": () => this.take(text, tag, true),
        "Keep mine": overwrite,
      });
  }

  private take(text: string, tag: string, isChosen = false): void {
    this.base = { text, tag };
    this.text = text;
    this.listener.textChanged(isChosen);
    this.listener.tell();
  }

  private async readOthers(): Promise<void> {
    const reply = await request("others");
    const listed = await reply.text();
    if (!reply.ok || listed === this.listedOthers) return;
    const contents = (JSON.parse(listed) as OtherFile[]).map(async ({ name, why }, i) => {
      const file = why === undefined ? await request(`others/${i}`) : undefined;
      if (file?.ok !== true) return [name, { why: why ?? "cannot be read" }] as const;
      return [name, contentOf(new Uint8Array(await file.arrayBuffer()))] as const;
    });
    this.files = Object.fromEntries(await Promise.all(contents));
    this.listedOthers = listed;
    this.listener.filesChanged();
  }

  private async save(): Promise<void> {
    if (this.hasEdits) await this.write(this.tag);
  }

  private async write(replacedTag: string): Promise<void> {
    const { text } = this;
    const reply = await request("file", { method: "PUT", headers: { "if-match": replacedTag }, body: text });
    if (reply.status === 412) {
      this.seenTag = undefined;
      return this.read();
    }
    if (!reply.ok) throw new Error(await reply.text());
    this.base = { text, tag: reply.headers.get("etag") ?? "" };
    this.seenTag = this.tag;
    this.listener.tell();
  }
}
