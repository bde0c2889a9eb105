# A fault is not cleared by a run that collapses by itself, if other seeds collapse only with the fault.
x-expect:
  - ask: why
    verdict: missed
    cleared: {keys: faults.loseServers.off, notes: varies}

version: 1
name: longer
defaults: neutral
run: {from: 2026-11-27 08:00, to: "08:04"}
client: {timeout: {wifi: 5s, cellular: 5s}, retries: 2}
traffic: {ride: {background: [{from: "08:00", to: "08:04", rate: 35/s}]}}
requests: {ride: {does: [call: edge]}}
services:
  edge: {servers: 2, cores: 1, threads: none, does: [logic: 1ms, call: trips], calls: {trips: {timeout: 2s, retries: 1}}}
  trips: {servers: 2, cores: 2, threads: 100, does: [logic: 5ms, call: geo], calls: {geo: {timeout: 500ms, retries: 2}}}
  geo: {servers: 2, cores: 1, threads: 20, does: [logic: {exponential: 35ms}]}
faults: [{kind: loseServers, name: drain, service: geo, servers: 1, at: "08:01", for: 40s}]
budgets: [{id: up, figure: availability, min: 99%}]
