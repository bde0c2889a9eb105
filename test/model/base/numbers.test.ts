import { expectTypeOf, test } from "vitest";
import type { OrderNumber, RegionIndex, RequestSlot, TaskSlot } from "../../../src/model/base/numbers.ts";
import { orderNumber } from "../../../src/model/base/order-number.ts";
import type { RequestTable } from "../../../src/model/base/request-table.ts";
import { GRAB } from "../../../src/model/base/step.ts";
import {
  COLUMN_REFUSED,
  FAILED_TIMEOUT,
  OUTCOME_GRANTED,
  REFUSED_BY_SET,
} from "../../../src/model/measure/step-counts.ts";
import { BUSY_PAGE } from "../../../src/model/requests/dropped-answers.ts";
import type { Journey } from "../../../src/model/requests/journey.ts";

// The compiler checks this file (`npm run types`). The functions inside the tests are never called.

test("a plain number is accepted as any code or handle", () => {
  expectTypeOf<number>().toExtend<RequestSlot>();
  expectTypeOf((journey: Journey, slots: Int32Array) => {
    journey.responses.refuse(slots[0] as number, 0, 0, REFUSED_BY_SET);
    journey.responses.handleMissedResponse(0, 0, 0, BUSY_PAGE, REFUSED_BY_SET);
  }).toBeFunction();
});

test("a code of another family is rejected", () => {
  expectTypeOf((journey: Journey, slot: RequestSlot) => {
    // @ts-expect-error a refuser for a failure reason
    journey.responses.fail(slot, 0, 0, REFUSED_BY_SET);
    // @ts-expect-error a column of the counts for a refuser
    journey.responses.refuse(slot, 0, 0, COLUMN_REFUSED);
    // @ts-expect-error a failure reason for an outcome
    journey.responses.answer(slot, 0, 0, false, FAILED_TIMEOUT);
    // @ts-expect-error the detail for the kind of a response
    journey.responses.handleMissedResponse(slot, 0, 0, OUTCOME_GRANTED, OUTCOME_GRANTED);
  }).toBeFunction();
});

test("a handle of another family is rejected", () => {
  expectTypeOf((requests: RequestTable, task: TaskSlot, order: OrderNumber, region: RegionIndex) => {
    // @ts-expect-error a task slot for a request slot
    requests.attempts(task);
    // @ts-expect-error an order for a request slot
    requests.attempts(order);
    // @ts-expect-error a step for a request slot
    requests.attempts(GRAB);
    // @ts-expect-error a region for a set
    orderNumber(region, 0);
  }).toBeFunction();
});
