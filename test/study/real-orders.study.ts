import { TROUBLE } from "./real/real-system.ts";
import { study } from "./real/study.ts";

const WORKERS = ["worker-1", "worker-2"];

study({
  title: "Orders through nginx, Redis and a queue",
  folder: "orders",
  needs: ["nginx", "redis-server"],
  async start(machine) {
    const REDIS = await machine.redis();
    for (const name of WORKERS) await machine.node(name, "orders/worker.js", { REDIS });
    const servers = [];
    for (const name of ["web-1", "web-2", "web-3"])
      servers.push(await machine.node(name, "orders/web.js", { REDIS }));
    return machine.nginx(servers);
  },
  cases: [
    { name: "130/s: web servers at 70 %, consumers at 92 %", times: 130 / 32, seconds: 35 },
    { name: "165/s: web servers at 89 %, consumers at 117 %", times: 165 / 32, seconds: 35 },
    {
      name: "100/s, a web server stopped for 10 s",
      times: 100 / 32,
      seconds: 35,
      scenario: { faults: [{ kind: "grayService", service: "web", servers: 1, frozen: true, ...TROUBLE }] },
      trouble: {
        begin: (machine) => machine.signal("web-1", "SIGSTOP"),
        end: (machine) => machine.signal("web-1", "SIGCONT"),
      },
    },
    {
      name: "100/s, all consumers stopped for 10 s",
      times: 100 / 32,
      seconds: 35,
      scenario: { faults: [{ kind: "stopConsumers", queue: "jobs", ...TROUBLE }] },
      trouble: {
        begin: (machine) => WORKERS.map((name) => machine.signal(name, "SIGSTOP")),
        end: (machine) => WORKERS.map((name) => machine.signal(name, "SIGCONT")),
      },
    },
  ],
});
