# The full search, too, names the component that a burst overloaded.
x-expect:
  - ask: why
    verdict: missed
    causes:
      only: {kind: tooSmall, keys: "*.idp.*"}

version: 1
name: small
defaults: neutral
run: {from: 2026-05-04 10:00, to: 3min}
traffic:
  login:
    background: [{from: 0s, to: 3min, rate: 6/s}]
    rounds: [{name: rush, at: 1min, frames: [{after: 0s, rate: 24/s}, {after: 60s, rate: 24/s}]}]
requests: {login: {does: [call: idp]}}
services: {idp: {servers: 2, threads: 50, cores: 2, does: [logic: 180ms]}}
