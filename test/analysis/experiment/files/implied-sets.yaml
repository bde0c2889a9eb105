# Expected: the limit stays near 41 requests/s. The fault names set-03, so there are four sets, and two servers of web serve 200 requests/s.
version: 1
name: A fault implies four sets
defaults: neutral
run: {from: 2026-01-01 12:00, to: 90s}
client: {retries: 0}
traffic:
  page: {background: [{from: 0s, to: 90s, rate: 20/s}]}
requests:
  page: {timeout: 2s, does: [call: web]}
services:
  web: {servers: 3, threads: 20, cores: 1, does: [logic: 10ms, write: 1]}
sets: {storage: {commits: 12/s}}
faults:
  - {kind: slowDatabase, set: set-03, factor: 1.1, at: 20s, for: 5s}
budgets:
  - {id: pages, figure: availability, min: 90%}
failures: {survive: [server/web/down]}
