import { TROUBLE } from "./real/real-system.ts";
import { study } from "./real/study.ts";

const ports = { api: 0, engine: 0 };
const set = (port: "api" | "engine", key: string, value: number) =>
  fetch(`http://127.0.0.1:${ports[port]}/set/${key}/${value}`);

const slowEngine = {
  times: 70 / 25,
  seconds: 35,
  trouble: { begin: () => set("engine", "slower", 4), end: () => set("engine", "slower", 1) },
};
const faults = [{ kind: "grayService", service: "engine", slower: 4, ...TROUBLE }];
/** What differs in how the API calls the engine. */
const calling = (terms: object) => ({ faults, services: { api: { calls: { engine: terms } } } });

study({
  title: "An API that waits for a slow search",
  folder: "search",
  needs: [],
  async start(machine) {
    ports.engine = await machine.node("engine", "search/engine.js");
    ports.api = await machine.node("api", "search/api.js", { ENGINE: ports.engine });
    return ports.api;
  },
  cases: [
    { name: "90/s, 75 % of the limit", times: 90 / 25, seconds: 35 },
    { name: "115/s, 96 % of the limit", times: 115 / 25, seconds: 35 },
    { name: "70/s, the search 4 times as slow for 10 s", ...slowEngine, scenario: { faults } },
    {
      name: "the same, with at most 14 calls at a time",
      ...slowEngine,
      scenario: calling({ pool: 14, whenFull: "fail" }),
      before: () => set("api", "limit", 14),
    },
    {
      name: "the same, without retries or a limit",
      ...slowEngine,
      scenario: calling({ retries: 0 }),
      before: () => Promise.all([set("api", "limit", 1000), set("api", "retries", 0)]),
    },
  ],
});
