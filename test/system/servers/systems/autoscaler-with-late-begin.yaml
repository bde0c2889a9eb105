version: 1
name: Autoscaler with late begin
defaults: neutral
run: {to: 660s, begin: 600s}
client: {retries: 0}
traffic: {get: {background: [{rate: 20/s}]}}
requests: {get: {does: [call: web]}}
services:
  web: {servers: 8, threads: 5, queue: 2, does: [wait: 1s], start: {takes: 45s}, scaling: {min: 1, max: 20, target: 50%}}
budgets:
  - {id: up, figure: availability, when: {from: 600s, to: 660s}, min: 95%}
