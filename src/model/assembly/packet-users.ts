import { compileDistribution } from "../../kernel/compile-distribution.ts";
import { GOLDEN, QuasiRandomDraws, SILVER } from "../../kernel/even-draws.ts";
import { openStream, type RandomStream } from "../../kernel/random.ts";
import type { StepNumber } from "../base/numbers.ts";
import { OrderKeys } from "../base/ring.ts";
import { keptShares } from "../parameters/world-params.ts";
import { Grabbing } from "../red-packets/grab.ts";
import { MemberNetworks } from "../red-packets/member-networks.ts";
import { NewPacket } from "../red-packets/new-packet.ts";
import { Opening } from "../red-packets/open.ts";
import { Send } from "../red-packets/send.ts";
import { Shake } from "../red-packets/shake.ts";
import { Sharing } from "../red-packets/share.ts";
import type { Partner } from "../services/partner.ts";
import { Arrivals } from "../traffic/arrivals.ts";
import { Crowd } from "../traffic/crowd.ts";
import type { Curve } from "../traffic/curve.ts";
import { TransitArrivals } from "../traffic/transit-arrivals.ts";
import { makeOpenLater, makeShakeAgain, shakeGaps } from "./clients.ts";
import { type EdgeForUsers, trafficShare, userShare } from "./edge-for-users.ts";
import { cumulative, makePopulation, shareMix, usersAtScale } from "./edge-parts.ts";
import { makeBank } from "./partners.ts";
import { curveIn } from "./traffic-curve.ts";

/** Parameters of new packets, both won and sent. */
interface PacketMaking {
  newPacket: NewPacket;
  sharing: Sharing;
}

/** What users of one region do with packets: they shake and send, and groups grab. */
export class PacketUsers {
  readonly shake: Shake;
  readonly send: Send;
  /** Members of groups who are shown a packet, and will grab. */
  readonly crowd: Crowd;
  private readonly edge: EdgeForUsers;

  constructor(edge: EdgeForUsers) {
    this.edge = edge;
    const { params, sim } = edge;
    const making = { newPacket: this.makeNewPacket(), sharing: this.makeSharing() };
    const grabbing = this.makeGrabbing();
    const networks = this.makeMemberNetworks();
    this.crowd = new Crowd(sim, params.distributions.reaction, this.stream("reaction"), networks, grabbing);
    this.shake = this.makeShake(making);
    this.send = this.makeSend(making);
  }

  /** The bank that this region's users call. */
  get bank(): Partner {
    return this.send.payments.bank;
  }

  private stream(cause: string): RandomStream {
    return openStream(this.edge.params.seed, `${cause}/${this.edge.name}`);
  }

  private evenly(cause: string, step: StepNumber): QuasiRandomDraws {
    return new QuasiRandomDraws(this.edge.params.k, step, this.stream(cause));
  }

  /** First attempts as this region's users make them. */
  private curveHere(step: "shake" | "send"): Curve {
    const { scenario, shakes, sends } = this.edge.params;
    const region = scenario.regions[this.edge.region];
    return curveIn(scenario, scenario.traffic[step], step === "shake" ? shakes : sends, region);
  }

  private makeNewPacket(): NewPacket {
    const { won, personal } = this.edge.params.scenario.packets;
    return new NewPacket({
      requests: this.edge.requests,
      wonShares: shareMix(won.shares),
      wonAmountFen: compileDistribution(won.amount),
      sentShares: shareMix(personal.shares),
      sentAmountFen: compileDistribution(personal.amount),
      keys: new OrderKeys(
        () => this.edge.router.ring,
        this.edge.params.k === 1 ? undefined : this.evenly("ring", GOLDEN),
      ),
      shareDraws: this.evenly("shares", SILVER),
      stream: this.stream("amounts"),
    });
  }

  private makeSharing(): Sharing {
    const { params } = this.edge;
    return new Sharing(this.edge, {
      kept: keptShares(params.scenario, params.steps.length),
      delay: params.distributions.shareDelay,
      draws: this.evenly("sharing", SILVER),
    });
  }

  private makeGrabbing(): Grabbing {
    const { requests, journey, entries, params } = this.edge;
    const opening = new Opening(this.edge, {
      delay: params.distributions.openDelay,
      neverOpened: params.scenario.packets.neverOpened,
      stream: this.stream("opening"),
      later: makeOpenLater(params, this.edge.name, requests, journey),
    });
    return new Grabbing(this.edge, { opening, entries });
  }

  private makeMemberNetworks(): MemberNetworks {
    const { entries, params, region } = this.edge;
    return new MemberNetworks(entries, cumulative(params.plan.entryShare[region]), this.stream("grabbing"));
  }

  private makeShake(making: PacketMaking): Shake {
    const { requests, journey, params } = this.edge;
    const { seed, startMs, toMs } = params;
    const shakes = this.curveHere("shake");
    return new Shake(this.edge, {
      ...making,
      shakers: this.edge.entries.map((entry, i) => ({
        arrivals: new TransitArrivals({
          curve: shakes,
          factor: trafficShare(this.edge, i),
          fromMs: startMs,
          untilMs: toMs,
          transit: entry,
          stream: openStream(seed, `arrivals/shake/${entry.name}`),
        }),
        population: makePopulation(params, userShare(this.edge, i)),
        stream: openStream(seed, `players/${entry.name}`),
      })),
      phases: shakes.phases,
      gaps: shakeGaps(params.scenario),
      stream: this.stream("shakes"),
      again: makeShakeAgain(params, this.edge.name, requests, journey),
    });
  }

  private makeSend(making: PacketMaking): Send {
    const { params } = this.edge;
    const sends = this.curveHere("send");
    return new Send(this.edge, {
      ...making,
      untilMs: params.toMs,
      senders: this.edge.entries.map((entry, i) => ({
        entry,
        arrivals: new Arrivals(sends, trafficShare(this.edge, i), params.k),
        users: usersAtScale(params, userShare(this.edge, i)),
        stream: openStream(params.seed, `arrivals/send/${entry.name}`),
      })),
      terms: {
        bank: makeBank(params, this.edge.region),
        retries: params.scenario.bank.retries,
        unrecognised: params.scenario.bank.unrecognised,
        stream: this.stream("payments again"),
        countFromMs: params.fromMs,
      },
    });
  }
}
