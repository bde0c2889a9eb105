import { cellAt, membersAt, memberTable, schemaTable } from "../../result/member-table.ts";
import { dividedBy, sumAt, withText } from "../../result/message.ts";
import { percentText } from "../../result/number-text.ts";
import { firstRows, type ReportTable } from "../../result/report-table.ts";
import type { Result } from "../../result/result.ts";
import { coreStepsOf, groupTotals, hasPackets, isAllCore, stepsOf } from "../../result/steps.ts";
import { html, type Markup } from "../markup.ts";
import { rightAgain } from "../right-again.ts";
import { sentence, warmUp } from "../sentence.ts";
import { foldedTable, tableMarkup } from "../table-markup.ts";
import type { View } from "../view.ts";
import { factor, listText, share } from "../words.ts";

const ROWS_MAX = 60;

/** Tables with at least one row, each behind its caption. */
const foldedTables = (...tables: readonly ReportTable[]): Markup =>
  html`${tables
    .filter(({ rows }) => rows.length > 0)
    .map((table) => foldedTable(table.caption, firstRows(table, ROWS_MAX)))}`;

/** The end of every request, by step. */
export function stepTable({ result }: View): Markup {
  const steps = stepsOf(result).map((step) => ["totals", step]);
  const table = memberTable(result, steps, {
    caption: `Real-world counts: simulated counts times ${result.scale.k}. Retries are attempts, never requests.`,
    columns: {
      step: ([, step]) => [{ name: String(step) }],
      offered: "offered",
      attempts: "attempts",
      "answered in full": "answered.full",
      degraded: "answered.degraded",
      "refused by": "refused",
      "failed by": "failed",
      "in flight at the end": "inFlight",
      answered: (step) => {
        const offered = sumAt(result, ...step, "offered");
        if (offered.value === 0) return "no data";
        return [withText(dividedBy(sumAt(result, ...step, "answered", "*"), offered), percentText)];
      },
    },
  });
  return html`<h3>Results of all requests</h3>${tableMarkup(table)}${allSteps(result)}`;
}

/** The answered share of all steps together and of the core, and the attempts that they took. */
function allSteps(result: Result): Markup | null {
  const [core, whole] = [groupTotals(result, "core"), groupTotals(result, "whole")];
  if (whole.offered === 0) return null;
  const answeredText = ({ answered, attempts, offered }: typeof core) => {
    if (offered === 0) return "no data";
    const tries = factor(attempts / offered);
    return html`<b>${share(answered / offered)}</b> answered, ${tries} ${tries === "1" ? "try" : "tries"} each`;
  };
  if (isAllCore(result)) return html`<p>All requests together: ${answeredText(whole)}.</p>`;
  return html`<p>All steps together: ${answeredText(whole)}. The core alone, ${listText(coreStepsOf(result))}: ${answeredText(core)}.</p>`;
}

/** Latency of the whole run, by both clocks. */
export function latencyTable({ result }: View): Markup {
  const clocks = stepsOf(result)
    .flatMap((step) => (["client", "service"] as const).map((clock) => ["latencyMs", step, clock]))
    .filter((path) => sumAt(result, ...path, "count").value > 0);
  return foldedTables(
    memberTable(result, clocks, {
      caption: "latency of the whole run",
      notes: [
        "Client: from the first attempt to the reply, as the user sees it. Service: from entering the system to leaving it, with all that is done behind it.",
      ],
      columns: {
        "step, clock": ([, step, clock]) => `${step}, ${clock}`,
        "simulated answers": "count",
        mean: "mean",
        p50: "p50",
        p90: "p90",
        p99: "p99",
        "p99.9": "p999",
        longest: "max",
      },
    }),
  );
}

/** Lines and routes. */
export function network(view: View): Markup {
  const { result } = view;
  if (result.network === undefined) return html``;
  const switches = membersAt(result, "network", "routes")
    .flatMap((route) => membersAt(result, ...route, "switches"))
    .toSorted((a, b) => sumAt(result, ...a, "atMs").value - sumAt(result, ...b, "atMs").value);
  return foldedTables(
    memberTable(result, membersAt(result, "network", "lines"), {
      caption: "what crossed the lines",
      notes: [`Each direction of each line over the whole run.${warmUp(view)}`],
      columns: {
        "line and direction": "id",
        "fullest 10 s": "peakUtilisation",
        carried: "bytes",
        "messages lost": "lost",
      },
    }),
    memberTable(result, switches, {
      caption: "switches of routes",
      notes: ["Each route as one of its ends sees it."],
      columns: {
        at: "atMs",
        route: (path) => cellAt(result, [...path.slice(0, 3), "id"]),
        from: "from",
        to: "to",
      },
    }),
    memberTable(
      result,
      membersAt(result, "network", "routes").filter((route) => sumAt(result, ...route, "unsent").value > 0),
      {
        caption: "messages that found no line",
        notes: ["When they were sent, the route had no line left."],
        columns: { route: "id", "messages without a line": "unsent" },
      },
    ),
    memberTable(
      result,
      membersAt(result, "network", "routes").filter((_, route) => {
        const { resent = 0, givenUp = 0 } = result.network?.routes[route] ?? {};
        return resent + givenUp > 0;
      }),
      {
        caption: "messages that TCP sent again",
        notes: [
          "The tables above count each lost try. A message is lost for good only when its caller gives up.",
        ],
        columns: { route: "id", "further tries": "resent", "lost for good": "givenUp" },
      },
    ),
    memberTable(result, membersAt(result, "network", "campuses"), {
      caption: "campuses that were cut off",
      columns: {
        campus: "id",
        "calls that did not get in": "lost.calls",
        "answers that did not get out": "lost.answers",
      },
    }),
    schemaTable(result, "network", { caption: "connections, and packets shown in other regions" }),
  );
}

/** How the system reacted, in tables that only some runs have. */
export const reactions = ({ result }: View): Markup =>
  foldedTables(
    schemaTable(result, "later", {
      caption: "users who were told to come back later",
      notes: [
        "An order lives in one set. If that set's database cannot write, users are told that nothing is lost.",
      ],
    }),
    memberTable(result, membersAt(result, "breakers"), {
      caption: "circuit breakers",
      notes: [
        "While a callee did not answer, calls about existing orders were stopped, and users were told “later” at once.",
      ],
      columns: {
        "calls from": "from",
        to: "to",
        opened: "opened",
        "opened again after a try": "reopened",
        for: "openMs",
        "answered at once": "answeredAtOnce",
        "let through to try": "probed",
      },
    }),
    memberTable(result, membersAt(result, "failovers"), {
      caption: "changes of leaders",
      columns: {
        set: "set",
        at: "atMs",
        "old leader": "from",
        "new leader": "to",
        "noticed after": "detectedAfterMs",
        "new leader served after": "servesAfterMs",
      },
    }),
    memberTable(result, membersAt(result, "joins"), {
      caption: "sets that joined",
      notes: ["Old orders do not move. The shares are of the region's new orders, after the ramp."],
      columns: {
        at: "atMs",
        region: "region",
        sets: "sets",
        "sets before": "before",
        "ramp ends": "fullAtMs",
        "share in theory": "theory",
        "share on this ring": "ringShare",
        "share in this run": "newOrdersShare",
      },
    }),
  );

/** Parts that the scenario names, with all figures that the schema describes. */
export const namedParts = ({ result }: View): Markup =>
  foldedTables(
    schemaTable(result, "services", { caption: "services" }),
    schemaTable(result, "databases", { caption: "databases" }),
    schemaTable(result, "partners", { caption: "partners" }),
    schemaTable(result, "items", { caption: "items" }, { "sold out at": "soldOutAtMs" }),
    schemaTable(result, "bank", { caption: "the bank" }),
    schemaTable(result, "caches", { caption: "reads that caches answered" }),
  );

const ENGINES = {
  fifo: "one queue for each packet, in one server",
  db: "the lock of the packet's row in the database",
  cas: "a counter in the cache, compared and swapped",
} as const;

/** The ledger, messages and stale reads. */
export function consistency(view: View): Markup {
  const { result } = view;
  const { money, grabs } = result;
  const late = `Late and missing: for longer than the allowed lag after the commit.${warmUp(view)}`;
  const audit =
    money.violations.length === 0
      ? html`<p>The books balance to the fen: put into packets = opened + refunded + still in packets, opened = credited + owed.</p>`
      : html`<p><b>The books do not balance:</b></p><ul>${money.violations.map((text) => html`<li><bdi>${text}</bdi></li>`)}</ul>`;
  const ledger = !hasPackets(result)
    ? null
    : money.packets === 0
      ? html`<p>No packet was made in this run.</p>`
      : html`<p class="lead">${sentence(rightAgain(view))}</p>${audit}${foldedTables(schemaTable(result, "money", { caption: "the ledger", notes: [late] }))}`;
  return html`${ledger}${foldedTables(
    schemaTable(
      result,
      "books",
      { caption: "records that messages wrote", notes: [late] },
      {
        "half of them written within": "lagMs.p50",
        "99 % of them written within": "lagMs.p99",
        "right again at": "rightAgainAtMs",
      },
    ),
    ...(grabs === undefined
      ? []
      : [
          schemaTable(result, "grabs", {
            caption: "grabs that competed",
            notes: [`Their order came from ${ENGINES[grabs.engine]}.`],
          }),
        ]),
    schemaTable(result, "staleness", { caption: "stale reads" }),
  )}`;
}
