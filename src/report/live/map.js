// The map of the system at a moment of the run. report/map/playback.ts writes its data.
import { data } from "./data.js";
import { unpackedNumbers } from "./unpacked.js";
import { clock } from "./words.js";

const mapElements = document.querySelectorAll("#map .system-map *");
const mapTracks = data.map.tracks.map(unpackedNumbers);
let mapStep = -1;

/** Shows a moment on the map, with its time and the newest event. */
export function showMap(ms) {
  const { startsMs, captions, changes, values } = data.map;
  document.getElementById("now").textContent = clock(ms, data.startOfDayMs, false);
  document.getElementById("said").textContent = captions.findLast(([atMs]) => atMs <= ms)?.[1] ?? "";
  const step = Math.max(
    0,
    startsMs.findLastIndex((startMs) => startMs <= ms),
  );
  for (const [element, attribute, track] of changes) {
    const value = mapTracks[track][step];
    if (value === mapTracks[track][mapStep]) continue;
    if (attribute === "") mapElements[element].textContent = values[value];
    else mapElements[element].setAttribute(attribute, values[value]);
  }
  mapStep = step;
}
