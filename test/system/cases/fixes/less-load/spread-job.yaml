# If a job used the cores that users need, the fix spreads its requests over a longer time.
x-expect:
  - ask: run
    verdict: missed
    fixes:
      first: {set: {traffic.stats.background.0.rate: 1/s}, keys: traffic.stats.background.0.to}

version: 1
name: planned work
defaults: neutral
run: {to: 80s, scale: 1/1}
client: {retries: 0}
traffic:
  page: {background: [{from: 0s, to: 80s, rate: 40/s}]}
  stats: {background: [{from: 20s, to: 30s, rate: 6/s}]}
requests:
  page: {timeout: 500ms, does: [call: db/read]}
  stats: {core: false, timeout: 1min, does: [call: db/report]}
services: {db: {threads: 200, cores: 2, does: {read: [logic: 20ms], report: [logic: 500ms]}}}
budgets: [{id: answered, figure: availability, steps: [page], min: 99%}]
