# One of three cells freezes. HAProxy with `observe layer7` masked it after 2.5 s, and 22 requests failed.
version: 1
defaults: neutral
name: Masking by failed calls, without a second try
run: {to: 40s}
client: {retries: 0}
traffic: {page: {background: [{from: 0s, to: 40s, rate: 30/s}]}}
requests: {page: {home: new, does: [call: web], timeout: 2s}}
sets: {count: 3, createTries: 1, health: {window: 1s, minCalls: 5, failures: 100%, open: 1min}}
services:
  web: {shards: sets, servers: 3, threads: 20, does: [wait: 50ms], health: {answeredBy: nobody}}
faults: [{kind: grayService, name: frozen, service: web, shards: 1, frozen: true, at: 20s}]
budgets: [{id: masked, figure: timeToMask, fault: frozen, max: 4s}]
