# A hot shard is a cause beside the burst that saturated it.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    causes: {keys: services.tenants.largest}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {api: {background: [{from: 0s, to: 60s, rate: 50/s}, {from: 15s, to: 45s, rate: 50/s}]}}
requests: {api: {does: [call: tenants], timeout: 2s}}
services: {tenants: {shards: 4, largest: 60%, threads: 10, cores: 1, does: [logic: {exponential: 22ms}]}}
budgets: [{id: up, figure: availability, min: 99%}]
