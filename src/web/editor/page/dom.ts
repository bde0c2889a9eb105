import { noChange } from "lit-html";
import { Directive, directive, type ElementPart } from "lit-html/directive.js";
import { unsafeHTML } from "lit-html/directives/unsafe-html.js";
import type { Markup } from "../../../report/markup.ts";

// Views draw with lit-html, which keeps the elements that are there. So focus, typed text and a pressed button outlast each drawing.
export { html, nothing, render, svg, type TemplateResult } from "lit-html";
export { repeat } from "lit-html/directives/repeat.js";

/** An element of page.html. */
export function byId<Kind extends Element = HTMLElement>(id: string): Kind {
  const element = document.querySelector<Kind>(`#${id}`);
  if (element === null) throw new Error(`The page lacks #${id}.`);
  return element;
}

/** A piece of a report within a template. `Markup` has escaped the users' texts. Its elements are replaced whenever its text changes. */
export const fromReport = ({ text }: Markup): unknown => unsafeHTML(text);

type Styles = Readonly<Record<string, string>>;

/** `<i ${styled({ left: "3%" })}>`. The page's policy forbids the attribute `style`, which lit-html's own `styleMap` writes. */
export const styled: (styles: Styles) => unknown = directive(
  class extends Directive {
    render(_styles: Styles): unknown {
      return noChange;
    }

    override update({ element }: ElementPart, [styles]: [Styles]): unknown {
      const { style } = element as HTMLElement;
      for (const [name, value] of Object.entries(styles)) style.setProperty(name, value);
      return noChange;
    }
  },
);

export const isPhone = (): boolean => innerWidth < 700;
