// vega for pages whose security policy forbids `eval`: it interprets expressions instead of compiling them.
import { View as PlainView, parse as parsed } from "vega";
import { expressionInterpreter } from "vega-interpreter";

export { resetSVGDefIds, SVGStringRenderer } from "vega";

export const parse = (spec) => parsed(spec, undefined, { ast: true });

export class View extends PlainView {
  constructor(runtime, options) {
    super(runtime, { ...options, expr: expressionInterpreter });
  }
}
