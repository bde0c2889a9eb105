import { expect, test } from "vitest";
import { auditPackets } from "../../../../src/model/red-packets/storage/packet-audit.ts";
import { PacketStore } from "../../../../src/model/red-packets/storage/packet-store.ts";

function twoPackets() {
  const store = new PacketStore({ name: "packets", expiry: 1000, graceMs: 100 });
  const slot = store.find(store.create(100, 3, 0));
  store.pay(slot, store.grant(slot, 7), 30, 1);
  store.grant(slot, 8);
  const full = store.find(store.create(50, 1, 0));
  store.pay(full, store.grant(full, 9), 50, 1);
  return { store, slot };
}

test("The audit accepts correct packets: opened, reserved, closed or refunded.", () => {
  const { store } = twoPackets();
  expect(auditPackets(store)).toEqual([]);
  store.expireOldest(1000);
  expect(auditPackets(store)).toEqual([]);
});

test("The audit finds one fen too many.", () => {
  const { store, slot } = twoPackets();
  store.setRemainingFen(slot, 71);
  expect(auditPackets(store)).toEqual(["packets: packet 0 of 100 fen holds and paid 101 fen"]);
});

test("The audit finds a member with two shares.", () => {
  const { store, slot } = twoPackets();
  store.grant(slot, 7);
  expect(auditPackets(store)).toEqual(["packets: packet 0 granted member 7 two shares"]);
});
