# A setting that meets a goal on latency by losing more requests is not said to meet that goal.
x-expect:
  - ask: cure
    verdict: missed
    fixes:
      has: {keys: "*"}
      none: {keys: "*.retries", meets: fast, changes: 1}
    findings:
      none: {kind: risky}

version: 1
name: small
defaults: neutral
run: {from: 2026-05-04 10:00, to: 4min}
traffic: {pay: {background: [{from: 0s, to: 4min, rate: 15/s}]}}
client: {retries: 0}
requests: {pay: {does: [{call: shop}]}}
services:
  shop:
    servers: 2
    threads: 30
    cores: 2
    does: [{logic: 10ms}, {call: main}, {write: 1}]
    calls: {main: {timeout: 4s, whenFailed: {call: spare}}, spare: {timeout: 4s}}
partners: {main: {serviceTime: 400ms}, spare: {serviceTime: 600ms, limit: 10/s, whenFull: refuse}}
faults: [{kind: grayPartner, partner: main, silent: 100%, at: 1min, for: 80s}]
budgets: [{id: paid, figure: availability, min: 99%}, {id: fast, figure: latency, step: pay, quantile: 95%, max: 3s}]
