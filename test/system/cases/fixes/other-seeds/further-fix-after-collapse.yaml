# After a collapse, a fix that only the report shows is tried with other seeds, too.
x-expect:
  - ask: run
    verdict: noGoals
    fixes:
      first: {keys: services.elastic.queue}
    result: {cures: {set: services.elastic.servers=6, unconfirmedGoals: answered}}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 3min, scale: 1/1}
traffic:
  search: {background: [{from: 0s, to: 3min, rate: 60/s}]}
client: {timeout: {wifi: 5s, cellular: 5s}, retries: 2}
requests: {search: {does: [call: edge]}}
services:
  edge: {servers: 2, threads: 200, cores: 2, does: [logic: 1ms, call: catalog], calls: {catalog: {timeout: 2s, retries: 2}}}
  catalog: {servers: 3, threads: 100, cores: 2, does: [logic: 5ms, call: elastic], calls: {elastic: {timeout: 500ms, retries: 2}}}
  elastic: {servers: 2, threads: 4, cores: 4, queue: 1000, does: [logic: {exponential: 80ms}]}
faults: [{kind: grayService, name: merge, service: elastic, slower: 3, at: 50s, for: 15s}]
