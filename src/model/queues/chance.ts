/** The chance that at least one of several independent causes strikes: a key of the scenario, and the current faults. */
export class CombinedChance {
  value = -0;
  private readonly shares: number[] = [];

  constructor(share: number) {
    this.change(share);
  }

  /** Adds a cause. A negative share removes the cause again. */
  change(share: number): void {
    const { shares } = this;
    if (share < 0) shares.splice(shares.lastIndexOf(-share), 1);
    else shares.push(share);
    this.value = shares.reduce((chance, other) => chance + (1 - chance) * other, 0);
  }
}
