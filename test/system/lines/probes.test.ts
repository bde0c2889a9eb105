import { expect, test } from "vitest";
import { ANSWERED, faults, figureWith } from "./three-regions.ts";

const BROWNOUT = [
  "services.web.calls.api.timeout=1s",
  faults("degradeLine, line: ac, extraDelay: 600ms, at: 10s"),
];
const AFTER_SWITCH = `${ANSWERED}, when: {from: 20s, to: 40s}`;

const BACKUP = "{id: backup, between: [a, c], bandwidth: 100Mbps, delay: 60ms},";
const longLines = (backup: string) => `lines=[
  {id: ac, between: [a, c], bandwidth: 100Mbps, delay: 45ms}, ${backup}
  {id: ab, between: [a, b], bandwidth: 100Mbps, delay: 80ms}, {id: bc, between: [b, c], bandwidth: 100Mbps, delay: 90ms}]`;
const routes = (paths: string) => `routes=[
  {id: a-c, between: [a, c], ${paths}, quality: {kind: probes}},
  {id: a-b, between: [a, b], lines: [ab]}, {id: b-c, between: [b, c], lines: [bc]}]`;

test.each([
  ["backup line", "lines: [ac, backup], via: []", BACKUP],
  ["detour", "lines: [ac], via: [b]", ""],
])(
  "a route leaves a slow line for a healthy long %s, unless the file allows less than its round trip",
  async (_, paths, backup) => {
    const system = [longLines(backup), routes(paths), ...BROWNOUT];
    expect(await figureWith(AFTER_SWITCH, ...system)).toBe(1);
    expect(await figureWith(AFTER_SWITCH, ...system, "routes.a-c.quality.late=120ms")).toBe(0);
  },
);
