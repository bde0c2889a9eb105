/** A copy of a record without its undefined members, so that it equals the record that is read back from JSON. */
export const withoutUndefined = <Members extends object>(record: Members): Members =>
  Object.fromEntries(Object.entries(record).filter(([, value]) => value !== undefined)) as Members;
