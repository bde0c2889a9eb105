import { expect, test } from "vitest";
import { Stopped } from "../../src/analysis/search/trials.ts";
import { failureOf } from "../../src/cli/failure.ts";
import { InputError } from "../../src/scenario/input-error.ts";

const ofTheSystem = (code: string, path?: string): Error =>
  Object.assign(new Error(`${code}: something, write`), { code, syscall: "write", path });

test.each([
  ["the user's input", new InputError("shop.yaml:3:1: wrong"), 2, "shop.yaml:3:1: wrong"],
  ["an interrupted search", new Stopped(), 130, "Interrupted before the search ended."],
  ["a full disk", ofTheSystem("ENOSPC"), 2, "this machine: the disk is full"],
  ["a missing folder", ofTheSystem("ENOENT", "/tmp/x"), 2, "/tmp/x: there is no such file or folder"],
])("The command line says that %s is no bug of hongbao.", (_, error, code, message) => {
  expect(failureOf(error)).toEqual({ code, message });
});

test("Any other error is a bug of hongbao.", () => {
  expect(failureOf(new TypeError("x is not a function"))).toBeUndefined();
});
