version: 1
name: ok-tight
defaults: neutral
run: {to: 3min}
client: {retries: 0}
traffic:
  page: {background: [{rate: 20/s}]}
requests:
  page: {does: [call: web/page]}
services:
  web: {servers: 3, cores: 4, threads: 50, does: {page: [logic: {exponential: 50ms}]}}
faults:
  - {kind: grayService, service: web, failures: 0.4%, at: 0s}
budgets:
  - {id: up, figure: availability, steps: [page], slices: {each: 10s}, min: 98%}
  - {id: rate, figure: goodput, steps: [page], slices: {each: 10s}, min: 18/s}
