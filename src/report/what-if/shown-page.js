// The report around the panel: the original one, or a comparison with a changed run.

const placesIn = (page) => ["first", "engineers"].map((id) => page.getElementById(id));

/** The original elements are kept, because they have the results of searches that no worker repeats. */
const originalPlaces = placesIn(document);

/** The panel keeps its input, and its position on the screen. */
function replacePlaces(places) {
  const topOf = () => document.getElementById("what-if").getBoundingClientRect().top;
  const wasAt = topOf();
  const isOpen = document.getElementById("engineers").open;
  for (const [i, place] of placesIn(document).entries()) place.replaceWith(places[i]);
  document.getElementById("engineers").open = isOpen;
  if (scrollY > 0) scrollBy(0, topOf() - wasAt);
}

export function showOriginal() {
  if (!originalPlaces[0].isConnected) replacePlaces(originalPlaces);
}

export function showComparison(text) {
  const page = new DOMParser().parseFromString(text, "text/html");
  replacePlaces(placesIn(page));
  // The live view starts anew: the same script, which the page's policy knows, with other data.
  const live = document.getElementById("live-data");
  live.textContent = page.getElementById("live-data").textContent;
  const script = document.createElement("script");
  script.textContent = live.nextElementSibling.textContent;
  live.nextElementSibling.replaceWith(script);
}

// A link to a section would replace the changes in the address.
document.addEventListener("click", (event) => {
  const id = event.target.closest("a[href^='#']")?.getAttribute("href").slice(1);
  const section = id && document.getElementById(id);
  if (!section || originalPlaces[0].isConnected) return;
  event.preventDefault();
  section.tabIndex = -1;
  section.focus({ preventScroll: true });
  section.scrollIntoView();
});
