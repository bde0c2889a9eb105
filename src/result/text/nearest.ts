/** The known word most similar to a misspelt one, if any is. Ignores case, separators, width and Unicode composition; swapped neighbours are one edit. */
export function nearest(written: string, known: readonly string[]): string | undefined {
  const from = normalised(written);
  let best: string | undefined;
  // One or two letters are too short to correct by more than their case.
  let limit = from.length < 3 ? 1 : Math.max(1, Math.floor(from.length / 3)) + 1;
  for (const word of known) {
    const to = normalised(word);
    if (Math.abs(to.length - from.length) >= limit) continue;
    const distance = editDistance(from, to);
    if (distance < limit) {
      limit = distance;
      best = word;
    }
  }
  return best;
}

function normalised(word: string): string[] {
  return [
    ...word
      .normalize("NFKC")
      .toLowerCase()
      .replace(/[\s_-]/g, "")
      .slice(0, 64),
  ];
}

/** Optimal string alignment distance: insertions, deletions, replacements and swaps of neighbours. */
function editDistance(a: readonly string[], b: readonly string[]): number {
  let before: number[] = [];
  let above = Array.from({ length: b.length + 1 }, (_, j) => j);
  for (let i = 1; i <= a.length; i++) {
    const row = [i];
    for (let j = 1; j <= b.length; j++) {
      const same = a[i - 1] === b[j - 1];
      let cost = Math.min((row[j - 1] ?? 0) + 1, (above[j] ?? 0) + 1, (above[j - 1] ?? 0) + (same ? 0 : 1));
      if (i > 1 && j > 1 && a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1])
        cost = Math.min(cost, (before[j - 2] ?? 0) + 1);
      row.push(cost);
    }
    before = above;
    above = row;
  }
  return above[b.length] ?? 0;
}
