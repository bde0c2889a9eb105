# If a partner at its limit is optional, answers without it are advised, and never a higher limit.
x-expect:
  - ask: run
    verdict: missed
    fixes:
      only:
        keys: [services.finder.calls.rooms.timeout, services.finder.calls.rooms.whenFailed]
        changes: 2

version: 1
name: small outage
defaults: neutral
run: {to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {search: {background: [{from: 0s, to: 60s, rate: 90/s}]}}
requests: {search: {does: [call: finder]}}
services: {finder: {threads: 100, does: [call: rooms], calls: {rooms: {optional: true}}}}
partners: {rooms: {serviceTime: 100ms, limit: 60/s}}
budgets: [{id: searches, figure: availability, min: 99%}]
