import "../what-if/without-eval.ts";
import "./set-immediate.ts";
import { answer as answerWhatIf, type WorkerMessage } from "../what-if/answer.ts";
import type { WorkerRequest } from "../what-if/worker-request.ts";
import { answer } from "./answer.ts";
import { readerOf } from "./given-files.ts";
import type { Answer, AnswerPart, EngineTask, GivenFiles } from "./messages.ts";

/** The global scope of a browser's worker, which the types of Node.js lack. */
interface WorkerScope {
  onmessage: (event: { data: WorkerRequest | EngineTask }) => void;
  postMessage(message: WorkerMessage | Answer): void;
}

const scope = globalThis as unknown as WorkerScope;
const newest: { work?: AbortController; files: GivenFiles } = { files: {} };

scope.onmessage = ({ data }) => (data !== "stop" && "ask" in data ? whatIf(data) : perform(data));

/** Answers a question of a report's "What if". */
async function whatIf(request: WorkerRequest): Promise<void> {
  const postToPage = (message: WorkerMessage): void => scope.postMessage(message);
  try {
    postToPage({ done: await answerWhatIf(request, (share) => postToPage({ share })) });
  } catch (error) {
    postToPage({ failed: messageOf(error) });
  }
}

/** Performs a task of the page, and stops the work on older ones. */
async function perform(task: EngineTask): Promise<void> {
  newest.work?.abort();
  if (task === "stop") return;
  newest.work = new AbortController();
  const { id, files = newest.files } = task;
  newest.files = files;
  const tell = (part: AnswerPart): void => scope.postMessage({ ...part, id });
  try {
    await answer({ ...task, filesRead: readerOf(files), signal: newest.work.signal, tell });
  } catch (error) {
    tell({ kind: "failed", message: messageOf(error) });
  }
}

const messageOf = (error: unknown): string => (error instanceof Error ? error.message : String(error));
