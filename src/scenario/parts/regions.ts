import { z } from "zod";
import { assumed, identifier, leaf, type Meta, positive, quantity, reference, text } from "../schema/leaf.ts";
import { count, duration, factor, share } from "../units/unit.ts";

/** Maximum number of districts in a simulation: one for each region and campus. */
export const PLACES_MAX = 512;

/** The model stores a user's number of wins in seven bits. */
const WINS_MAX = 127;

/** The users: how many there are, and how often each can shake. */
export const populationSchema = z
  .strictObject({
    users: positive(
      count,
      {
        description:
          "Number of users. It does not change the traffic; fewer users reach their limit of wins sooner",
        mark: "published",
        source: "design of the 2015 shake system: planned for 350 million at once",
      },
      { max: 1e11 },
    ).prefault("350M"),
    shakeGap: positive(duration, {
      description: "Mean time between two shakes of a user",
      mark: "assumed",
      source: "assumed: animation and result page take 3 to 5 s",
    }).prefault("4s"),
    winsPerUser: quantity(
      count,
      {
        description: "Packets that each user may win by shaking",
        mark: "published",
        source: "Zhang Wenrui's talk: at most three per user",
      },
      { max: WINS_MAX },
    ).prefault(3),
  })
  .prefault({});

const users = (network: string) =>
  quantity(
    share,
    assumed(`Share of the region's clients on ${network}, if it differs from \`carriers.mix\``, "no source"),
  );
const mixSchema = z.strictObject({
  wifi: users("WiFi"),
  "4g": users("4G"),
  "3g": users("3G"),
  "2g": users("2G"),
});

/** Cities where users enter, each with its campuses (IDCs). */
export const regionsSchema = z
  .array(
    z
      .strictObject({
        id: identifier("Identifier of the region"),
        name: text("Name of the region in reports").optional(),
        users: quantity(share, {
          description: "Share of all users who connect to this region",
          assumed: "no source gives the split between the two cities",
        }),
        campuses: leaf(
          z.array(identifier("Identifier of a data centre")).min(1),
          {
            description:
              "Data centres of the region (availability zones, IDCs), each with its own power and network",
            mark: "published",
            source: "availability deck 2017: three data centres per city, of which one may fail",
          },
          { unit: "names", example: ["a"], expected: "a list of identifiers" },
        ),
        mix: mixSchema.optional(),
        capacity: positive(factor, {
          description: "Factor for the capacity of the carriers and their interconnect in this region",
          assumed: "1 by default: the carriers' links are those of a big city",
        }).optional(),
        orders: reference(
          "region",
          "Region whose sets store the orders of this region's users, for example of users overseas; by default, [[the region itself]]",
        ).optional(),
      })
      .transform((region) => ({ ...region, name: region.name ?? region.id })),
  )
  .min(1)
  .prefault([
    { id: "sz", name: "Shenzhen", users: "50%", campuses: ["sz-1", "sz-2", "sz-3"] },
    { id: "sh", name: "Shanghai", users: "50%", campuses: ["sh-1", "sh-2", "sh-3"] },
  ]);

/** A list of regions; all of them by default. */
export function someRegions(each: Meta, all: Meta) {
  return leaf(z.union([z.literal("all"), z.array(reference("region", each)).min(1)]), all, {
    unit: "names",
    example: "all",
    expected: "all, or a list of regions: [sz]",
  }).prefault("all");
}
