import { isJsonRecord } from "../../../../result/resolved.ts";
import type { EditedText } from "../../../../scenario/edit/edited-text.ts";
import { InputError } from "../../../../scenario/input-error.ts";
import { disconnect, type PartPath, stepsIn, targetOf } from "./calls.ts";
import { NAMING } from "./rename-part.ts";

/** Removes a part, and the calls to it. */
export function removePart(file: EditedText, part: PartPath): void {
  const [section, name] = part;
  if (section === "requests" && file.keys(section).length === 1 && file.keys("traffic").length <= 1)
    throw new InputError("A system needs users. Add other users before you remove these.");
  for (const other of ["requests", "services"])
    for (const key of file.keys(other))
      if (key !== name || other !== section) disconnectFrom(file, [other, key], part);
  for (const queue of file.keys("queues"))
    if (targetOf({ call: file.value(["queues", queue, "calls"]) }) === name)
      file.remove(["queues", queue, "calls"]);
  for (const service of file.keys("services"))
    if (file.value(["services", service, "health", "needs"]) === name)
      file.remove(["services", service, "health", "needs"]);
  file.remove(part);
  if (section === "requests") file.remove(["traffic", name]);
  // Nothing checks a fault that is off, so it would stay behind.
  for (const [i, fault] of [...file.items("faults").entries()].reverse())
    if (isJsonRecord(fault) && fault.off === true && NAMING.some((key) => fault[key] === name))
      file.remove(["faults", i]);
}

function disconnectFrom(file: EditedText, from: PartPath, to: PartPath): void {
  const isCalling = stepsIn(file.value([...from]), []).some(({ step }) => targetOf(step) === to[1]);
  if (isCalling || file.value([...from, "calls", to[1]]) !== undefined) disconnect(file, from, to);
}
