import { z } from "zod";

/**
 * A list schema that checks all items in one loop. A result can have a million figures, and zod's check of each would take half the time to
 * read it. Only a list with an invalid item is parsed again, for the error message.
 *
 * @param isValid whether an item is valid
 */
export function longList<T extends z.ZodType>(schema: T, isValid: (item: unknown) => boolean): z.ZodArray<T> {
  const list = z.array(schema);
  const parseEach = list._zod.parse;
  list._zod.parse = (payload, context) =>
    Array.isArray(payload.value) && payload.value.every(isValid) ? payload : parseEach(payload, context);
  list._zod.run = list._zod.parse;
  return list;
}
