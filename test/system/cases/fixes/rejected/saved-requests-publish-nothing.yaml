# Saved requests that publish nothing excuse no lost messages.
x-expect:
  - ask: run
    verdict: missed
    fixes:
      has: {keys: services.catalog.servers}
      none: {keys: "*.consumers"}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {menu: {background: [{from: 0s, to: 60s, rate: 60/s}]}, order: {background: [{from: 0s, to: 60s, rate: 15/s}]}}
requests: {menu: {does: [call: catalog]}, order: {does: [publish: kitchen]}}
services: {catalog: {servers: 2, threads: 2, cores: 2, queue: 4, does: [logic: 80ms]}}
partners: {till: {serviceTime: 150ms}}
queues: {kitchen: {consumers: {all: 3}, calls: till, retries: 1, retryPause: 0s}}
faults: [{kind: grayPartner, partner: till, failures: 100%, at: 10s, for: 40s}]
budgets: [{id: menus, figure: availability, steps: [menu], min: 99%}, {id: soon, figure: queueAge, queue: kitchen, max: 5s}]
