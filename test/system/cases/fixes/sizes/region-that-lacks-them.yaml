# Servers are added in the region that lacks them.
x-expect:
  - ask: run
    verdict: missed
    fixes:
      only: {keys: services.web.servers, text: "*2 servers of web in west*"}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
regions: [{id: east, users: 50%, campuses: ["e1"]}, {id: west, users: 50%, campuses: [w1]}]
traffic: {get: {background: [{from: 0s, to: 60s, rate: 120/s}]}}
requests: {get: {does: [{call: web}]}}
services: {web: {servers: {east: 3, west: 1}, threads: 4, cores: 1, does: [{logic: 20ms}]}}
budgets: [{id: up, figure: availability, min: 99%}]
