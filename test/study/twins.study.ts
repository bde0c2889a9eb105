/** All pairs of the metamorphic tests, of which CI runs a selection. `-t ^split` chooses a property. */
import { testProperties } from "../system/twins/suite.ts";

testProperties(({ pairs }) => pairs());
