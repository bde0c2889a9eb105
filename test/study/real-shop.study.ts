import { freePort } from "../free-port.ts";
import type { Machine } from "./real/machine.ts";
import { TROUBLE } from "./real/real-system.ts";
import { study } from "./real/study.ts";

const ports = { db: 0, provider: 0, second: 0 };
const startSecond = (machine: Machine) =>
  machine.node("store-2", "shop/store.js", { DB: ports.db }, ports.second);
const slowProvider = (times: number) => fetch(`http://127.0.0.1:${ports.provider}/set/slower/${times}`);

study({
  title: "A shop",
  folder: "shop",
  needs: ["postgresql"],
  async start(machine) {
    ports.db = await machine.postgres();
    ports.provider = await machine.node("provider", "shop/provider.js");
    ports.second = await freePort();
    await startSecond(machine);
    const first = await machine.node("store-1", "shop/store.js", { DB: ports.db });
    const STORES = [first, ports.second].map((port) => `http://127.0.0.1:${port}`).join(" ");
    const PROVIDER = `http://127.0.0.1:${ports.provider}`;
    return machine.node("front", "shop/front.js", { STORES, PROVIDER });
  },
  cases: [
    { name: "127/s, 90 % of the limit", times: 127 / 35, seconds: 40 },
    { name: "184/s, 130 % of the limit", times: 184 / 35, seconds: 30 },
    {
      name: "100/s, the provider 5 times as slow for 10 s",
      times: 100 / 35,
      seconds: 35,
      scenario: { faults: [{ kind: "grayPartner", partner: "provider", slower: 5, ...TROUBLE }] },
      trouble: { begin: () => slowProvider(5), end: () => slowProvider(1) },
    },
    {
      name: "100/s, a store killed for 10 s",
      times: 100 / 35,
      seconds: 35,
      scenario: { faults: [{ kind: "loseServers", service: "store", servers: 1, ...TROUBLE }] },
      trouble: { begin: (machine) => machine.signal("store-2", "SIGKILL"), end: startSecond },
    },
    {
      name: "100/s, a store stopped for 10 s",
      times: 100 / 35,
      seconds: 35,
      scenario: { faults: [{ kind: "grayService", service: "store", servers: 1, frozen: true, ...TROUBLE }] },
      trouble: {
        begin: (machine) => machine.signal("store-2", "SIGSTOP"),
        end: (machine) => machine.signal("store-2", "SIGCONT"),
      },
    },
  ],
});
