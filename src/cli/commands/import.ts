import { existsSync, statSync } from "node:fs";
import { basename } from "node:path";
import { commandText, hongbao } from "../../result/text/command-text.ts";
import { portablePath } from "../../scenario/read/portable-path.ts";
import { type Arguments, type Command, type Context, flag, listOption, positional } from "../command.ts";
import { EXIT, type ExitCode } from "../exit-code.ts";
import { outputFile } from "../files/paths.ts";
import { readText } from "../files/read-text.ts";
import { readsScenario, writeUserFiles } from "../files/user-files.ts";
import { InputError } from "../input-error.ts";
import { fileWord } from "../repeat-command.ts";

/** Commands that save the files. No line is longer than 79 characters, because yargs would wrap it. */
const HOW_TO_SAVE = `Save the last hour of your Prometheus, and the settings of your cluster:
  range() { curl -sG http://localhost:9090/api/v1/query_range \\
    -d start=$(($(date +%s)-3600)) -d end=$(date +%s) -d step=60 \\
    --data-urlencode "query=$1"; }
  range '{__name__=~"traces_service_graph_.*(total|sum|count)"}' > calls.json
  range 'container_cpu_usage_seconds_total{namespace="default"}' > cpu.json
  kubectl get deploy,sts,ds,svc,hpa,limits,quota,nodes -o yaml > k8s.yaml
With Istio, save these instead of the service graph of Tempo or OpenTelemetry:
  range '{__name__=~"istio_request.*(total|sum|count)"}' > calls.json
  kubectl get virtualservices,destinationrules -o yaml > istio.yaml`;

export const importCommand: Command = {
  usage: "import <name> <files..>",
  describe: "Write a scenario of your system from saved metrics and Kubernetes manifests",
  inputs: ["files"],
  declare: (parser) =>
    parser
      .positional("name", {
        type: "string",
        describe: "Name of the system: writes NAME.measured.yaml, and NAME.yaml if there is none",
      })
      .positional("files", {
        type: "string",
        array: true,
        describe: "Saved Prometheus responses, and manifests or folders of them",
      })
      .option("milliseconds", {
        type: "boolean",
        describe:
          "Read durations as milliseconds, although their metrics say seconds (OpenTelemetry Collector before 0.89)",
      })
      .example("$0 import shop calls.json cpu.json k8s.yaml", "")
      .epilogue(HOW_TO_SAVE),
  execute,
};

async function execute(args: Arguments, context: Context): Promise<ExitCode> {
  const { terminal, inputOf } = context;
  const given = positional(args, "name");
  const files = listOption(args, "files");
  const path = outputFile(given, "scenario").replace(/(?:\.measured)?\.ya?ml$/i, "");
  const name = basename(path);
  const measured = `${path}.measured.yaml`;
  const own = `${path}.yaml`;
  if (statSync(given, { throwIfNoEntry: false })?.isFile() && !/\.ya?ml$/i.test(given))
    throw new InputError(
      `import: found the file ${given}, expected a name first: hongbao import shop ${given}`,
    );
  const input = [own, measured].find((output) => context.files.isInput(output));
  if (input !== undefined)
    throw new InputError(
      `import: ${input} is an input, and the scenario would have the same file name. Choose a name other than ${given}`,
    );
  const { readFiles } = await import("../../import/read-files.ts");
  const { importSystem, OWN_MARK } = await import("../../import/import-system.ts");
  const { ownFileText } = await import("../../import/own-file.ts");
  const earlier = existsSync(measured) ? await readText(measured) : undefined;
  if (earlier !== undefined && !earlier.includes(OWN_MARK))
    throw new InputError(
      `${measured} was not written by hongbao import, so it is not overwritten: rename it`,
    );
  const isInMs = flag(args, "milliseconds");
  const command = `hongbao import ${commandText([...[path, ...files].map(portablePath), ...(isInMs ? ["--milliseconds"] : [])])}`;
  const imported = await importSystem(readFiles(files), { name, command, earlier, isInMs });
  const isNew = !existsSync(own);
  await writeUserFiles(
    [
      ...(imported.text === earlier ? [] : [{ path: measured, text: imported.text }]),
      ...(isNew ? [{ path: own, text: ownFileText(name, imported) }] : []),
    ],
    // The user's own file may no longer fit the system, which is reported below.
    readsScenario(isNew ? own : measured),
  );
  for (const line of imported.summary) await terminal.stdout.write(`${line}\n`);
  for (const note of imported.notes) await terminal.stderr.write(`Note: ${note}\n`);
  await checkOwn(own);
  const wrote =
    imported.text === earlier ? `${measured} is unchanged` : `Wrote ${measured}${isNew ? ` and ${own}` : ""}`;
  const next =
    imported.main === undefined ? hongbao("import", "--help") : `${hongbao("check")} ${fileWord(own)}`;
  await terminal.stdout.write(`${wrote}. Next: ${next}\n`);
  return EXIT.ok;

  /** Reports what no longer fits in the user's file, such as a service that is gone. */
  async function checkOwn(file: string): Promise<void> {
    const { scenarioReader } = await import("../files/scenario-reader.ts");
    (await scenarioReader(inputOf(file)))([]);
  }
}
