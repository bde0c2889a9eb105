// The sliders of the form, and the overrides that they stand for.

export const knobs = [...document.querySelectorAll("#what-if [data-paths]")];

/** Seconds since midnight as a time of day. */
const momentText = (seconds) =>
  new Date(1000 * seconds).toISOString().slice("1970-01-01T".length, -".000Z".length);

/** A fault cannot last 0 s, so that position turns the fault off. */
const isOff = ({ dataset }, number) => number === 0 && /^faults\.\S+\.for$/.test(dataset.paths);

/** The overrides for a position of a slider. */
export const setsOf = (knob, number = Number(knob.value)) =>
  knob.dataset.paths
    .split(" ")
    .map((path) =>
      isOff(knob, number) ? path.replace(/for$/, "off=true") : `${path}=${number}${knob.dataset.unit}`,
    );

/** The slider that an override belongs to, and its position; undefined if there is none. */
export function positionOf(set) {
  const text = set.slice(set.indexOf("=") + 1);
  const number = text === "true" ? 0 : Number.parseFloat(text);
  const knob = knobs.find((one) => setsOf(one, number).includes(set));
  return knob && { knob, number };
}

/** A number with its unit, or a time of day. At the end of its range a switch is never used. */
export function positionText(knob, number = Number(knob.value), space = " ") {
  const { unit, clock } = knob.dataset;
  if (clock !== undefined) return number === Number(knob.max) ? "never" : momentText(Number(clock) + number);
  return `${number}${space}${unit}${isOff(knob, number) ? " (no fault)" : ""}`;
}
