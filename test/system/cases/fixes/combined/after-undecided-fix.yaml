# Changes that meet a goal only by assumed retries of clients get a further change.
x-expect:
  - ask: cure
    verdict: missed
    fixes:
      first:
        keys: [services.api.calls.maps.retries, services.api.servers, services.api.health.passive]
        meets: [rides, tracking]

version: 1
name: small
defaults: neutral
run: {from: 2026-05-04 10:00, to: 5min}
traffic: {ride: {background: [{from: 0s, to: 5min, rate: 15/s}]}, track: {background: [{from: 0s, to: 5min, rate: 60/s}]}}
requests: {ride: {does: [{call: api/ride}]}, track: {does: [{call: api/track}]}}
services:
  api:
    servers: 3
    cores: 1
    threads: 20
    health: {every: 2s, failures: 5}
    does: {ride: [{logic: 20ms}, {call: maps}], track: [{logic: 20ms}]}
    calls: {maps: {timeout: 4s}}
partners: {maps: {serviceTime: 150ms}}
faults:
  - {kind: loseServers, service: api, servers: 2, at: 1min, for: 1min}
  - {kind: grayPartner, partner: maps, failures: 40%, at: 3min, for: 1min}
budgets:
  - {id: rides, figure: availability, steps: [ride], min: 99%}
  - {id: tracking, figure: availability, steps: [track], min: 99%}
