# One of three servers freezes. Behind HAProxy with these checks, it was out after 10.7 s, and 104 requests failed.
version: 1
defaults: neutral
name: The timeout of a health check
run: {to: 80s}
client: {retries: 0}
traffic: {page: {background: [{from: 0s, to: 80s, rate: 30/s}]}}
requests: {page: {does: [call: web], timeout: 2s}}
services:
  web: {servers: 3, threads: 20, does: [wait: 50ms], health: {every: 2s, timeout: 2s, failures: 3, successes: 2}}
faults: [{kind: grayService, name: frozen, service: web, servers: 1, frozen: true, at: 20s}]
budgets: [{id: back, figure: recovery, fault: frozen, max: 8s}]
