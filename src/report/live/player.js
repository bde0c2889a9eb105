// Playback: the time axis of the strips moves the map and the cursor of the strips through the run.
import { data } from "./data.js";
import { showMap } from "./map.js";
import { clock } from "./words.js";

/** Time for which playback shows each step of the map, and for the whole run [ms]. */
const STEP_MS = 400;
const RUN_MS = [8000, 24_000];

const byId = (id) => document.getElementById(id);
const slider = byId("slider");
const play = byId("play");
const strips = document.querySelector(".strips");
const cursorTime = byId("cursor-time");
const [axisFromMs, axisToMs] = [strips.dataset.from, strips.dataset.to].map(Number);
const runMs = Math.max(RUN_MS[0], Math.min(RUN_MS[1], data.map.steps * STEP_MS));

let now = data.map.stillMs;
let playing = false;
let moved = false;

/** Hides the times of the axis that the time of the cursor would partly cover. */
function hideCoveredTicks() {
  const { left, right } = cursorTime.getBoundingClientRect();
  for (const tick of strips.querySelectorAll(".strip-axis .tick")) {
    const box = tick.getBoundingClientRect();
    tick.classList.toggle("covered", box.left < right && left < box.right);
  }
}

function showClock() {
  const text = clock(now, data.startOfDayMs, false);
  slider.value = String(Math.floor(now));
  slider.setAttribute("aria-valuetext", text);
  cursorTime.textContent = text;
  strips.style.setProperty("--now", String((now - axisFromMs) / (axisToMs - axisFromMs)));
  hideCoveredTicks();
}

function moveTo(ms) {
  moved = true;
  now = Math.min(Math.max(axisToMs, data.toMs) - 1, Math.max(axisFromMs, ms));
  showClock();
  showMap(now);
}

const scrollToMap = () => byId("map").scrollIntoView({ block: "nearest" });

function setPlaying(value) {
  playing = value;
  play.textContent = value ? "Pause" : "Play";
  if (!value) return;
  scrollToMap();
  // The map begins at the worst moment. People want to see what led to it.
  if (!moved || now >= axisToMs - 1) now = axisFromMs;
  let last = performance.now();
  const tick = (time) => {
    // "What if" may have replaced the page.
    if (!playing || !strips.isConnected) return setPlaying(false);
    moveTo(now + ((time - last) * (axisToMs - axisFromMs)) / runMs);
    last = time;
    if (now >= axisToMs - 1) setPlaying(false);
    else requestAnimationFrame(tick);
  };
  requestAnimationFrame(tick);
}

slider.min = String(axisFromMs);
slider.max = String(axisToMs);
slider.step = "1000";
showClock();
slider.addEventListener("input", () => {
  setPlaying(false);
  moveTo(Number(slider.value));
});
play.addEventListener("click", () => setPlaying(!playing));

/** "#at=22:31:10" in the address sets the map to that moment, so that a reader can share it. */
const links = [...document.querySelectorAll("[data-at]")];
const follow = (link) => link && moveTo(Number(link.dataset.at));
const addressParts = () => location.hash.slice(1).split("&");
const followTime = () =>
  follow(links.find((link) => addressParts().includes(link.getAttribute("href").slice(1))));
for (const link of links)
  link.addEventListener("click", (event) => {
    event.preventDefault();
    // The changes of "What if" stay in the address.
    const changes = addressParts().filter((part) => part.includes("=") && !part.startsWith("at="));
    history.replaceState(null, "", `#${[...changes, link.getAttribute("href").slice(1)].join("&")}`);
    follow(link);
    scrollToMap();
  });
document.body.classList.add("live");
byId("player").hidden = false;
slider.hidden = false;
new ResizeObserver(hideCoveredTicks).observe(strips);
addEventListener("hashchange", () => strips.isConnected && followTime());
followTime();
