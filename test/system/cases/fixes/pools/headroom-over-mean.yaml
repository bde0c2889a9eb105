# A larger pool is advised with headroom for the mean number of connections in use.
x-expect:
  - ask: run
    verdict: missed
    fixes:
      first: {set: {services.web.calls.db.pool: 6}, changes: 1}

version: 1
name: small outage
defaults: neutral
run: {to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {page: {background: [{from: 0s, to: 60s, rate: 50/s}]}}
requests: {page: {does: [call: web]}}
services:
  web: {threads: 60, does: [call: db], calls: {db: {timeout: 1s, pool: 4, whenFull: wait}}}
  db: {threads: 200, does: [wait: 98ms]}
budgets: [{id: pages, figure: availability, min: 99%}]
