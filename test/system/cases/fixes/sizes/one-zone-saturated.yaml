# If only one data centre of a service is saturated, the summary names it, and the fix buys nothing.
x-expect:
  - ask: run
    verdict: missed
    lines: {has: [{kind: full, text: "api in data centre c*"}, {kind: tooSmall, text: "*data centre c"}]}
    fixes:
      first: {set: {services.api.routing: anyZone}, meets: up}

version: 1
name: small
defaults: neutral
run: {to: 30s}
client: {retries: 0}
regions: [{id: eu, users: 100%, campuses: [a, b, c]}]
traffic: {get: {background: [{rate: 80/s}]}}
requests: {get: {does: [call: api]}}
services:
  api: {servers: {a: 4, b: 4, c: 2}, routing: sameZone, threads: 5, queue: 5, cores: 1, does: [logic: 90ms]}
budgets: [{id: up, figure: availability, min: 99%}]
