version: 1
name: Retries
defaults: neutral
run: {from: 2026-11-27 20:00, to: "20:20"}
traffic: {get: {background: [{from: "20:00", to: "20:20", rate: 50/s}]}}
requests: {get: {does: [call: web]}}
services:
  web: {servers: 2, threads: 500, does: [call: db], calls: {db: {timeout: 400ms, retries: 2}}}
  db: {servers: 1, threads: 2, queue: 1000, does: [logic: {exponential: 20ms}]}
budgets: [{id: answered, figure: availability, min: 99.9%}]
