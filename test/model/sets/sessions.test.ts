import { expect, test } from "vitest";
import { Sessions } from "../../../src/model/sets/sessions.ts";

test("A read that misses the user's own write counts separately from a read of an older version than before.", () => {
  const sessions = new Sessions();
  sessions.begin(7);
  sessions.wrote(7, 5);
  sessions.read(7, 5);
  expect(sessions).toMatchObject({ readsOfOwn: 1, ownMissed: 0, secondReads: 0, hurt: 0 });
  sessions.read(7, 9);
  sessions.read(7, 6);
  expect(sessions).toMatchObject({ readsOfOwn: 3, ownMissed: 0, secondReads: 2, wentBack: 1, hurt: 1 });
  // This version is older than both, so each guarantee is broken again for one user.
  sessions.read(7, 4);
  expect(sessions).toMatchObject({ readsOfOwn: 4, ownMissed: 1, secondReads: 3, wentBack: 2, hurt: 1 });
});

test("A session without writes never counts a missed write, and a reused number starts a new session.", () => {
  const sessions = new Sessions();
  for (const session of [0, 100]) {
    sessions.begin(session);
    sessions.read(session, -1);
    sessions.read(session, 3);
    sessions.read(session, -1);
  }
  expect(sessions).toMatchObject({ readsOfOwn: 0, ownMissed: 0, secondReads: 4, wentBack: 2, hurt: 2 });
  sessions.begin(0);
  sessions.read(0, 1);
  expect(sessions).toMatchObject({ secondReads: 4, wentBack: 2, hurt: 2 });
});

test("A session with a broken guarantee counts once, and versions go up to 2^31 - 3.", () => {
  const sessions = new Sessions();
  const last = 2 ** 31 - 3;
  sessions.begin(3);
  sessions.wrote(3, last - 1);
  sessions.read(3, 5);
  sessions.wrote(3, last);
  sessions.read(3, last - 1);
  sessions.read(3, last);
  expect(sessions).toMatchObject({ readsOfOwn: 3, ownMissed: 2, secondReads: 2, wentBack: 0, hurt: 1 });
});
