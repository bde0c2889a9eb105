# A plan begins with an action that loses requests before the first fault.
x-expect:
  - ask: plan
    answer: {plan: {at: "12:00:10", switches: {first: {text: "app: no preview", does: helps}}}}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {view: {background: [{from: 0s, to: 60s, rate: 30/s}]}}
requests: {view: {does: [call: app]}}
services: {app: {servers: 4, threads: 4, queue: 4, cores: 1, does: [logic: 20ms, {part: preview, does: [logic: 60ms]}]}}
actions: [{set: services.app.servers, to: 1, at: 10s, for: 20s}]
faults: [{kind: grayService, service: app, slower: 1.1, at: 50s, for: 5s}]
