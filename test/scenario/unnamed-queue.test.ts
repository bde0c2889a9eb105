import { expect, test } from "vitest";
import { notesOn } from "../../src/scenario/reasoning/notes/notes.ts";
import { steady, system } from "../analysis/ask/small-system.ts";
import { scenarioOf } from "../system/laws/small-night.ts";

test("A budget on the age of messages that names none of several queues gets a note.", () => {
  const notesWith = (queue: string) =>
    notesOn(
      scenarioOf(
        system(`traffic: {login: ${steady(10)}}
requests: {login: {does: [publish: sms]}}
queues: {sms: {serviceTime: 10ms}, mails: {serviceTime: 10ms}}
budgets: [{id: fresh, figure: queueAge, max: 30s${queue}}]`),
      ),
    ).join();
  expect(notesWith("")).toContain("Set budgets.fresh.queue=sms");
  expect(notesWith(", queue: sms")).not.toContain("wallet");
});
