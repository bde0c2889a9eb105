import { existsSync } from "node:fs";
import { pathToFileURL } from "node:url";
import { USUAL_PORT } from "../../web/editor/server/listen.ts";
import { pageFile, pageFor } from "../../web/editor/server/page-file.ts";
import { redirectTo } from "../../web/editor/server/redirect.ts";
import { openScenarioFile, type ScenarioFile } from "../../web/editor/server/scenario-file.ts";
import { servePage } from "../../web/editor/server/serve-page.ts";
import { type Arguments, type Context, countOption, flag, textOption } from "../command.ts";
import { EXIT, type ExitCode } from "../exit-code.ts";
import { InputError } from "../input-error.ts";
import { rehearsedAlerts } from "../rehearsed-alerts.ts";
import type { Terminal } from "../terminal/terminal.ts";

const PORT_MAX = 65_535;

/** The page needs a server only to edit a file, or for --port. Otherwise the browser opens it as a file. */
export async function execute(args: Arguments, { terminal }: Context): Promise<ExitCode> {
  const fileName = textOption(args, "file");
  const port = countOption(args, "port", PORT_MAX);
  const opensBrowser = !flag(args, "no-browser") && hasBrowser(terminal);
  for (const option of ["rehearse", "alerts"])
    if (fileName === undefined && args[option])
      throw new InputError(`--${option} needs a scenario file: hongbao open FILE --${option}`);
  if (fileName !== undefined || port !== undefined)
    return serve({ fileName, port, opensBrowser }, args, terminal);

  const page = pageFile();
  await terminal.stdout.write(`${pathToFileURL(page).href}\n`);
  if (opensBrowser) await terminal.open(page);
  return EXIT.ok;
}

interface Serving {
  readonly fileName: string | undefined;
  readonly port: number | undefined;
  readonly opensBrowser: boolean;
}

/** Serves the page until Ctrl-C. */
async function serve(serving: Serving, args: Arguments, terminal: Terminal): Promise<ExitCode> {
  const { fileName, port, opensBrowser } = serving;
  const file = fileName === undefined ? undefined : scenarioFile(fileName);
  const alertsIn = fileName === undefined ? undefined : await rehearsedAlerts(args, fileName);
  const server = await servePage(pageFor(file), file, { port, alertsIn, onVisit: () => redirect?.remove() });
  const interrupted = new Promise<void>((resolve) => void terminal.onInterrupt(resolve));
  const address: string = `${server.address}${flag(args, "rehearse") ? "#rehearse" : ""}`;
  // The browser opens a temporary file that leads to the address. The first visit removes it.
  const redirect = opensBrowser ? redirectTo(address, terminal.env.HOME) : undefined;

  const lines = [address];
  if (opensBrowser) lines.push("If no page opens, copy this address into your browser.");
  if (server.port !== (port ?? USUAL_PORT))
    lines.push(
      `Port ${USUAL_PORT} is in use. The browser stores your work by port: to find it next time, add --port ${server.port}.`,
    );
  lines.push(`${whereWorkGoes(fileName)}. Press Ctrl-C to stop.`);
  try {
    await terminal.stdout.write(`${lines.join("\n")}\n`);
    if (redirect !== undefined) await terminal.open(redirect.file);
    await interrupted;
  } finally {
    redirect?.remove();
    await server.close();
  }
  return EXIT.interrupted;
}

function whereWorkGoes(name: string | undefined): string {
  if (name === undefined) return "The page stores your work in the browser";
  return existsSync(name) ? `The page edits ${name}` : `${name} does not exist. Your first edit creates it`;
}

/** @throws InputError if the file cannot be a scenario */
function scenarioFile(name: string): ScenarioFile {
  const file = openScenarioFile(name);
  if (typeof file === "string") throw new InputError(`${name}: ${file}`);
  return file;
}

/** Whether to open a browser: never in CI or without a terminal, and on Linux only with a desktop. */
function hasBrowser({ stdout, env }: Terminal): boolean {
  const hasDesktop =
    process.platform !== "linux" || [env.DISPLAY, env.WAYLAND_DISPLAY, env.WSL_DISTRO_NAME].some(Boolean);
  return stdout.isTerminal && !env.CI && hasDesktop;
}
