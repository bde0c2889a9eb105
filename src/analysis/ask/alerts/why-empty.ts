import { heldAtEnd } from "./judge.ts";
import type { Question } from "./question.ts";

/**
 * Finds operators whose two sides have series, but none with the same labels, in alerts that never fire. Such an alert is silent whatever
 * happens.
 */
export async function whyEmpty(
  questions: readonly Question[],
  options: Parameters<typeof heldAtEnd>[1],
): Promise<Map<Question, string>> {
  const asked = questions.map(
    (question) => [question, operationsOf(question).flatMap(({ parts }) => parts)] as const,
  );
  const held = await heldAtEnd(new Map(asked), options);
  const found = new Map<Question, string>();
  for (const question of questions) {
    const empty = operationsOf(question).find(({ parts }) => {
      const [left, right, both] = parts.map((expr) => held.has(expr));
      return left && right && !both;
    });
    if (empty !== undefined)
      found.set(question, `the series on the two sides of "${empty.operator}" have no matching labels`);
  }
  return found;
}

/** The operators in the rules of a question, with the texts of the left side, the right side and the whole. */
const operationsOf = ({ rules }: Question) =>
  rules.flatMap(({ expr, reads }) =>
    reads.operations.map((whole) => ({
      operator: whole.operator,
      parts: [whole.left, whole.right, whole].map(({ from, to }) => expr.slice(from, to)),
    })),
  );
