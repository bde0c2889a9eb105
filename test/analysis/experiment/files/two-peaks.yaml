# Expected: today's traffic does not survive. One server of checkout serves 10 orders a second, and 15 arrive at 12:08.
version: 1
name: Orders peak after browsing
defaults: neutral
run: {from: 2026-01-01 12:00, to: 10min}
client: {retries: 0}
traffic:
  browse: {background: [{from: 0s, to: 10min, rate: 5/s}, {from: 40s, to: 100s, rate: 115/s}]}
  order: {background: [{from: 0s, to: 10min, rate: 3/s}, {from: 8min, to: 9min, rate: 12/s}]}
requests:
  browse: {timeout: 2s, does: [call: web]}
  order: {timeout: 2s, does: [call: checkout]}
services:
  web: {servers: 2, threads: 20, cores: 2, does: [logic: 5ms]}
  checkout: {servers: 2, threads: 20, cores: 1, does: [logic: 100ms]}
budgets:
  - {id: orders, figure: availability, steps: [order], min: 90%}
failures: {survive: [server/checkout/down]}
