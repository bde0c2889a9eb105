// vega for pages whose security policy forbids `eval`: it interprets expressions instead of compiling them.
import { View as PlainView, parse as parsed, type Runtime, type Spec, type ViewOptions } from "vega";
import { expressionInterpreter } from "vega-interpreter";

// @ts-expect-error Vega's declarations lack `SVGStringRenderer`.
export { resetSVGDefIds, SVGStringRenderer } from "vega";

export const parse = (spec: Spec): Runtime => parsed(spec, undefined, { ast: true });

export class View extends PlainView {
  constructor(runtime: Runtime, options?: ViewOptions) {
    super(runtime, { ...options, expr: expressionInterpreter });
  }
}
