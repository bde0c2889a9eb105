# Servers that meet no goal and leave many requests unanswered are no advice.
x-expect:
  - ask: run
    verdict: missed
    fixes:
      first: {set: {traffic.export.closed.clients: 5}, changes: 1}
      none: {keys: "*.servers"}

version: 1
name: small outage
defaults: neutral
run: {to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic:
  page: {background: [{from: 0s, to: 60s, rate: 40/s}]}
  export: {closed: {clients: 20, think: 100ms}}
requests:
  page: {does: [call: app/page]}
  export: {core: false, timeout: 5min, does: [call: app/export]}
services:
  app: {servers: 2, threads: 15, does: {page: [logic: 5ms, call: db/small], export: [call: db/large]}}
  db: {threads: 10, queue: 1k, cores: 4, does: {small: [logic: 10ms], large: [logic: 2s]}}
budgets: [{id: pages, figure: latency, step: page, clock: service, max: 1s}]
