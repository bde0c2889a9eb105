import { selectionOf } from "./property.ts";
import { testProperties } from "./suite.ts";

testProperties(selectionOf);
