import { expect, test } from "vitest";
import { queueAddress, withoutSecrets } from "../../../src/analysis/execute/queue/address.ts";

test.each<[text: string, password: string | undefined, secret: string, shown: string]>([
  ["redis://h", undefined, "redis://h", "redis://h:6379"],
  ["redis://h:6379/2", undefined, "redis://h:6379/2", "redis://h:6379/2"],
  ["rediss://me:pa%40ss@h:6380", undefined, "rediss://me:pa%40ss@h:6380", "rediss://h:6380"],
  ["redis://:secret@h", "other", "redis://:secret@h", "redis://h:6379"],
  ["redis://me@h", "p@ss", "redis://me:p%40ss@h", "redis://h:6379"],
  ["redis://h?x=secret", undefined, "redis://h?x=secret", "redis://h:6379"],
])("%s with the password %s", (text, password, secret, shown) => {
  expect(queueAddress(text, password)).toEqual({ secret, shown });
});

test.each(["", "queue", "http://h:6379", "redis://", "redis://h/x", "redis:///0"])(
  "%s is refused",
  (text) => {
    expect(() => queueAddress(text, "secret")).toThrow(/^expected /);
  },
);

test("an error about an address does not show it, because it may contain a password", () => {
  expect(() => queueAddress("rediss//:secret@h", undefined)).toThrow(/^(?!.*secret)/);
});

test("a password with an unescaped % is refused in an address, without being shown, and accepted from the environment", () => {
  expect(() => queueAddress("redis://:5%secret@h", undefined)).toThrow(/^(?!.*secret).*write %25 for a %$/);
  expect(queueAddress("redis://h", "5%secret").secret).toBe("redis://:5%25secret@h");
});

test("messages of the Redis client are shown without the password, however it is written", () => {
  const address = queueAddress("rediss://me:pa%40ss@h:6380/1", undefined);
  const message = "cannot reach rediss://me:pa%40ss@h:6380/1: AUTH me pa@ss, pa%40ss";
  expect(withoutSecrets(message, address)).toBe("cannot reach rediss://h:6380/1: AUTH me ***, ***");
});
