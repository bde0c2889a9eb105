# If some servers have no connection, the limit on connections is the cause, not their threads or pools.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    causes:
      first: {keys: services.db.maxConnections}
    timeline: {event: connections}

version: 1
name: hidden cause
defaults: neutral
run: {to: 60s, scale: 1/1}
client: {retries: 0}
traffic: {page: {background: [{from: 0s, to: 60s, rate: 100/s}]}}
requests: {page: {does: [call: web]}}
services:
  web: {servers: 4, threads: 50, does: [logic: 1ms, call: db], calls: {db: {pool: 20, whenFull: wait, timeout: 2s}}}
  db: {threads: none, maxConnections: 60, does: [wait: 10ms]}
budgets: [{id: answered, figure: availability, steps: [page], min: 99%}]
