# After a lost cache, the first advice is a shorter queue for the service behind it, not several times its servers.
x-expect:
  - ask: run
    verdict: missed
    fixes:
      first: {keys: services.db.queue, changes: 1}

version: 1
name: small outage
defaults: neutral
run: {to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {page: {background: [{from: 0s, to: 60s, rate: 100/s}]}}
requests: {page: {does: [call: web]}}
services:
  web: {threads: 200, does: [call: db], calls: {db: {timeout: 1s, cache: {hit: 90%, entries: 200}}}}
  db: {threads: 2, queue: 200, does: [logic: 40ms]}
faults: [{kind: loseCallCache, service: web, at: 10s, for: 1s}]
budgets: [{id: pages, figure: availability, min: 99.9%}]
