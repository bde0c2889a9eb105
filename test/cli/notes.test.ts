import { expect, test } from "vitest";
import { hongbao, inSmallProject, save } from "./small-project.ts";

inSmallProject();

const MAILS = `version: 1
name: mails
defaults: neutral
run: {to: 20s}
sets: {count: 2}
traffic: {buy: {background: [{rate: 10/s}]}}
requests: {buy: {does: [publish: mails]}}
queues: {mails: {consumers: 4, serviceTime: 10ms}}
budgets: [{id: up, figure: availability, min: 80%}]
`;

const SEARCHES = [
  "check mails.yaml --workers 1",
  "capacity mails.yaml --vary traffic.load=1..2 --runs 10 --workers 1",
  "ask mails.yaml room --runs 2 --no-report --workers 1",
];
const TOTAL = "queues.mails.consumers={all: 4}";

async function outputOf(line: string, text = MAILS): Promise<string> {
  save("mails.yaml", text);
  const { stdout, stderr } = await hongbao(line);
  return `${stderr}${stdout}`;
}

const timesIn = (output: string, text: string): number => output.split(text).length - 1;

test.each(["validate mails.yaml", "run mails.yaml --no-why --no-report --workers 1"])(
  "%s prints a note on how the file was read.",
  async (line) => {
    expect(timesIn(await outputOf(line), TOTAL)).toBe(1);
  },
);

test.each(SEARCHES)("%s counts such notes, and names the command that shows them.", async (line) => {
  const output = await outputOf(`${line} --set sets.count=3`);
  expect(output).not.toContain(TOTAL);
  expect(output).toMatch(/^1 note .* validate mails\.yaml --set sets\.count=3$/m);
});

test("A file without such notes gets no line about them.", async () => {
  const output = await outputOf("check mails.yaml --workers 1 --set sets.count=1");
  expect(output).not.toContain("validate");
});

test.each(SEARCHES)("%s prints a warning on the file once.", async (line) => {
  const withWallet = MAILS.replace("80%}", "80%}, {id: fresh, figure: queueAge, queue: wallet, max: 5s}");
  expect(timesIn(await outputOf(line, withWallet), "budgets.fresh.queue=mails")).toBe(1);
});
