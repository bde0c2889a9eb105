import type { Distribution, DistributionSpec } from "./distribution.ts";
import {
  ConstantDistribution,
  EmpiricalDistribution,
  ExponentialDistribution,
  GammaDistribution,
  LognormalDistribution,
  MixtureDistribution,
  NormalDistribution,
  ParetoDistribution,
  ShiftedDistribution,
  UniformDistribution,
} from "./distribution-kinds.ts";

/**
 * Turns a description into a distribution to draw from.
 *
 * @throws RangeError for parameters that make no distribution on x >= 0.
 */
export function compileDistribution(spec: DistributionSpec): Distribution {
  switch (spec.kind) {
    case "constant":
      return new ConstantDistribution(spec.value);
    case "exponential":
      return new ExponentialDistribution(spec.mean);
    case "uniform":
      return new UniformDistribution(spec.min, spec.max);
    case "normal":
      return new NormalDistribution(spec.mean, spec.sd);
    case "lognormal":
      return new LognormalDistribution(spec.median, spec.sigma);
    case "pareto":
      return new ParetoDistribution(spec.xm, spec.alpha);
    case "erlang":
      if (!Number.isInteger(spec.k)) throw new RangeError(`erlang: k must be an integer, not ${spec.k}`);
      return new GammaDistribution(spec.k, spec.mean);
    case "gamma":
      return new GammaDistribution(spec.shape, spec.mean);
    case "hyperexponential":
      return new MixtureDistribution(
        spec.parts.map((part) => ({
          weight: part.weight,
          distribution: new ExponentialDistribution(part.mean),
        })),
      );
    case "mixture":
      return new MixtureDistribution(
        spec.parts.map((part) => ({ weight: part.weight, distribution: compileDistribution(part.of) })),
      );
    case "empirical":
      return EmpiricalDistribution.ofValues(spec.values);
    case "quantiles":
      return EmpiricalDistribution.ofQuantiles(spec.points);
    case "shifted":
      return new ShiftedDistribution(spec.by, compileDistribution(spec.of));
  }
}

/** Standard normal quantile at 0.99. */
const Z99 = 2.3263478740408408;

/** The lognormal distribution with this median and 99th percentile. */
export function lognormalFromMedianP99(median: number, p99: number): DistributionSpec {
  return { kind: "lognormal", median, sigma: portable(Math.log(p99 / median) / Z99) };
}

/** The lognormal distribution with this mean and standard deviation. */
export function lognormalFromMeanSd(mean: number, sd: number): DistributionSpec {
  const variance = Math.log1p((sd / mean) ** 2);
  return {
    kind: "lognormal",
    median: portable(mean * Math.exp(-variance / 2)),
    sigma: portable(Math.sqrt(variance)),
  };
}

/**
 * Removes the last digits of a logarithm or an exponential. They differ between versions of V8, but a scenario must be the same everywhere.
 */
function portable(parameter: number): number {
  return Number(parameter.toPrecision(12));
}
