/** Steady traffic, by default for the minute of `system`. */
export const steady = (rate: number, minutes = 1): string =>
  `{background: [{from: 0s, to: ${60 * minutes}s, rate: ${rate}/s}]}`;

/** A scenario of one minute, whose users do not retry. */
export const system = (text: string): string => `version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
${text}`;
