import { expect, test } from "vitest";
import { asked } from "./asked.ts";
import { madeUpTrials } from "./made-up.ts";

const shop = (budgets: string) => `
defaults: neutral
run: {to: 60s, scale: 1/1}
traffic: {page: {background: [{from: 0s, to: 60s, rate: 100/s}]}}
requests: {page: {does: [logic: 1ms]}}
budgets: [${budgets}]
`;

test.each([
  ["", true],
  ["{id: answered, figure: availability, min: 99%}", false],
  ["{id: busy, figure: utilisation, of: sets, max: 80%}", true],
])(
  "An answer about a scenario with the goals [%s] tells whether it assumes one: %s",
  async (budgets, isAssumed) => {
    const { sentences } = await asked("room", madeUpTrials({ text: shop(budgets), answered: () => ({}) }));
    expect(
      sentences.some((text) =>
        /no budget for its requests.*“answered” was added: availability must be at least 99\.9 %/.test(text),
      ),
    ).toBe(isAssumed);
  },
);
