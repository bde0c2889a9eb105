import type { Distribution } from "../../kernel/distribution.ts";
import type { RandomStream } from "../../kernel/random.ts";
import { GilbertElliott, type GilbertElliottParams } from "../network/gilbert-elliott.ts";
import { burstRetransmissionMs, retransmissionMs } from "../network/retransmission.ts";

/** How clients connect, in the order of typed arrays. An air path encodes the index. */
export const ACCESS_TYPES = ["wifi", "4g", "3g", "2g"] as const;
export const WIFI = 0;
/** Access type of clients in the data centre, which need no carrier. */
export const DIRECT = ACCESS_TYPES.length;

export interface AccessTypeParams {
  /** Round trip time of the access network [ms]. */
  rtt: Distribution;
  /** Share of messages lost and sent again, in each direction; less than 1. */
  loss: number;
  /** Additional losses, which come in bursts. */
  bursts?: GilbertElliottParams | undefined;
  /** First retransmission timeout [ms]; it doubles each time. */
  retransmit: number;
  /** How long clients wait for an answer before they stop resending [ms]; default: forever. */
  giveUpMs?: number;
  /** When the radio sleeps; default: never. */
  sleep?: RadioSleep;
}

/** The delay of the first message after a radio went to sleep. */
interface RadioSleep {
  /** How long after the last traffic the radio sleeps [ms]. */
  after: number;
  /** How long the radio takes to wake [ms]. */
  wake: Distribution;
}

const BINS = 1024;
/** Rounding may move a position to the end of the distribution, where the value may be infinite. */
const POSITION_MAX = 1 - 2 ** -32;

/**
 * A type of access: its round trip times as a table of quantiles, its losses and retransmissions, and the wake-up time
 * of its radios.
 *
 * Quantiles are interpolated between table points. They are exact in the first and the last of 1,024 bins, to keep
 * the tails of the distribution. All entries share one object.
 */
export class AccessType {
  /** Share of messages whose first transmission is lost, including bursts. */
  readonly loss: number;
  readonly retransmit: number;
  readonly giveUpMs: number;
  readonly sleep: RadioSleep | undefined;
  /** The channel of the last lost message. Each client has its own, but all are alike, so one object is reused. */
  private readonly channel: GilbertElliott | undefined;
  private readonly rtt: Distribution;
  private readonly table = new Float32Array(BINS);

  constructor(params: AccessTypeParams) {
    const { rtt, loss, bursts, retransmit, sleep } = params;
    if (!(loss >= 0 && loss < 1 && retransmit >= 0))
      throw new RangeError(`a loss of ${loss} is not possible`);
    this.rtt = rtt;
    this.channel = bursts && new GilbertElliott(withLoss(bursts, loss));
    this.loss = this.channel?.loss ?? loss;
    this.sleep = sleep;
    this.retransmit = retransmit;
    this.giveUpMs = params.giveUpMs ?? Number.POSITIVE_INFINITY;
    for (let i = 0; i < BINS; i++) this.table[i] = rtt.quantile(i / BINS);
  }

  /** The p-quantile of round trip times, 0 <= p < 1 [ms]. */
  rttMs(p: number): number {
    const x = p * BINS;
    const bin = x | 0;
    if (bin === 0 || bin >= BINS - 1) return +this.rtt.quantile(Math.min(p, POSITION_MAX));
    const lower = this.table[bin];
    return lower + (x - bin) * (this.table[bin + 1] - lower);
  }

  /**
   * The delay of a lost message by its retransmissions [ms]. A client's messages are far apart, so each finds the
   * channel in its long-run state. Only its own retransmissions fall into the same burst.
   *
   * @param draw a uniform draw below `loss`
   */
  retransmissionMs(draw: number, stream: RandomStream): number {
    const { channel, retransmit, loss, giveUpMs } = this;
    if (channel === undefined) return Math.min(giveUpMs, retransmissionMs(retransmit, loss, draw));
    return Math.min(giveUpMs, burstRetransmissionMs(retransmit, channel, stream));
  }

  /**
   * How long a message waits for the radio after idleMs without traffic [ms]; 0, without a random draw, while the
   * radio is awake.
   */
  wakeMs(idleMs: number, stream: RandomStream): number {
    const { sleep } = this;
    return sleep === undefined || idleMs < sleep.after ? 0 : sleep.wake.sample(stream);
  }
}

/** Adds independent losses to a channel, in its good and its bad state. */
function withLoss(bursts: GilbertElliottParams, loss: number): GilbertElliottParams {
  const combined = (share: number): number => 1 - (1 - loss) * (1 - share);
  return { ...bursts, lossGood: combined(bursts.lossGood), lossBad: combined(bursts.lossBad) };
}
