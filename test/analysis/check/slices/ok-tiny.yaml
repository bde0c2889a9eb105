version: 1
name: ok-tiny
defaults: neutral
run: {to: 5min}
client: {retries: 0}
traffic:
  page: {background: [{rate: 0.2/s}]}
requests:
  page: {does: [call: web/page]}
services:
  web: {servers: 3, cores: 4, threads: 50, does: {page: [logic: {exponential: 50ms}]}}
faults:
  - {kind: grayService, service: web, failures: 5%, at: 0s}
budgets:
  - {id: up, figure: availability, steps: [page], slices: {each: 10s}, min: 75%}
