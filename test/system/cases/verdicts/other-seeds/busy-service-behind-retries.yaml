# A busy service behind retries gets other seeds, although its own run shows no trouble.
x-expect:
  - ask: run
    search: causes
    verdict: undecided
    notes: {code: chance, goals: up}
    result: {goals: {first: {isKept: true}}}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 6min, scale: 1/1}
client: {retries: 2, timeout: {wifi: 4s, cellular: 4s}}
traffic: {ride: {background: [{from: 0s, to: 6min, rate: 50/s}]}}
requests: {ride: {does: [call: edge]}}
services:
  edge: {servers: 2, threads: 200, cores: 2, does: [logic: 2ms, call: match], calls: {match: {timeout: 1500ms, retries: 2}}}
  match: {servers: 2, threads: 200, cores: 2, does: [logic: 3ms, call: geo], calls: {geo: {timeout: 500ms, retries: 2}}}
  geo: {servers: 2, threads: 2, cores: 2, queue: 100, does: [logic: {exponential: 50ms}]}
budgets: [{id: up, figure: availability, min: 95%}]
