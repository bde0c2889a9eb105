import { Graph, layout } from "@dagrejs/dagre";
import { groups, sort } from "d3-array";
import type { MapArrow, MapNode, RegionDiagram } from "./diagram.ts";
import type { Point } from "./shapes.ts";

/** The parts of a region in the order of their calls, with few crossing arrows. Positions only say what is further left. */
export interface CallOrder {
  /** Callers come before the parts that they call, except in a cycle. */
  readonly ranks: readonly (readonly MapNode[])[];
  readonly positionOf: (node: MapNode) => number;
  /** The position of an arrow at a rank. */
  readonly positionAt: (arrow: MapArrow, rank: number) => number;
}

/**
 * Asks dagre for ranks and their order. Its own coordinates are of no use here: it cannot keep to a width, and its compound graphs can
 * neither connect frames nor keep two connected regions side by side.
 */
export function callOrderOf({ callers, arrows }: RegionDiagram): CallOrder {
  const graph = new Graph();
  graph.setGraph({});
  for (const { key } of callers) graph.setNode(key, { width: 10, height: 10 });
  for (const { from, to } of arrows) graph.setEdge(from.key, to.key, {});
  // A bar has the first rank to itself, so it comes even before the parts that no request reaches.
  for (const bar of callers.filter(({ shape }) => shape === "bar")) {
    const reached = new Set([bar]);
    for (const node of reached) for (const { from, to } of arrows) if (from === node) reached.add(to);
    for (const node of callers) if (!reached.has(node)) graph.setEdge(bar.key, node.key, {});
  }
  if (callers.length > 0) layout(graph);
  const at = ({ key }: MapNode) => graph.node(key) as Point;
  const byHeight = sort(
    groups(callers, (node) => at(node).y),
    ([y]) => y,
  );
  return {
    ranks: byHeight.map(([, nodes]) => sort(nodes, (node) => at(node).x)),
    positionOf: (node) => at(node).x,
    positionAt: ({ from, to }, rank) => {
      const { points } = graph.edge(from.key, to.key) as { points: Point[] };
      const first = byHeight.findIndex(([y]) => y === at(from).y);
      return (points[2 * Math.abs(rank - first)] ?? at(to)).x;
    },
  };
}
