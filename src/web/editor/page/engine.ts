import type { Answer, AnswerPart, EngineTask, GivenFiles, SystemTask } from "../messages.ts";
import { unpacked } from "./unpacked.ts";

type Tell = (part: AnswerPart) => void;

/** The engine in its worker. It stays warm, because a warm engine is three times as fast. */
export class Engine {
  private readonly worker = this.startWorker();
  /** Receives the answers to the newest task. */
  private tell: Tell | undefined;
  private id = 0;
  /** The worker keeps these files, and what it has read from them. */
  private files: GivenFiles | undefined;
  /** Whether a rehearsal uses the engine, so that the page's own system has to wait. */
  isReserved = false;

  private async startWorker(): Promise<Worker> {
    const [code = ""] = await unpacked(document.getElementById("engine")?.textContent ?? "");
    const worker = new Worker(URL.createObjectURL(new Blob([code], { type: "text/javascript" })));
    worker.onmessage = ({ data }: MessageEvent<Answer>) => {
      if (data.id === this.id) this.tell?.(data);
    };
    worker.onerror = ({ message }) => this.tell?.({ kind: "failed", message });
    return worker;
  }

  /** Work on the task before stops at once. @param tell called with each part of the answer */
  ask({ files, ...task }: SystemTask & { readonly files: GivenFiles }, tell: Tell): void {
    this.tell = tell;
    this.post({ ...task, id: ++this.id, ...(files !== this.files && { files }) });
    this.files = files;
  }

  /** Stops the work. A survey still tells what it has found. */
  stop(): void {
    this.post("stop");
  }

  /** Stops the work, and ignores its answers. */
  forget(): void {
    this.tell = undefined;
    this.stop();
  }

  private post(task: EngineTask): void {
    this.worker
      .then((worker) => worker.postMessage(task))
      .catch((error) => this.tell?.({ kind: "failed", message: `the simulator did not start: ${error}` }));
  }
}
