import { longShare, testCases } from "./driver.ts";

testCases(longShare(3));
