# Servers that get no connection while they start are said to be starting.
x-expect:
  - ask: run
    search: none
    verdict: noGoals
    timeline: {event: connections, text: "*starting*"}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 2min, scale: 1/1}
client: {retries: 1}
traffic: {buy: {background: [{from: 0s, to: 2min, rate: 100/s}]}}
requests: {buy: {does: [call: web]}}
services:
  web:
    {servers: 2, cores: 1, threads: 30, scaling: {min: 2, max: 10, target: 50%}, start: {takes: 40s},
     does: [logic: 18ms, call: db], calls: {db: {pool: 20, whenFull: wait, timeout: 2s}}}
  db: {cores: 4, threads: 100, maxConnections: 50, does: [logic: 3ms]}
