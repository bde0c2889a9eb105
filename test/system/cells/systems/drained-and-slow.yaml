version: 1
name: One set is drained, and the other becomes slow
defaults: neutral
run: {to: 15s}
client: {retries: 0}
traffic: {page: {background: [{rate: 100/s}]}}
requests: {page: {home: new, does: [call: web]}}
sets: {count: 2}
services:
  web: {shards: sets, servers: 4, threads: 200, does: [wait: 25ms]}
actions: [{set: sets.masked, to: set-00, at: 1s}]
faults: [{kind: grayService, service: web, cell: set-01, delay: 500ms, at: 5s}]
