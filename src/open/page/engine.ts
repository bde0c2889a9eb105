import type { Answer, AnswerPart, GivenFiles, SystemToSimulate } from "../messages.ts";
import { unpacked } from "./unpacked.ts";

type Tell = (part: AnswerPart) => void;

/** The engine in its worker. It stays warm, because a warm engine is three times as fast. */
export class Engine {
  private readonly worker: Promise<Worker>;
  private readonly tellPage: Tell;
  /** Receives the answers to the newest text. */
  private tell: Tell;
  private id = 0;
  /** Whether a rehearsal uses the engine, so that the page's own system has to wait. */
  isReserved = false;

  /** @param tellPage called with each part of the answer to the newest text of `simulate` */
  constructor(tellPage: Tell) {
    this.tellPage = tellPage;
    this.tell = tellPage;
    this.worker = this.startWorker();
  }

  private async startWorker(): Promise<Worker> {
    const [code = ""] = await unpacked(document.getElementById("engine")?.textContent ?? "");
    const worker = new Worker(URL.createObjectURL(new Blob([code], { type: "text/javascript" })));
    worker.onmessage = ({ data }: MessageEvent<Answer>) => {
      if (data.id === this.id) this.tell(data);
    };
    worker.onerror = ({ message }) => this.tell({ kind: "failed", message });
    return worker;
  }

  /** Simulates a text, and looks for causes and fixes. Work on the text before stops at once. */
  simulate(text: string, files?: GivenFiles): void {
    if (this.isReserved) return;
    this.tell = this.tellPage;
    this.post({ text, ...(files === undefined ? {} : { files }) });
  }

  /** Only simulates a text. Work on the text before stops at once. @param tell called with each part of the answer */
  run(text: string, files: GivenFiles, tell: Tell): void {
    this.tell = tell;
    this.post({ text, files, isRunOnly: true });
  }

  /** Ignores the answers about the newest text. */
  forget(): void {
    this.id++;
  }

  private post(system: Omit<SystemToSimulate, "id">): void {
    const id = ++this.id;
    this.worker
      .then((worker) => worker.postMessage({ ...system, id }))
      .catch((error) => this.tell({ kind: "failed", message: `the engine did not start: ${error}` }));
  }
}
