// "Change this system": the page of `hongbao open` takes the place of the report, offline and at the same address.
import { hashOf, setsIn } from "./address.js";
import { shownSets } from "./answers.js";
import { ask, data, packedText, unpackedOnce } from "./engine.js";

/** "#change", or with the changes of "What if": "#change&access.servers=560" */
const CHANGE = /^#change(?:&|$)/;
const changeButton = document.getElementById("change-system");
const isOfEditor = (hash) => CHANGE.test(hash) || hash.startsWith("#system/");

const escapedText = (text) =>
  text.replaceAll("&", "&amp;").replaceAll('"', "&quot;").replaceAll("\n", "&#10;");

const metaElement = (name, content) =>
  content === undefined ? "" : `<meta name="hongbao-${name}" content="${escapedText(content)}">\n`;

async function showPage() {
  const [, page] = await unpackedOnce();
  // A link may hold another system.
  const sets = setsIn(location.hash.replace(CHANGE, "#"));
  const shownRun = { sets, seed: data.seeds[0], window: sets.length === 0 ? data.ownWindow : data.window };
  const { file, window } = CHANGE.test(location.hash) ? await ask({ ask: "file", ...shownRun }) : {};
  const meta = metaElement("own", file) + metaElement("window", window && JSON.stringify(window));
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
