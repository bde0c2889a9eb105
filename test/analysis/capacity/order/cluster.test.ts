import { expect, test } from "vitest";
import { orderOf } from "./order-of.ts";

test("A plan buys only the servers that fit into the cluster, and names what the other options need.", async () => {
  const tight = await orderOf("cluster.cores=4", "services.web.pod.request=1");
  expect(tight.choices.map(({ sets }) => sets)).toEqual([[], ["services.web.servers=4"]]);
  expect(tight.unmet[0]).toMatchObject({
    purpose: "reserve",
    clusterShortage: expect.stringContaining(" 5 cores"),
  });
  const small = await orderOf("cluster.cores=3", "services.web.pod.request=1");
  expect(small.recommended).toBeNull();
  expect(small.unmet).toMatchObject([
    { purpose: "minimum", clusterShortage: expect.stringContaining(" 4 cores") },
  ]);
});
