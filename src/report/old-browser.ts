// The editor and "What if" test the browser in the oldest syntax, because an old browser may not even parse their other code.

/** The newest feature that the simulator needs. */
const IS_NEW = "typeof Map.prototype.getOrInsertComputed === 'function'";

/**
 * A script that replaces the content of an element by a sentence if the browser is too old.
 *
 * @param what the subject of the sentence
 * @param otherwise the code for other browsers
 */
export const unlessOldBrowser = (selector: string, what: string, otherwise = ""): string => `if (${IS_NEW}) {
${otherwise}
} else {
  var place = document.querySelector('${selector}');
  place.innerHTML = '<p id="old-browser" role="alert">This browser is too old for ${what}. Update it, or use at least Chrome 145 or Firefox 144.</p>';
  place.hidden = false;
}`;
