# A server that the scaling rule stops as the run ends leaves the goals undecided.
# Variant: stopped.
x-expect:
  - ask: run
    search: none
    verdict: undecided
    goals: {up: undecided, fast: undecided}

version: 1
name: scaled
defaults: neutral
run: {from: 2026-11-27 10:00, to: 5min}
client: {timeout: {wifi: 5s, cellular: 5s}, retries: 0}
traffic:
  page: {background: [{from: 0s, to: 1min, rate: 30/s}, {from: 1min, to: 5min, rate: 70/s}]}
requests:
  page: {does: [{call: php}]}
services:
  php:
    servers: 3
    threads: 8
    cores: 2
    scaling: {min: 2, max: 8, target: 70%}
    start: {takes: 20s}
    does: [{logic: 10ms}, {call: crm}]
    calls: {crm: {timeout: 3s}}
partners: {crm: {serviceTime: 260ms}}
budgets:
  - {id: up, figure: availability, min: 99%}
  - {id: fast, figure: latency, step: page, max: 1500ms}
