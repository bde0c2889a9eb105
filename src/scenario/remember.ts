/** Computes a value only once for each object, such as a scenario. The object must not change afterwards. */
export function oncePer<Key extends object, Value>(make: (key: Key) => Value): (key: Key) => Value {
  const cache = new WeakMap<Key, Value>();
  return (key) => {
    const value = cache.get(key) ?? make(key);
    cache.set(key, value);
    return value;
  };
}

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
