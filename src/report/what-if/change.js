// "Change this system": the page of `hongbao open` takes the place of the report, offline and at the same address.
import { ask, packedText, unpackedOnce } from "./engine.js";

const CHANGE = "#change";
const changeButton = document.getElementById("change-system");

const escapedText = (text) =>
  text.replaceAll("&", "&amp;").replaceAll('"', "&quot;").replaceAll("\n", "&#10;");

async function showPage() {
  const [, page] = await unpackedOnce();
  // A link may hold another system.
  const own = location.hash === CHANGE ? (await ask({ ask: "file" })).file : undefined;
  const meta = own === undefined ? "" : `<meta name="hongbao-own" content="${escapedText(own)}">\n`;
  const whole = page.replace("</head>", () => `${meta}</head>`).replace("@engine@", packedText);
  document.open();
  document.write(whole);
  document.close();
}

changeButton.addEventListener("click", () => {
  changeButton.disabled = true;
  changeButton.textContent = "Opening the editor …";
  history.pushState(null, "", CHANGE);
  showPage();
});
if (location.hash === CHANGE || location.hash.startsWith("#system/")) showPage();
