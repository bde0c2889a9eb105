# A switch that the file turns on is compared with a run without that switch.
x-expect:
  - ask: plan
    switches: {does: helps, saved: pages}

version: 1
name: T
defaults: neutral
run: {from: 2026-01-01 12:00, to: "12:02"}
traffic:
  page: {background: [{rate: 5/s}]}
requests:
  page: {timeout: 3s, retries: 2, does: [call: web]}
services:
  web: {threads: 1, queue: 200, does: [logic: 30ms, {part: suggestions, optional: true, does: [logic: 80ms]}]}
faults:
  - {kind: grayService, service: web, slower: 4, at: 30s, for: 20s}
switches:
  - {name: no suggestions, set: services.web.does.suggestions.share, to: 0%, at: 30s}
budgets:
  - {id: pages, figure: availability, min: 95%}
