# A service with as many threads as cores lacks servers, because more cores would not help.
x-expect:
  - ask: run
    search: causes
    verdict: noGoals
    causes: {keys: services.routing.servers, text: "*servers*"}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
traffic: {quote: {background: [{from: 0s, to: 1min, rate: 45/s}]}}
requests: {quote: {does: [call: routing]}}
services: {routing: {threads: 2, cores: 2, does: [logic: 60ms]}}
