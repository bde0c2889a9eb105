# Expected: a row "One of 2 servers of web down", near 8 requests/s, "too much". One server serves 10 of 15 requests/s.
version: 1
name: A switch is thrown during a fault
defaults: neutral
run: {from: 2026-01-01 12:00, to: 90s}
client: {retries: 0}
traffic:
  page: {background: [{from: 0s, to: 90s, rate: 15/s}]}
requests:
  page: {timeout: 2s, does: [call: web]}
services:
  web: {servers: 2, threads: 20, cores: 1, does: [logic: 90ms, {part: tips, does: [logic: 10ms]}]}
faults:
  - {kind: grayService, service: web, delay: 10ms, at: 20s, for: 10s}
switches:
  - {name: no tips, set: services.web.does.tips.share, to: 0%, at: 22s, for: 10s}
budgets:
  - {id: pages, figure: availability, min: 90%}
