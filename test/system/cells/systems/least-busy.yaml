version: 1
name: One of four servers hangs
defaults: neutral
run: {from: 2026-11-27 20:00, to: 30s}
client: {retries: 0}
traffic: {page: {background: [{from: 0s, to: 30s, rate: 40/s}]}}
requests: {page: {does: [call: proxy]}}
services:
  proxy: {servers: 1, threads: none, does: [call: app], calls: {app: {timeout: 1s}}}
  app: {servers: 4, threads: 100, choose: leastBusy, health: {answeredBy: nobody}, does: [wait: 200ms]}
faults:
  - {kind: grayService, service: app, servers: 1, delay: 60s, at: 0s}
budgets:
  - {id: pages, figure: availability, min: 99%}
