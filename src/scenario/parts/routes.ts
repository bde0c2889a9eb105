import { z } from "zod";
import {
  assumed,
  choice,
  enumLeaf,
  identifier,
  lifted,
  positive,
  quantity,
  reference,
  role,
} from "../schema/leaf.ts";
import { bandwidth, count, duration, share, size } from "../units/unit.ts";

/** Dedicated lines between regions. */
export const linesSchema = z
  .array(
    z.strictObject({
      id: identifier("Identifier of the line: a dedicated connection between two regions"),
      between: z.tuple([
        reference("region", "Region at one end of the line"),
        reference("region", "Region at the other end of the line"),
      ]),
      bandwidth: positive(
        bandwidth,
        lifted(
          "100000Gbps",
          role(
            "size",
            assumed(
              "Bandwidth of the line in each direction",
              "the bandwidth between the two cities is not published",
            ),
          ),
        ),
      ),
      delay: positive(
        duration,
        lifted(
          "1ms",
          assumed(
            "One-way propagation delay",
            "about 1,200 km of fibre with equipment: a round trip of 30 ms",
          ),
        ),
      ),
      buffer: quantity(
        duration,
        lifted("1min", {
          description: "Longest queueing delay on the line; a message that would wait longer is lost",
          assumed: "a router's buffer of 50 ms",
        }),
      ).prefault("50ms"),
      loss: quantity(
        share,
        assumed("Share of the messages lost on the line", "a dedicated line loses nothing"),
      ).prefault("0%"),
    }),
  )
  .prefault([
    {
      id: "sz-sh-main",
      between: ["sz", "sh"],
      bandwidth: "100Gbps",
      delay: "15ms",
      buffer: "50ms",
      loss: "0%",
    },
    {
      id: "sz-sh-backup",
      between: ["sz", "sh"],
      bandwidth: "40Gbps",
      delay: "19ms",
      buffer: "50ms",
      loss: "0%",
    },
  ]);

const WHY = "no source; similar to the probes of software-defined wide-area networks";

const LATE_MARGIN_MS = 80;
const LATE_MIN_MS = 120;

/** The default of `quality.late` for a path with this round trip when it is healthy [ms]. */
export const usualLateMs = (roundTripMs: number): number =>
  Math.max(LATE_MIN_MS, roundTripMs + LATE_MARGIN_MS);

/** How a route detects a bad path on which hellos still get through. */
const qualitySchema = choice("kind", "none", [
  z.strictObject({
    kind: enumLeaf(
      ["none"],
      "How a route detects a bad path: only by missed hellos, so it does not notice delay or moderate loss",
    ),
  }),
  z.strictObject({
    kind: enumLeaf(
      ["probes"],
      "How a route detects a bad path: by probes, which are delayed and lost like other messages",
    ),
    every: quantity(duration, assumed("Time between two probes of a path", WHY), { min: 10 }).prefault(
      "100ms",
    ),
    late: positive(
      duration,
      assumed(
        `Time after which a probe without a reply counts as lost. A path with a longer round trip always counts as bad. By default [[each path's round trip plus ${LATE_MARGIN_MS} ms, and at least ${LATE_MIN_MS} ms]]`,
        "three times the round trip of the gala's longest line; longer paths get the same margin",
      ),
    ).optional(),
    window: quantity(duration, assumed("Time over which the share of lost probes is computed", WHY), {
      min: 10,
    }).prefault("5s"),
    brown: positive(
      share,
      assumed("Share of lost or late probes at which a path is avoided, if another path is good", WHY),
    ).prefault("10%"),
    clear: quantity(
      share,
      assumed("Share of lost or late probes at which an avoided path counts as good again", WHY),
    ).prefault("2%"),
    size: quantity(
      size,
      assumed("Size of a probe, and of its reply", "a small packet with its headers"),
    ).prefault("100B"),
  }),
]);

/** How traffic between two regions chooses a line. */
export const routesSchema = z
  .array(
    z.strictObject({
      id: identifier(
        "Identifier of the route: the order in which traffic between two regions uses lines and detours",
      ),
      between: z.tuple([
        reference("region", "Region at one end of the route"),
        reference("region", "Region at the other end of the route"),
      ]),
      lines: z.array(reference("line", "A line of the route: the main line first, then the backups")).min(1),
      via: z
        .array(
          reference("region", "A region through which traffic goes when all lines of the route are down"),
        )
        .prefault([]),
      quality: qualitySchema.prefault({}),
      hello: z
        .strictObject({
          every: quantity(
            duration,
            lifted("100ms", {
              description: "Time between two hellos (keep-alive messages) on the line in use",
              assumed: "with `dead`, a failure is detected after about 4 s",
            }),
            { min: 1 },
          ).prefault("1s"),
          dead: positive(
            count,
            lifted("1", assumed("Missed hellos after which a line counts as down", "usual for routers")),
          ).prefault(4),
        })
        .prefault({}),
      switchTime: quantity(
        duration,
        lifted("0s", {
          description: "Time from detecting that a line is down until traffic uses the backup",
          assumed: "about 5 s, including the detection; the article gives no number",
        }),
      ).prefault("1s"),
      holdDown: quantity(
        duration,
        assumed("How long the main line must be up before traffic returns to it", "against flapping"),
      ).prefault("30s"),
      holdDownMax: quantity(duration, {
        description:
          "Upper limit of `holdDown`, which doubles whenever a line fails again within this time after its recovery",
        assumed: "route flap damping (RFC 2439) in its simplest form",
      }).prefault("4min"),
    }),
  )
  .prefault([
    {
      id: "sz-sh",
      between: ["sz", "sh"],
      lines: ["sz-sh-main", "sz-sh-backup"],
      via: [],
      hello: { every: "1s", dead: 4 },
      switchTime: "1s",
      holdDown: "30s",
      holdDownMax: "4min",
    },
  ]);
