import { openStream, type RandomStream } from "../../../../src/kernel/random.ts";

/** Names of the parts of a random system. */
export type Names = Readonly<Record<"browse" | "buy" | "web" | "stock" | "bank", string>>;

export const USUAL_NAMES: Names = { browse: "browse", buy: "buy", web: "web", stock: "stock", bank: "bank" };

const SECONDS = 15;

/** A random small system with a few thousand requests, mostly with a fault or a rush. Its text depends on the seed and the names only. */
export function randomSystem(seed: string, names: Names = USUAL_NAMES, more = ""): string {
  const draws = openStream(seed, "system");
  const { browse, buy, web, stock, bank } = names;
  const pick = <Of>(items: readonly Of[]): Of => items[draws.integer(items.length)] as Of;
  const often = 40 + draws.integer(80);
  const seldom = 5 + draws.integer(20);
  const threads = 4 + draws.integer(30);
  const rush = draws.chance(0.2)
    ? `, rounds: [{name: rush, at: 5s, frames: [{after: 0s, rate: ${often * pick([1, 2, 4])}/s}, {after: 5s, rate: 0/s}]}]`
    : "";
  return `version: 1
name: random system
defaults: neutral
run: {from: 2026-01-01 12:00, to: ${SECONDS}s, drain: 5s, scale: 1/1, seed: "${seed}"}
client: {retries: ${pick([0, 0, 1, 2])}}
traffic:
  ${browse}: {background: [{from: 0s, to: ${SECONDS}s, rate: ${often}/s}]${rush}}
  ${buy}: {background: [{from: 0s, to: ${SECONDS}s, rate: ${seldom}/s}]}
requests:
  ${browse}: {does: [call: ${web}/show]}
  ${buy}: {does: [call: ${web}/order]}
services:
  ${web}:
    servers: ${1 + draws.integer(4)}
    threads: ${threads}
    queue: ${pick([0, 10, 100])}
    ${
      draws.chance(0.15)
        ? `cores: 1
    scaling: {by: ${pick(["threads", "cores"])}, target: 50%, min: 1, max: 6, calm: 5s}`
        : ""
    }
    does: {show: [logic: ${1 + draws.integer(8)}ms, call: ${stock}], order: [logic: 5ms, call: ${bank}]}
    calls: {${stock}: ${termsOf(draws, pick, 0.2)}, ${bank}: ${termsOf(draws, pick)}}
  ${stock}: {servers: ${1 + draws.integer(3)}, threads: ${3 + draws.integer(20)}, does: [wait: ${5 + draws.integer(30)}ms]}
partners: {${bank}: {serviceTime: ${50 + draws.integer(300)}ms}}
${faultsOf(draws, pick, names)}
${draws.chance(0.15) ? `actions: [{set: services.${web}.servers, to: ${pick([1, 6])}, at: 6s}]` : ""}
${more}
budgets:
  - {id: answered, figure: availability, min: ${pick(["99.9%", "99%", "95%"])}}
  - {id: one-kind, figure: availability, steps: [${pick([browse, buy])}], min: ${pick(["99%", "90%"])}}
  - {id: quick, figure: latency, step: ${browse}, clock: service, quantile: 95%, max: ${pick([100, 300, 1000])}ms}
`;
}

type Pick = <Of>(items: readonly Of[]) => Of;

/** Terms of calls: half of them have neither a timeout nor a pool. */
function termsOf(draws: RandomStream, pick: Pick, optional = 0): string {
  const timeout = draws.chance(0.4) ? [`timeout: ${pick(["200ms", "1s", "5s"])}`] : [];
  const retries = draws.chance(0.2) ? [`retries: ${1 + draws.integer(2)}`] : [];
  const pool = draws.chance(0.3)
    ? [`pool: ${1 + draws.integer(12)}`, `whenFull: ${pick(["fail", "wait"])}`]
    : [];
  const without = draws.chance(optional) ? ["whenFailed: goOn"] : [];
  const cache = draws.chance(optional) ? ["cache: {hit: 60%, entries: 50}"] : [];
  return `{${[...timeout, ...retries, ...pool, ...without, ...cache].join(", ")}}`;
}

function faultsOf(draws: RandomStream, pick: Pick, { web, stock, bank }: Names): string {
  const when = () => `at: ${pick([4, 4, 6])}s, for: ${pick([2, 4, 8])}s`;
  const ofBank = pick([
    `{kind: grayPartner, partner: ${bank}, delay: ${pick([1, 5, 20])}s, ${when()}}`,
    `{kind: grayPartner, partner: ${bank}, failures: ${pick([20, 100])}%, ${when()}}`,
  ]);
  const ofServers = pick([
    `{kind: grayService, service: ${stock}, delay: ${pick([100, 1000, 5000])}ms, ${when()}}`,
    `{kind: loseServers, service: ${web}, servers: 1, ${when()}}`,
    `{kind: degradeCalls, from: ${web}, to: ${stock}, loss: ${pick([1, 10])}%, delay: 50ms, ${when()}}`,
    `{kind: restartServers, service: ${web}, batches: 2, at: 5s, for: 5s}`,
  ]);
  const faults = [ofBank, ofServers].filter(() => draws.chance(0.5));
  return faults.length === 0 ? "" : `faults: [${faults.join(", ")}]`;
}
