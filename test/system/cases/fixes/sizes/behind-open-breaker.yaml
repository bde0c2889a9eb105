# More servers are tried beside a failing one, although an open breaker keeps them idle.
x-expect:
  - ask: cure
    verdict: missed
    fixes:
      first: {keys: services.tally.servers, meets: votes}

version: 1
name: small
defaults: neutral
run: {from: 2026-05-04 10:00, to: 4min}
client: {retries: 1}
traffic: {vote: {background: [{from: 0s, to: 4min, rate: 30/s}, {from: 1min, to: 2min, rate: 60/s}]}}
requests: {vote: {does: [call: edge]}}
services:
  edge: {servers: 2, cores: 2, threads: 100, does: [logic: 2ms, call: tally], calls: {tally: {timeout: 1s, breaker: {failures: 20%, open: 20s}}}}
  tally: {servers: 3, cores: 1, threads: 10, health: {answeredBy: nobody}, does: [logic: {exponential: 25ms}]}
faults: [{kind: grayService, service: tally, servers: 1, failures: 100%, at: 70s, for: 40s}]
budgets: [{id: votes, figure: availability, min: 99%}]
