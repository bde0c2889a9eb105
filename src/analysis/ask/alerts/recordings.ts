import { passes, type Selector } from "./promql.ts";
import { CannotJudge } from "./reasons.ts";
import type { Rule } from "./rules.ts";

/** The recording rules of some files, by the series that they write. */
export class Recordings {
  private readonly byName: ReadonlyMap<string | undefined, readonly Rule[]>;

  constructor(rules: readonly Rule[]) {
    this.byName = Map.groupBy(rules, ({ record }) => record);
  }

  has({ name }: Selector): boolean {
    return this.byName.has(name);
  }

  /** The rules whose series a selector reads. Rules that record the same name with other labels record other series. */
  of({ name, matchers }: Selector): Rule[] {
    return (this.byName.get(name) ?? []).filter(({ labels = {} }) =>
      matchers.every((matcher) => {
        const text = labels[matcher.label];
        return text === undefined || passes(matcher, text);
      }),
    );
  }

  /**
   * The rules that some selectors depend on, each after the rules that it reads.
   *
   * @throws CannotJudge if no rule records a series, or a rule reads its own series
   */
  behind(selectors: readonly Selector[]): Rule[] {
    const begun = new Set<Rule>();
    const found = new Set<Rule>();
    const visit = (selector: Selector): void => {
      const rules = this.of(selector);
      if (rules.length === 0 && this.has(selector))
        throw new CannotJudge("metric", `${selector.name} with labels that no rule records`);
      for (const rule of rules) {
        if (found.has(rule)) continue;
        if (begun.has(rule))
          throw new CannotJudge("metric", `${selector.name}, which is recorded from itself`);
        begun.add(rule);
        rule.reads.selectors.forEach(visit);
        found.add(rule);
      }
    };
    selectors.forEach(visit);
    return [...found];
  }
}
