# An advised timeout outlasts the rare slow calls of a healthy service.
x-expect:
  - ask: run
    verdict: missed
    fixes:
      first: {set: {services.api.calls.solr.timeout: 3.9s}}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 1, timeout: {wifi: 5s, cellular: 5s}}
traffic: {search: {background: [{from: 0s, to: 60s, rate: 12/s}]}}
requests: {search: {does: [call: api]}}
services:
  api: {threads: 40, does: [call: solr]}
  solr: {servers: 2, threads: 20, does: [logic: {mixture: [{weight: 97%, of: 30ms}, {weight: 3%, of: 3s}]}]}
faults: [{kind: grayService, service: solr, servers: 1, silent: 100%, at: 10s, for: 30s}]
budgets: [{id: up, figure: availability, min: 99%}]
