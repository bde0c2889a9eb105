# A system whose threads stay blocked is not said to recover.
x-expect:
  - ask: edge
    findings:
      has: {kind: blocked}
      none: {kind: recovery, changes: 0}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 90s, drain: 10s, scale: 1/1}
traffic: {get: {background: [{from: 0s, to: 90s, rate: 20/s}]}}
requests: {get: {does: [call: web]}}
services:
  web: {servers: 1, threads: 60, does: [call: stock]}
  stock: {threads: 20, does: [wait: 20ms]}
faults: [{kind: degradeCalls, from: web, to: stock, loss: 10%, at: 10s, for: 8s}]
