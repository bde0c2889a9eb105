/** A function that replaces a method: it decides when the method runs, and what it returns. */
type MethodReplacement<Method> = Method extends (...args: infer Args) => infer Answer
  ? (go: () => Answer, ...args: Args) => Answer
  : never;

/**
 * Replaces a method of one object by `tell`, which decides when the original runs. The object's class does not change,
 * so simulations without tracing are not slowed down.
 */
export function around<Part extends object, Name extends keyof Part>(
  part: Part,
  name: Name,
  tell: MethodReplacement<Part[Name]>,
): void {
  const original = part[name] as (...args: unknown[]) => unknown;
  const instead = tell as (go: () => unknown, ...args: unknown[]) => unknown;
  part[name] = ((...args: unknown[]) => instead(() => original.apply(part, args), ...args)) as Part[Name];
}
