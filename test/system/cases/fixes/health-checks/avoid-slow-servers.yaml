# If a few servers are slow, the advice is that callers avoid them, not more servers.
x-expect:
  - ask: run
    verdict: missed
    fixes:
      first: {set: {services.stock.choose: leastBusy}, changes: 1}
      none: {keys: services.*.servers}

version: 1
name: small outage
defaults: neutral
run: {to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {page: {background: [{from: 0s, to: 60s, rate: 50/s}]}}
requests: {page: {does: [call: web]}}
services:
  web: {threads: 60, does: [logic: 5ms, call: stock]}
  stock: {servers: 5, threads: 30, does: [logic: 20ms]}
faults: [{kind: grayService, service: stock, servers: 1, delay: 15s, at: 10s, for: 40s}]
budgets: [{id: pages, figure: availability, min: 99%}]
