# A cut line gets a backup, which needs a cable of its own.
x-expect:
  - ask: run
    verdict: missed
    fixes:
      first: {keys: [lines, routes.ns.lines], hasCondition: true, meets: up}

version: 1
name: small
defaults: neutral
run: {to: 60s}
client: {retries: 0}
regions: [{id: north, users: 50%, campuses: [n1]}, {id: south, users: 50%, campuses: [s1]}]
lines: [{id: main, between: [north, south], bandwidth: 100Mbps, delay: 15ms}]
routes: [{id: ns, between: [north, south], lines: [main], hello: {every: 100ms}}]
traffic: {give: {background: [{rate: 10/s}]}}
requests: {give: {does: [call: gift]}}
services:
  gift: {servers: 2, threads: 100, does: [call: account], calls: {account: {timeout: 1s, optional: false}}}
  account: {servers: {north: 1}, threads: 50, does: [logic: 2ms]}
faults: [{kind: cutLine, line: main, at: 10s, for: 30s}]
budgets: [{id: up, figure: availability, min: 90%}]
