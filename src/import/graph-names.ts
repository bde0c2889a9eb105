import type { Labels } from "./saved-counters.ts";

type Side = "client" | "server";

/** A service, and its namespace where it is known. */
interface Place {
  readonly name: string;
  readonly space: string | undefined;
}

/** Addresses within Kubernetes: db.shop.svc.cluster.local:5432, db-0.db.shop.svc, db:5432. */
const ADDRESS = /^(?:(?:[\w-]+\.)?([a-z][\w-]*)\.([\w-]+)\.svc(?:\.[\w.-]+)?|([a-z][\w-]*))(?::\d+)?$/i;

/**
 * Names the services of a service graph. Databases often have their address as a name. The namespace is added where equal names would be
 * mixed up.
 */
export function graphNames(all: readonly Labels[]): {
  nameOf: (labels: Labels, side: Side) => string;
  namespaces: ReadonlyMap<string, string>;
} {
  const places = all.flatMap((labels) => [placeOf(labels, "client"), placeOf(labels, "server")]);
  const spaces = Map.groupBy(
    places.filter(({ space }) => space !== undefined),
    ({ name }) => name,
  );
  const named = ({ name, space }: Place) =>
    space !== undefined && new Set(spaces.get(name)?.map((place) => place.space)).size > 1
      ? `${name}_${space}`
      : name;
  return {
    nameOf: (labels, side) => named(placeOf(labels, side)),
    namespaces: new Map(
      places.flatMap((place): [string, string][] =>
        place.space === undefined ? [] : [[named(place), place.space]],
      ),
    ),
  };
}

function placeOf(labels: Labels, side: Side): Place {
  const text = labels[side] ?? "";
  const [, service, space, host] = ADDRESS.exec(text) ?? [];
  return {
    name: service ?? host ?? text,
    space: space ?? (labels[`${side}_k8s_namespace_name`] || undefined),
  };
}
