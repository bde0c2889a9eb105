import { compileDistribution } from "../../kernel/compile-distribution.ts";
import type { RandomStream } from "../../kernel/random.ts";
import { memberId } from "../../result/component-id.ts";
import type { AirPath } from "../base/numbers.ts";
import { AccessType, DIRECT } from "./access-type.ts";
import { airPathOf } from "./air-path.ts";
import { CarrierEntry } from "./carrier.ts";

/** The air path of every client in the data centre. */
export const DIRECT_AIR_PATH = airPathOf(DIRECT, 0);

/** One way between a client in the data centre and an access server [ms]: a client that is refused at once needs some time, too. */
const ONE_WAY_MS = 0.05;

const CABLE = new AccessType({
  rtt: compileDistribution({ kind: "constant", value: 0 }),
  loss: 0,
  retransmit: 0,
});

/** The way of clients in the data centre, such as jobs and load tests, to the access servers. No carrier is between them. */
export class DirectEntry extends CarrierEntry {
  /** @param cityRtt as for the carriers of the region */
  constructor(region: string, cityRtt: number) {
    const link = { bandwidth: 1, buffer: 0 };
    super({
      name: memberId(region, "direct"),
      weights: [1],
      access: [CABLE],
      cityRtt,
      uplink: link,
      downlink: link,
      scaleK: 1,
    });
  }

  override draw(_stream: RandomStream): AirPath {
    return DIRECT_AIR_PATH;
  }

  override drawAndCountAirMs(_airPath: AirPath, _stream: RandomStream): number {
    this.countMessage(false);
    return ONE_WAY_MS;
  }

  /**
   * Access servers take requests in the order in which they reach the carrier, `cityHalfMs` before they arrive. A request from the
   * data centre arrives at once.
   */
  override sendOverUplink(nowMs: number, _bytes: number): number {
    return nowMs - this.cityHalfMs;
  }

  override sendResponse(
    nowMs: number,
    _airPath: AirPath,
    _bytes: number,
    _stream: RandomStream,
    aheadMs = 0,
  ): number {
    return nowMs + aheadMs + ONE_WAY_MS;
  }
}
