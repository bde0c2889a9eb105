interface Words {
  /** Why one alert cannot be judged: "reads node_load1". */
  readonly one: (what: string) => string;
  /** Why several cannot be judged: "read metrics that the simulation does not know". */
  readonly several: string;
}

const KINDS = {
  metric: { one: (what) => `reads ${what}`, several: "read metrics that the simulation does not know" },
  part: {
    one: (what) => `reads ${what}, and the scenario has no component with this metric`,
    several: "read metrics of components that the scenario lacks",
  },
  service: {
    one: (what) => `the scenario has no service named ${what}`,
    several: "name services that the scenario lacks",
  },
  label: {
    one: (what) => `needs separate series by ${what}, which the simulation does not have`,
    several: "need separate series for labels that the simulation does not tell apart",
  },
  status: {
    one: (what) => `selects ${what}, a status that is not simulated`,
    several: "select statuses that are not simulated",
  },
  lag: {
    one: (what) => `reads ${what} during a network partition, which needs a database under "databases"`,
    several: 'read the lag of replicas during a network partition, which needs a database under "databases"',
  },
  factor: {
    one: (what) => `needs ${what}, which is not a constant in this scenario`,
    several: "need factors that are not constants in this scenario",
  },
  end: {
    one: () => "depends on what happens after the run ends; make the run longer",
    several: "depend on what happens after the run ends; make the run longer",
  },
  relabel: {
    one: () => "computes labels with label_replace or label_join",
    several: "compute labels with label_replace or label_join",
  },
  pattern: {
    one: (what) => `has the regular expression ${what}, which hongbao cannot read`,
    several: "have regular expressions that hongbao cannot read",
  },
  key: {
    one: (what) => `depends on the key ${what}, which hongbao does not read`,
    several: "depend on keys that hongbao does not read",
  },
  timing: {
    one: (what) => `reads a recording rule with another ${what}`,
    several: "read recording rules with another timing",
  },
  past: { one: () => "needs more than a day of history", several: "need more than a day of history" },
  date: {
    one: () => "depends on the date or the time of day",
    several: "depend on the date or the time of day",
  },
  counter: {
    one: () => "uses the raw value of a counter, which depends on when its process started",
    several: "use the raw values of counters, which depend on when their processes started",
  },
  nothing: { one: () => "reads no series", several: "read no series" },
  evaluation: {
    one: (what) => `Prometheus cannot evaluate it: ${what}`,
    several: "cannot be evaluated by Prometheus",
  },
} as const satisfies Readonly<Record<string, Words>>;

/** Why an alert cannot be judged. */
export interface Reason {
  readonly kind: keyof typeof KINDS;
  /** The metric, label, service or message; may be empty. */
  readonly what: string;
}

/** Ends the reading of an alert that cannot be judged. */
export class CannotJudge extends Error {
  readonly reason: Reason;

  constructor(kind: Reason["kind"], what: string) {
    super(what);
    this.reason = { kind, what };
  }
}

export const reasonText = ({ kind, what }: Reason): string => KINDS[kind].one(what);

/** Why several alerts cannot be judged for reasons of the same kind. */
export const reasonsText = (kind: Reason["kind"]): string => KINDS[kind].several;
