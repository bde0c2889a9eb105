# Requests that always time out hide no short outage, and have a cause.
x-expect:
  - ask: run
    search: causes
    verdict: missed
    outages:
      - {about: api}
      - {about: admin}
    causes: {keys: partners.ldap.timeout}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {api: {background: [{from: 0s, to: 60s, rate: 30/s}]}, admin: {background: [{from: 0s, to: 60s, rate: 1/s}]}}
requests: {api: {does: [call: web]}, admin: {does: [call: ldap]}}
partners: {ldap: {serviceTime: 3s, timeout: 2s}}
services: {web: {servers: 2, threads: 20, does: [logic: 20ms]}}
faults: [{kind: loseServers, service: web, servers: 1, at: 31s, for: 3s}]
budgets: [{id: up, figure: availability, min: 99%}]
