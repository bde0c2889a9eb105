version: 1
name: Action under autoscaler
defaults: neutral
run: {to: 180s}
client: {retries: 0}
traffic: {get: {background: [{rate: 20/s}]}}
requests: {get: {does: [call: web]}}
services:
  web: {threads: 5, queue: 2, does: [wait: 1s], start: {takes: 10s}, scaling: {min: 1, max: 20, target: 50%}}
actions: [{set: services.web.servers, to: 12, at: 140s, for: 20s}]
budgets:
  - {id: up, figure: availability, when: {from: 160s, to: 180s}, min: 95%}
