# No more cores are advised than the threads of a server can use.
x-expect:
  - ask: run
    verdict: missed
    fixes: {set: {services.model.cores: 8}}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {score: {background: [{from: 0s, to: 1min, rate: 70/s}]}}
requests: {score: {does: [call: model]}}
services: {model: {threads: 8, cores: 2, does: [logic: 100ms]}}
budgets: [{id: up, figure: availability, min: 99%}]
