import { expect, test } from "vitest";
import { runLab } from "../../../src/run/lab/lab-run.ts";
import { lab } from "./lab-text.ts";

/** Each source sends ten requests a second to a station where nobody has to wait. */
const EVERY_KIND = `
run: {requests: 60k, warmup: 0, replications: 1}
sources:
  - {id: poisson, arrivals: {poisson: 10/s}, path: [crowd]}
  - {id: batches, arrivals: {poisson: 2/s, batch: 5}, path: [crowd]}
  - {id: clockwork, arrivals: {renewal: 100ms}, path: [crowd]}
  - {id: measured, arrivals: {renewal: {empirical: [50ms, 150ms]}}, path: [crowd]}
  - {id: curve, arrivals: {curve: [{from: 0s, to: 10h, rate: 4/s}, {from: 0s, to: 10h, rate: 6/s}]}, path: [crowd]}
  - {id: swinging, arrivals: {sinusoid: {mean: 10/s, amplitude: 5/s, period: 10s}}, path: [crowd]}
  - {id: clients, arrivals: {closed: {clients: 10, think: {exponential: 1s}}}, path: [crowd]}
stations: [{id: crowd, servers: 1M, service: 0s}]
`;

test("traffic.load multiplies the arrivals of every kind of source, and the clients of a closed one.", async () => {
  for (const load of [1, 1.5])
    for (const { figures } of (await runLab(lab(EVERY_KIND, [`traffic.load=${load}`]))).sources)
      expect(Math.abs((figures.throughput?.estimate ?? 0) / (10 * load) - 1)).toBeLessThan(0.05);
});

test("traffic.load rounds the clients of a closed source to a whole number, and leaves at least one.", async () => {
  const text = EVERY_KIND.replace("clients: 10,", "clients: 1,").replace("60k", "10k");
  const few = await runLab(lab(text, ["traffic.load=0.2"]));
  const more = await runLab(lab(text, ["traffic.load=1.6"]));
  expect(few.sources.at(-1)?.figures.throughput?.estimate).toBeCloseTo(1, 0);
  expect(more.sources.at(-1)?.figures.throughput?.estimate).toBeCloseTo(2, 0);
});

test("A load of 1 changes no figure.", async () => {
  const short = EVERY_KIND.replace("60k", "2k");
  expect((await runLab(lab(short, ["traffic.load=1"]))).sources).toEqual((await runLab(lab(short))).sources);
});
