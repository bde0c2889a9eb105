import { testCases } from "./driver.ts";
import { QUICK } from "./quick.ts";

testCases(QUICK);
