import { GIVEN_GALLERY, type GivenFiles } from "../messages.ts";

/** A system that people can start from. The builder of the page writes the list into it. */
export interface StartingSystem {
  readonly name: string;
  /** What to look at, in one or two sentences. */
  readonly about: string;
  /** The heading of its list. A system without one is offered first, as a large card. */
  readonly group?: string;
  /** Its file in the gallery. */
  readonly path?: string;
  readonly text: string;
  readonly files?: GivenFiles;
  /** For an evening to rehearse: what breaks. */
  readonly rehearses?: "its faults" | "any fault";
}

/** @param taken the names of the user's other systems */
export function emptySystem(taken: readonly string[] = []): StartingSystem {
  let name = "My system";
  for (let number = 2; taken.includes(name); number++) name = `My system ${number}`;
  return {
    name: "Start from scratch",
    about: "One request type and one service. Add your own components to them.",
    text: `version: 1
name: ${name}
defaults: neutral
run: {from: 2026-01-01 12:00, to: "12:05"}

traffic:
  visit: {background: [{rate: 100/s}]}
requests:
  visit: {does: [call: web]}
services:
  web: {servers: 2, cores: 2, threads: 100, does: [logic: 10ms]}

budgets:
  - {id: availability, figure: availability, min: 99.9%}
`,
  };
}

export const startingSystems = (): StartingSystem[] =>
  JSON.parse(document.getElementById("systems")?.textContent ?? "[]") as StartingSystem[];

/** The files of the gallery that the page contains. */
export const galleryOf = (systems: readonly StartingSystem[]): GivenFiles =>
  Object.fromEntries(
    systems.flatMap(({ path, text, files = {} }) => [
      [`${GIVEN_GALLERY}/${path}`, text],
      ...Object.entries(files),
    ]),
  );
