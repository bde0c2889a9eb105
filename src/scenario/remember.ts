/** Returns a cache that computes the value of each key only once. @param max number of entries at which it is cleared */
export function remember<Value>(max = Number.POSITIVE_INFINITY): (key: string, make: () => Value) => Value {
  const cache = new Map<string, Value>();
  return (key, make) => {
    if (cache.size >= max && !cache.has(key)) cache.clear();
    return cache.getOrInsertComputed(key, () => make());
  };
}
