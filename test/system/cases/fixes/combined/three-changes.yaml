# Several changes for one goal are joined with the fix of another goal.
x-expect:
  - ask: cure
    verdict: missed
    fixes:
      first:
        keys: [services.gw.calls.airline.retries, services.index.servers, services.gw.calls.index.retries]
        meets: [searching, booking]

version: 1
name: small
defaults: neutral
run: {from: 2026-05-04 10:00, to: 3min}
client: {retries: 0}
traffic: {search: {background: [{from: 0s, to: 3min, rate: 40/s}]}, book: {background: [{from: 0s, to: 3min, rate: 10/s}]}}
requests: {search: {does: [call: gw/search]}, book: {does: [call: gw/book]}}
services:
  gw:
    {servers: 2, threads: 40, does: {search: [logic: 3ms, call: index], book: [logic: 5ms, call: airline]},
     calls: {index: {timeout: 2s}, airline: {timeout: 3s}}}
  index: {servers: 3, threads: 4, cores: 1, does: [logic: {exponential: 45ms}]}
partners: {airline: {serviceTime: 400ms}}
faults:
  - {kind: loseServers, service: index, servers: 2, at: 30s, for: 2min}
  - {kind: grayPartner, partner: airline, failures: 25%, at: 1min, for: 1min}
budgets:
  - {id: searching, figure: availability, steps: [search], min: 98%}
  - {id: booking, figure: availability, steps: [book], min: 98%}
