/** Returns a cache that computes the value of each key only once. @param max number of entries at which it is cleared */
export function remember<Value>(max = Number.POSITIVE_INFINITY): (key: string, make: () => Value) => Value {
  const cache = new Map<string, Value>();
  return (key, make) => {
    const cached = cache.get(key);
    if (cached !== undefined) return cached;
    const made = make();
    if (cache.size >= max) cache.clear();
    cache.set(key, made);
    return made;
  };
}
