version: 1
name: ok-fixed-fault
defaults: neutral
run: {to: 145s}
client: {retries: 0}
traffic:
  page: {background: [{rate: 10/s}]}
requests:
  page: {does: [call: web/page]}
services:
  web: {servers: 3, cores: 4, threads: 50, does: {page: [logic: {exponential: 50ms}]}}
faults:
  - {kind: grayService, service: web, failures: 60%, at: 30s, for: 20s}
budgets:
  - {id: up, figure: availability, steps: [page], slices: {each: 10s, bad: 2}, min: 90%}
  - {id: bad-one-allowed, figure: availability, steps: [page], slices: {each: 10s, bad: 1}, min: 90%}
