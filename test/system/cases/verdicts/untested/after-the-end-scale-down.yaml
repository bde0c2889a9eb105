# Met goals say if a rush, or the first step of a scaling rule, lies after the end of the run.
# Variant: scale down.
x-expect:
  - ask: run
    search: none
    verdict: met
    notes: {code: untested, text: "*autoscaler*"}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
traffic: {page: {background: [{from: 0s, to: 60s, rate: 20/s}], rounds: []}}
requests: {page: {does: [call: web]}}
services: {web: {servers: 4, threads: 10, cores: 1, start: {takes: 5s}, does: [logic: 5ms], scaling: {by: cores, target: 70%, min: 2, max: 6}}}
budgets: [{id: up, figure: availability, min: 90%}]
