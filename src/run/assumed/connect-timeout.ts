import { callsOfService } from "../../scenario/services/work.ts";
import { partsBehind } from "../parts-behind.ts";
import { isAboutRequests } from "./about-requests.ts";
import type { AssumptionSource } from "./source.ts";

/** Without `connectTimeout`, a call's `timeout` also ends its wait for a connection. nginx's `proxy_read_timeout` does not. */
export const nginxConnectTimeout: AssumptionSource = (budget, _, { world }) => {
  if (!isAboutRequests(budget)) return [];
  const { scenario } = world.params;
  const { services = {} } = scenario;
  const unaccepting = new Set(world.edges.flatMap((edge) => edge.services?.unaccepting ?? []));
  const behindNginx = [...unaccepting].filter((name) => services[name]?.health.passive?.rule === "nginx");
  if (behindNginx.length === 0) return [];
  const needed = partsBehind(budget, scenario);
  return Object.entries(services)
    .filter(([from]) => needed === "all" || needed.has(from))
    .flatMap(([from, caller]) =>
      behindNginx
        .filter((to) => callsOfService(caller).includes(to) && caller.calls[to]?.connectTimeout === undefined)
        .map((to) => {
          const key = `services.${from}.calls.${to}.connectTimeout`;
          return {
            key,
            text: `the timeout of calls from ${from} also ends their wait for a server of ${to} that accepts no connection`,
            advice: `nginx waits for its proxy_connect_timeout instead, which is 60 s by default. Set ${key} to yours.`,
            usual: [`${key}=60s`],
          };
        }),
    );
};
