/**
 * For keys of a scenario that are spread into options: `...(spec satisfies KnownKeys<typeof spec, Options, "other">)`. A spread passes
 * unknown keys silently, so the model would ignore a new or renamed key. With this type, the compiler names that key.
 *
 * `ReadElsewhere` lists the keys that are no options, because other code reads them.
 */
export type KnownKeys<Spec, Options, ReadElsewhere extends keyof Spec = never> = Record<
  Exclude<keyof Spec, keyof Options | ReadElsewhere>,
  never
>;
