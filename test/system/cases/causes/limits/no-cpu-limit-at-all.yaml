# The run without a CPU limit has no limit at all.
x-expect:
  - ask: why
    verdict: missed
    causes:
      first: {set: {services.node.cores: "null"}, counts: {slow fast: 0}}

version: 1
name: small
defaults: neutral
run: {from: 2026-05-04 10:00, to: 3min}
client: {retries: 0}
traffic: {report: {background: [{from: 0s, to: 3min, rate: 3/s}]}, click: {background: [{from: 0s, to: 3min, rate: 50/s}]}}
requests: {report: {does: [call: node/report]}, click: {does: [call: node/click]}}
services:
  node: {servers: 3, threads: none, cores: 500m, does: {report: [logic: 250ms], click: [logic: 6ms]}}
budgets: [{id: fast, figure: latency, step: click, clock: service, max: 100ms}]
