# Expected: not survived. All orders fail, and by the manual's rule for `survive`, core requests without a goal must lose less than 1 %.
version: 1
name: Only browsing has a goal
defaults: neutral
run: {from: 2026-01-01 12:00, to: 90s}
client: {retries: 0}
traffic:
  browse: {background: [{from: 0s, to: 90s, rate: 15/s}]}
  order: {background: [{from: 0s, to: 90s, rate: 5/s}]}
requests:
  browse: {timeout: 2s, does: [call: web]}
  order: {timeout: 2s, does: [call: checkout]}
services:
  web: {servers: 2, threads: 20, cores: 1, does: [logic: 50ms]}
  checkout: {servers: 1, threads: 20, cores: 1, does: [logic: 10ms]}
budgets:
  - {id: pages, figure: availability, steps: [browse], min: 90%}
failures: {survive: [server/checkout/down]}
