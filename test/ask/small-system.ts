/** Traffic for the minute of `system`. */
export const steady = (rate: number): string => `{background: [{from: 0s, to: 60s, rate: ${rate}/s}]}`;

/** A scenario of one minute, whose users do not retry. */
export const system = (text: string): string => `version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
${text}`;

/** Traffic for the minute of `system`, with more from 20 s to 40 s. */
export const rush = (usual: number, more: number): string =>
  `{background: [{from: 0s, to: 60s, rate: ${usual}/s}, {from: 20s, to: 40s, rate: ${more}/s}]}`;
