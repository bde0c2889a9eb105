# A pool that rejects calls is the cause even if its connections are not always all in use.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    causes:
      first: {keys: services.web.calls.db.pool}
    timeline: {event: overload, text: "*pool from web to db*"}

version: 1
name: hidden cause
defaults: neutral
run: {to: 60s, scale: 1/1}
client: {retries: 0}
traffic: {page: {background: [{from: 0s, to: 60s, rate: 35/s}]}}
requests: {page: {does: [call: web]}}
services:
  web: {servers: 1, threads: none, does: [call: db], calls: {db: {pool: 4, whenFull: fail}}}
  db: {servers: 1, threads: 200, does: [wait: {exponential: 100ms}]}
budgets: [{id: answered, figure: availability, steps: [page], min: 99%}]
