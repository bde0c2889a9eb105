# A scaling rule that counts a lost server as idle says why it starts none.
# Variant: at maximum.
x-expect:
  - ask: run
    search: none
    verdict: missed
    timeline:
      none: {event: scaling}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 3min, scale: 1/1}
client: {retries: 1}
traffic:
  page: {background: [{from: 0s, to: 3min, rate: 50/s}]}
requests:
  page: {does: [call: app]}
services:
  app: {threads: 20, cores: 1, scaling: {min: 3, max: 3, target: 80%, every: 30s}, start: {takes: 40s}, does: [logic: 45ms]}
faults:
  - {kind: loseServers, service: app, servers: 1, at: 30s}
budgets:
  - {id: up, figure: availability, min: 99%}
