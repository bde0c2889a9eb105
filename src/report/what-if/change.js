// "Change this system": the page of `hongbao open` takes the place of the report, offline and at the same address.
import { hashOf, setsIn } from "./address.js";
import { shownSets } from "./answers.js";
import { ask, packedText, unpackedOnce } from "./engine.js";

/** "#change", or with the changes of "What if": "#change&access.servers=560" */
const CHANGE = /^#change(?:&|$)/;
const changeButton = document.getElementById("change-system");
const isOfEditor = (hash) => CHANGE.test(hash) || hash.startsWith("#system/");

const escapedText = (text) =>
  text.replaceAll("&", "&amp;").replaceAll('"', "&quot;").replaceAll("\n", "&#10;");

async function showPage() {
  const [, page] = await unpackedOnce();
  // A link may hold another system.
  const sets = setsIn(location.hash.replace(CHANGE, "#"));
  const own = CHANGE.test(location.hash) ? (await ask({ ask: "file", sets })).file : undefined;
  const meta = own === undefined ? "" : `<meta name="hongbao-own" content="${escapedText(own)}">\n`;
  const whole = page.replace("</head>", () => `${meta}</head>`).replace("@engine@", packedText);
  document.open();
  document.write(whole);
  document.close();
  // The browser's Back changes only the address.
  addEventListener("popstate", () => isOfEditor(location.hash) || location.reload());
}

changeButton.addEventListener("click", () => {
  changeButton.disabled = true;
  changeButton.textContent = "Opening the editor …";
  history.pushState(null, "", hashOf(["change", ...shownSets()]));
  showPage();
});
addEventListener("hashchange", () => isOfEditor(location.hash) && showPage());
if (isOfEditor(location.hash)) showPage();
