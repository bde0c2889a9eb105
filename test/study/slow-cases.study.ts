import { testCases } from "../system/cases/driver.ts";
import { SLOW } from "../system/cases/slow.ts";

testCases(SLOW);
