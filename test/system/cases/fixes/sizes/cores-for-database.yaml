# A database on one machine gets more cores, and is in the timeline although another service gave way first.
x-expect:
  - ask: run
    verdict: missed
    fixes: {keys: services.mysql.cores}
    timeline: {event: overload, at: 10..19, text: mysql *}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {page: {background: [{from: 10s, to: 60s, rate: 120/s}]}, tip: {background: [{from: 0s, to: 60s, rate: 22/s}]}}
requests: {page: {does: [call: mysql]}, tip: {core: false, does: [call: tips]}}
services:
  mysql: {threads: 16, cores: 2, queue: 20, does: [logic: 25ms]}
  tips: {servers: 1, threads: 1, queue: 5, does: [wait: 50ms]}
budgets: [{id: up, figure: availability, steps: [page], min: 99%}]
