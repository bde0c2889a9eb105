import type { PacketStore } from "./packet-store.ts";

/**
 * Errors in the packets that a store remembers, in words: amounts that do not add up, too many shares, a share below 1 fen, or a
 * member with two shares. (The rest of a closed packet was refunded, so its sum may be too small, but not too large.)
 */
export function auditPackets(store: PacketStore): string[] {
  const violations: string[] = [];
  for (let slot = 0; slot < store.slots; slot++) {
    const packetName = `${store.name}: packet ${store.refOf(slot)}`;
    const members = new Set<number>();
    const granted = store.granted(slot);
    let sumFen = store.remainingFen(slot);
    let opened = 0;
    for (let i = 0; i < granted; i++) {
      const claim = store.claimAt(slot, i);
      const member = store.claimed.member(claim);
      if (members.has(member)) violations.push(`${packetName} granted member ${member} two shares`);
      members.add(member);
      if (!store.isOpened(claim)) continue;
      opened++;
      sumFen += store.claimed.fen(claim);
      if (store.claimed.fen(claim) < 1)
        violations.push(`${packetName} paid member ${member} less than 1 fen`);
    }
    const amountFen = store.amountFen(slot);
    const off = store.isClosed(slot) ? sumFen > amountFen : sumFen !== amountFen;
    if (off) violations.push(`${packetName} of ${amountFen} fen holds and paid ${sumFen} fen`);
    if (granted > store.shares(slot)) violations.push(`${packetName} granted more shares than it had`);
    if (opened !== store.opened(slot)) violations.push(`${packetName} miscounted its opened shares`);
  }
  return violations;
}
