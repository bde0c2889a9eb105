# A mild outage after a severe one has its own beginning and end.
x-expect:
  - ask: run
    search: none
    verdict: noGoals
    outages: {from: 240..249, to: 350..369, about: transfer}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 8min, scale: 1/1}
client: {timeout: {wifi: 5s, cellular: 5s}, retries: 1}
traffic:
  balance: {background: [{from: 0s, to: 8min, rate: 40/s}]}
  transfer: {background: [{from: 0s, to: 8min, rate: 8/s}]}
requests: {balance: {does: [{call: bank-api/balance}]}, transfer: {does: [{call: bank-api/transfer}]}}
services:
  bank-api:
    servers: 3
    threads: 30
    cores: 2
    does: {balance: [{logic: 5ms}, {call: auth}, {read: 1}], transfer: [{logic: 10ms}, {call: auth}, {call: fraud}, {write: 1}]}
    calls: {auth: {timeout: 500ms, retries: 1}, fraud: {timeout: 2s}}
  auth: {servers: 1, threads: 30, cores: 2, does: [{logic: 5ms}], start: {takes: 15s}}
partners: {fraud: {serviceTime: 200ms}}
faults:
  - {name: auth OOM, kind: loseServers, service: auth, at: 1min, for: 10s}
  - {name: fraud flaky, kind: grayPartner, partner: fraud, failures: 40%, at: 4min, for: 2min}
