import { NAME_MAX, RESERVED } from "../../../../scenario/checks/requests.ts";
import { type EditedText, memberOf } from "../../../../scenario/edit/edited-text.ts";
import { InputError } from "../../../../scenario/input-error.ts";

const SECTIONS = ["requests", "services", "databases", "queues", "partners"];

/** A name that is not taken: "database", "database2". */
export function unusedName(taken: readonly unknown[], wanted: string): string {
  let name = wanted;
  for (let i = 2; taken.includes(name); i++) name = `${wanted}${i}`;
  return name;
}

/** A name that no part and no place of the file has. */
export function freeName(file: EditedText, wanted: string): string {
  const places = ["regions", "lines", "routes"].flatMap((key) => file.items(key));
  const ofPlaces = places.flatMap((place) => [memberOf(place, "id"), memberOf(place, "campuses")].flat());
  return unusedName([...SECTIONS.flatMap((section) => file.keys(section)), ...ofPlaces], wanted);
}

/**
 * The identifier for a name that people type: "Redis-sessions" for "Redis (sessions)".
 *
 * @param kind put before a name that cannot stand alone: "service-2fa"
 */
export function identifierOf(typed: string, kind: string): string {
  if (typed === "") throw new InputError("A name cannot be empty.");
  const words = typed.match(/[\p{L}\p{M}\p{N}_-]+/gu) ?? [];
  const plain = words.join("-");
  // The loader skips keys that begin with x-.
  const isReserved =
    plain.startsWith("x-") || plain in Object.prototype || (kind === "users" && RESERVED.includes(plain));
  const name = /^\p{L}/u.test(plain) && !isReserved ? plain : [kind, ...words].join("-");
  return name.slice(0, NAME_MAX).replace(/\p{Surrogate}$/u, "");
}
