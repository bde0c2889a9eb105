import { enlarge } from "../../../kernel/enlarge.ts";
import type { Federation } from "../../../kernel/federation.ts";
import { MessageWriter } from "../../base/message-writer.ts";
import type { RegionIndex, RequestSlot } from "../../base/numbers.ts";
import { FIRST_OWN } from "../../base/step.ts";
import type { Steps } from "../../network/step-function.ts";
import { scattered } from "../../services/scattered.ts";
import type { Journey } from "../journey.ts";
import type { Travellers } from "../journey-options.ts";

/** In place of a home region: the request is that of a closed client, who never moves. */
export const STAYS = -1;

/** Fields of the message that takes a request to another region. Its argument has the step, the entry, the attempts and a flag. */
const M_FIRST = 0;
const M_ATTEMPT = 1;
const M_AIR_PATH = 2;
const M_USER = 3;
const M_ABOUT = 4;
const M_HOME = 5;
const M_CALL = 6;
/** The int32 of that mail has one byte for the request type, and one for each of these. */
const ENTRY_SHIFT = 8;
const ATTEMPTS_SHIFT = 16;
const FOLLOWS_SHIFT = 24;

/** The requests of a region, as far as they know more than its request table. */
export interface RequestOwner {
  /** The row or order of a request's first attempt. */
  aboutOf(slot: RequestSlot): number;
  /** Prepares a request that has come from another region for its next attempt. */
  adopt(slot: RequestSlot, about: number): void;
}

interface MovedRequestsOptions {
  federation: Federation;
  region: RegionIndex;
  journey: Journey;
  owner: RequestOwner;
  /** By the users' home and by region: the share of them that enters there. */
  shares: readonly (readonly Steps[])[];
  /** By the users' home and by region: the additional one-way delay [ms]. */
  delaysMs: readonly (readonly number[])[];
  /** The shortest time of a message between regions [ms]. */
  apartMs: number;
  /** By region: its `handler`. */
  handlerOf: (region: RegionIndex) => number;
}

/**
 * The requests of users who may move to another region. They pay the delay between their home and the region that serves them. Once users
 * have left a region, their retries and later requests follow them, and count in the new region.
 */
export class MovedRequests implements Travellers {
  /** Mail handler for requests from other regions. */
  readonly handler: number;
  private readonly writer: MessageWriter;
  private readonly options: MovedRequestsOptions;
  private readonly releaseHandler: number;
  /** By slot: the home region of its user, or `STAYS`. */
  private homes = new Int32Array(1024);

  constructor(options: MovedRequestsOptions) {
    const { federation, region, journey } = options;
    this.options = options;
    this.writer = new MessageWriter(options.federation);
    this.handler = federation.onMessage(region, (mail) => this.receive(mail), "request follows its user");
    this.releaseHandler = journey.parts.sim.register((slot) => this.release(slot), "request has moved");
  }

  homeOf(slot: RequestSlot): number {
    return this.options.journey.parts.requests.step(slot) < FIRST_OWN ? STAYS : this.homes[slot];
  }

  setHome(slot: RequestSlot, home: number): void {
    if (slot >= this.homes.length) this.homes = enlarge(this.homes, 2 * slot);
    this.homes[slot] = home;
  }

  delayMs(slot: RequestSlot): number {
    const home = this.homeOf(slot);
    return home === STAYS ? 0 : this.options.delaysMs[home][this.options.region];
  }

  takesAway(slot: RequestSlot): boolean {
    const { region, journey, owner, shares, delaysMs, apartMs, handlerOf } = this.options;
    const { sim, requests } = journey.parts;
    const home = this.homeOf(slot);
    // Guests finish their visit in a region that works, although their home is back.
    if (home === STAYS || shares[region][region].at(requests.attemptMs(slot)) > 0) return false;
    const host = this.hostOf(home, requests.member(slot), requests.attemptMs(slot));
    if (host === region) return false;
    const atMs = sim.now + Math.max(apartMs, delaysMs[home][host] - delaysMs[home][region]);
    const header =
      requests.step(slot) |
      (requests.entry(slot) << ENTRY_SHIFT) |
      (requests.attempts(slot) << ATTEMPTS_SHIFT) |
      (Number(requests.follows(slot)) << FOLLOWS_SHIFT);
    this.writer
      .set(M_FIRST, requests.firstMs(slot))
      .set(M_ATTEMPT, requests.attemptMs(slot))
      .set(M_AIR_PATH, requests.airPath(slot))
      .set(M_USER, requests.member(slot))
      .set(M_ABOUT, owner.aboutOf(slot))
      .set(M_HOME, home)
      .set(M_CALL, requests.call(slot))
      .send(region, host, atMs, handlerOf(host), header);
    // Until it arrives, the request is under way here, so that no run ends without it.
    sim.post(atMs, this.releaseHandler, slot);
    return true;
  }

  /** The region in which a user enters. */
  private hostOf(home: number, user: number, atMs: number): number {
    const shares = this.options.shares[home];
    let left = scattered(~user) / 2 ** 32;
    let host = home;
    for (let region = 0; region < shares.length && left >= 0; region++) {
      const share = shares[region].at(atMs);
      if (share > 0) host = region;
      left -= share;
    }
    return host;
  }

  private release(slot: number): void {
    const { journey } = this.options;
    journey.recount(slot, -1);
    journey.parts.requests.free(slot);
  }

  private receive(mail: number): void {
    const { federation, region, journey, owner } = this.options;
    const { requests } = journey.parts;
    const inbox = federation.inbox(region);
    const arg = inbox.arg[mail];
    const slot = requests.take(arg & 255, (arg >> ENTRY_SHIFT) & 255, inbox.get(mail, M_AIR_PATH));
    requests.setFirstMs(slot, inbox.get(mail, M_FIRST));
    requests.resume(
      slot,
      inbox.get(mail, M_ATTEMPT),
      (arg >> ATTEMPTS_SHIFT) & 255,
      arg >> FOLLOWS_SHIFT === 1,
    );
    requests.setMember(slot, inbox.get(mail, M_USER));
    requests.setCall(slot, inbox.get(mail, M_CALL));
    this.setHome(slot, inbox.get(mail, M_HOME));
    owner.adopt(slot, inbox.get(mail, M_ABOUT));
    journey.recount(slot, 1);
    journey.scheduleArrival(slot, journey.parts.sim.now);
  }
}
