import { html, type Markup, raw } from "./markup.ts";

/** The stripes of late messages. The element has no size but is not hidden: some browsers drop hidden patterns. */
export const patterns = (): Markup =>
  html`<svg class="patterns" width="0" height="0" aria-hidden="true" focusable="false"><defs><pattern id="hatch-late" width="5" height="5" patternUnits="userSpaceOnUse"><rect width="5" height="5" fill="var(--late)" fill-opacity="0.45"/><rect width="3" height="5" fill="var(--late)"/></pattern></defs></svg>`;

/** How every page begins. Its policy lets run, load and send only what it names. */
export function pageHead(title: string, policy: Markup | string, style: string): Markup {
  return html`<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${policy}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>${title}</title>
<style>${raw(style)}</style>
</head>`;
}
