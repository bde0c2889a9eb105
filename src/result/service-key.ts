import { isJsonRecord } from "./resolved.ts";

/** Whether an entry of a resolved scenario's `services` is not in the file, but describes the machine of one of its `databases`. */
export const isOfDatabase = (service: unknown): boolean =>
  isJsonRecord(service) && service.ofDatabase === true;

/** The key under which a file has a service: "services.web", or "databases.db". */
export const serviceKey = (name: string, service: unknown): string =>
  `${isOfDatabase(service) ? "databases" : "services"}.${name}`;

/** A path of a resolved scenario as its file has it: "databases.db.cores" for "services.db.cores". */
export function writtenKey(resolved: unknown, path: string): string {
  const [section, name = "", ...rest] = path.split(".");
  if (section !== "services" || !isJsonRecord(resolved) || !isJsonRecord(resolved.services)) return path;
  return [serviceKey(name, resolved.services[name]), ...rest].join(".");
}

/** A resolved scenario with only the services that its file has. */
export function withWrittenServices<Resolved>(resolved: Resolved): Resolved {
  if (!isJsonRecord(resolved) || resolved.databases === undefined) return resolved;
  const { services, ...others } = resolved;
  const written = Object.entries(services ?? {}).filter(([, service]) => !isOfDatabase(service));
  return (written.length === 0 ? others : { ...resolved, services: Object.fromEntries(written) }) as Resolved;
}
