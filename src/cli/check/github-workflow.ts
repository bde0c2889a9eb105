import { isAbsolute } from "node:path";
import { commandText } from "../../result/text/command-text.ts";
import { withoutSecrets } from "../../result/text/without-secrets.ts";
import { portablePath } from "../../scenario/text/portable-path.ts";
import { InputError } from "../input-error.ts";

/** Path of the workflow file, in the folder that GitHub requires. */
export const GITHUB_WORKFLOW = ".github/workflows/hongbao.yml";

/**
 * A workflow that checks the budgets of a scenario on every push. It never installs the name hongbao from the npm registry: anybody
 * could register that name, and run code in every such workflow.
 *
 * @param file the scenario, relative to this folder
 * @param folder this folder, relative to that of the repository; "" if it is the same
 * @param source a git address or tarball from which npm installs hongbao; by default it is a dependency of the repository
 * @throws InputError if the file is outside the repository, or a name cannot be written into a workflow
 */
export function githubWorkflow(file: string, folder: string, source?: string): string {
  refuseUnprintable("--ci", file);
  refuseUnprintable("--ci", folder);
  if (isAbsolute(file) || file.split("/").includes(".."))
    throw new InputError(`--ci: found ${file}, expected a scenario in this folder, the repository`);
  const scenario = commandText([file.startsWith("-") ? `./${file}` : file]);
  return `name: hongbao
on: [push, pull_request]
permissions:
  contents: read
jobs:
  check:
${jobBegin(folder, source)}      - name: Check the budgets
        run: |
          npx --no-install hongbao check ${scenario} --quiet --junit hongbao-check/junit.xml --html hongbao-check/index.html --markdown "$GITHUB_STEP_SUMMARY"
      - uses: actions/upload-artifact@v7
        if: always()
        with:
          name: hongbao-check
          path: ${folder === "" ? "hongbao-check" : JSON.stringify(`${folder}/hongbao-check`)}
          if-no-files-found: ignore
`;
}

/** The beginning of a job, until hongbao is installed. */
function jobBegin(folder: string, source: string | undefined): string {
  const where =
    folder === "" ? "" : `    defaults:\n      run:\n        working-directory: ${JSON.stringify(folder)}\n`;
  return `    runs-on: ubuntu-latest
    timeout-minutes: 30
${where}    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - name: Install hongbao
        run: |
          ${source === undefined ? "npm ci" : installFrom(source)}
`;
}

/** Path of the workflow that renews a scenario every week. */
export const GITHUB_RENEWAL = ".github/workflows/hongbao-renewal.yml";

/**
 * A workflow that imports the metrics of a system every week, and commits the changed model. It fails only if the verdict on a budget, or on
 * a failure of the gate, changes.
 *
 * @param file the scenario, relative to this folder
 * @param imported the text that `hongbao import` wrote beside it, which names its manifests and namespaces
 */
export async function githubRenewal(
  file: string,
  imported: string,
  folder: string,
  source?: string,
): Promise<string> {
  const { holdsMetrics } = await import("../../import/read-files.ts");
  const [, words = ""] = /^# Again: hongbao import (.*)$/m.exec(imported) ?? [];
  const [name = "", ...files] = words.match(/'(?:[^']|'\\'')*'|\S+/g) ?? [];
  const manifests = files.filter(
    (word) => !holdsMetrics(word.replace(/^'|'$/g, "").replaceAll("'\\''", "'")),
  );
  refuseUnprintable("--weekly", words);
  const outside = manifests.find((word) => /^'?(?:\/|[A-Za-z]:\/|\.\.\/)/.test(word));
  if (outside !== undefined)
    throw new InputError(
      `--weekly: ${outside} is outside the repository: import from files in this folder first`,
    );
  const scenario = commandText([file]);
  // Other namespaces may have copies of the same services.
  const [, namespaces = ""] = /^# CPU usage: (\{namespace=~"[\w|-]+"\})$/m.exec(imported) ?? [];
  return `name: hongbao renewal
on:
  schedule: [{cron: "17 5 * * 1"}]
  workflow_dispatch:
permissions:
  contents: write
jobs:
  renew:
${jobBegin(folder, source)}      - name: Save the metrics of the last day
        env:
          PROMETHEUS: \${{ vars.PROMETHEUS }}
        run: |
          : "\${PROMETHEUS:?Set this variable of the repository to the address of your Prometheus, which the runner has to reach}"
          curl -fsSG "$PROMETHEUS/api/v1/query_range" -o metrics.json -d step=300 \\
            -d start=$(($(date +%s)-86400)) -d end="$(date +%s)" --data-urlencode 'query=${CALL_METRICS} or container_cpu_usage_seconds_total${namespaces}'
      - name: Regenerate the model, and compare the verdicts
        run: |
          verdicts() {
            # Exit codes 1 and 3 mean a missed or undecided budget. Other errors end the job.
            npx --no-install hongbao check ${scenario} --quiet --json "$@" > "$RUNNER_TEMP/check.json" || [[ $? == [13] ]]
            node -p 'JSON.parse(fs.readFileSync(0)).scenarios.flatMap((s) => [...s.verdicts, ...(s.failures?.verdicts ?? [])])
              .map((v) => v.id + ": " + v.verdict).sort().join("\\n")' < "$RUNNER_TEMP/check.json"
          }
          verdicts > "$RUNNER_TEMP/before"
          npx --no-install hongbao import ${[name, "metrics.json", ...manifests].join(" ")}
          verdicts --markdown "$GITHUB_STEP_SUMMARY" > "$RUNNER_TEMP/after"
          git add ${name}.measured.yaml
          git diff --cached --quiet || {
            git -c user.name=renewal -c user.email=renewal@localhost commit -m ${commandText([`Regenerate the model of ${file}`])}
            git push || echo '::warning::The new model was not saved. If the branch is protected, import it by hand'
          }
          diff "$RUNNER_TEMP/before" "$RUNNER_TEMP/after" || {
            echo ${commandText([`::error::A verdict on ${file} has changed`])}
            exit 1
          }
`;
}

/** The metrics of calls, in both formats that import reads. */
const CALL_METRICS =
  '{__name__=~"traces_service_graph_.*(total|sum|count)|istio_request.*(total|sum|count)"}';

function installFrom(source: string): string {
  if (withoutSecrets(source) !== source)
    throw new InputError(
      "--package: the address has a user, password or token, which would be committed with the workflow. Remove it, and give it to the job as a secret",
    );
  refuseUnprintable("--package", source);
  if (/^(?:.*npm:)?hongbao(?:@[^:/]*)?$/i.test(source.trim()) || source.startsWith("-"))
    throw new InputError(
      `--package: found ${source}, expected a git address or a tarball (anybody can register the name hongbao on the npm registry)`,
    );
  // npm 12 and later install from these sources only if the options allow it.
  return `npm install --no-save --no-audit --no-fund --allow-git=root --allow-remote=root ${commandText([portablePath(source)])}`;
}

/** GitHub replaces `${{ }}` before any shell sees it. */
function refuseUnprintable(option: string, name: string): void {
  if (/[\p{Cc}\p{Cf}\u2028\u2029]/u.test(name) || name.includes("${{"))
    throw new InputError(`${option}: a workflow cannot hold the name ${JSON.stringify(name)}`);
}
