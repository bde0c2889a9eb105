# A service that only retries overload is not said to lack capacity.
x-expect:
  - ask: edge
    findings:
      first: {kind: overload, text: "*retries could overload rates*"}

version: 1
name: longer
defaults: neutral
run: {from: 2026-11-27 08:00, to: "08:04"}
client: {timeout: {wifi: 4s, cellular: 4s}, retries: 1}
traffic: {quote: {background: [{from: "08:00", to: "08:04", rate: 30/s}]}}
requests: {quote: {does: [call: edge]}}
services:
  edge: {servers: 2, threads: 100, cores: 2, does: [logic: 2ms, call: pricing], calls: {pricing: {timeout: 1500ms, retries: 2}}}
  pricing: {servers: 2, threads: 50, cores: 2, does: [logic: 5ms, call: rates], calls: {rates: {timeout: 400ms, retries: 2}}}
  rates: {servers: 2, threads: 4, cores: 1, does: [logic: {exponential: 35ms}]}
faults: [{kind: degradeCalls, from: pricing, to: rates, delay: 500ms, at: "08:01", for: 10s}]
budgets: [{id: up, figure: availability, min: 99%}]
