# An answer does not call a scenario fine that collapses with many other seeds.
x-expect:
  - ask: why
    verdict: missed
    notes: {code: chance}
    causes: {keys: "*"}

version: 1
name: chat
defaults: neutral
run: {to: 10min}
client: {timeout: {wifi: 60s, cellular: 60s}, retries: 0}
traffic: {chat: {background: [{from: 0s, to: 5min, rate: 2/s}, {from: 5min, to: 10min, rate: 4/s}]}}
requests: {chat: {does: [call: api]}}
services:
  api: {servers: 2, threads: none, cores: 1, does: [logic: 5ms, call: gpu], calls: {gpu: {timeout: 25s, retries: 1}}}
  gpu: {servers: 4, threads: 8, queue: 500, does: [wait: {lognormal: {median: 7s, p99: 22s}}]}
budgets: [{id: up, figure: availability, min: 99%}]
