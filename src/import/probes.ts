import { max, sum } from "d3-array";
import { type Fields, fieldsNamed, type LeftOut } from "./fields.ts";
import { type Part, partsIn } from "./manifests.ts";

/** When a server that fails its checks gets no more requests. */
export interface Probe {
  readonly everyS: number;
  readonly timeoutS: number;
  readonly failures: number;
  readonly successes: number;
  readonly onlyConnects: boolean;
}

/** What a probe asks makes no difference to the model. */
const HANDLERS = ["httpGet", "tcpSocket", "exec", "grpc"];
/** These fields of a startup probe only end a start that fails, and simulated starts succeed. */
const OF_FAILED_STARTS = ["failureThreshold", "timeoutSeconds", "terminationGracePeriodSeconds"];

/**
 * Reads the probes of a pod: the readiness probe of the main container if it has one, and the earliest time at which all containers are ready [s].
 *
 * @param name the name of the Deployment, or the like
 */
export function probesOf(
  pod: Part,
  main: string | undefined,
  name: string,
): { probe: Probe | undefined; startS: number; leftOut: LeftOut[] } {
  const read = (list: unknown) =>
    partsIn(list).map((container) => {
      const fields = fieldsNamed(container, /Probe$/);
      return { container: String(container.name), fields, ...delaysOf(fields) };
    });
  const initial = read(pod.initContainers);
  const regular = read(pod.containers);
  const all = [...initial, ...regular];
  // A container begins when the initial containers before it have started.
  const startS =
    max(all, ({ readyS }, i) => sum(initial.slice(0, i), ({ startedS }) => startedS) + readyS) ?? 0;
  const ofMain = regular.find(({ container }) => container === main)?.fields;
  const probe = ofMain?.has("readinessProbe") ? probeOf(ofMain.part("readinessProbe")) : undefined;
  const leftOut = all.flatMap(({ container, fields }) =>
    fields.leftOut(container === main ? name : `${name}/${container}`),
  );
  return { probe, startS, leftOut };
}

const probeOf = (probe: Fields): Probe => ({
  everyS: probe.number("periodSeconds") || 10,
  timeoutS: probe.number("timeoutSeconds") || 1,
  failures: probe.number("failureThreshold") || 3,
  successes: probe.number("successThreshold") || 1,
  onlyConnects: probe.has("tcpSocket"),
});

/** The kubelet counts both delays from the start of the container, so they do not add up. */
function delaysOf(container: Fields): { startedS: number; readyS: number } {
  const startup = container.part("startupProbe").skip(...HANDLERS, ...OF_FAILED_STARTS);
  startup.oneOf("successThreshold", 1);
  const readiness = container.part("readinessProbe").skip(...HANDLERS);
  const startedS = startup.number("initialDelaySeconds") ?? 0;
  const firstS = Math.max(startedS, readiness.number("initialDelaySeconds") ?? 0);
  const further = (readiness.number("successThreshold") || 1) - 1;
  return { startedS, readyS: firstS + (further && further * (readiness.number("periodSeconds") || 10)) };
}
