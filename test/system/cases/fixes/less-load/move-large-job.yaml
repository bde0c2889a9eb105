# A job with more work than the whole run has time for is moved to a quieter time of day.
x-expect:
  - ask: run
    verdict: noGoals
    fixes:
      first: {set: {traffic.stats.background.0.rate: 0/s}, hasCondition: true}

version: 1
name: small outage
defaults: neutral
run: {to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic:
  page: {background: [{from: 0s, to: 60s, rate: 40/s}]}
  stats: {background: [{from: 20s, to: 40s, rate: 6/s}]}
requests:
  page: {timeout: 500ms, does: [call: db/read]}
  stats: {core: false, timeout: 5min, does: [call: db/report]}
services: {db: {threads: 200, cores: 2, does: {read: [logic: 20ms], report: [logic: 4s]}}}
