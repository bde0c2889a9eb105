version: 1
name: bad-outage
defaults: neutral
run: {to: 10min}
client: {retries: 0}
traffic:
  page: {background: [{rate: 5/s}]}
  export: {background: [{rate: 0.5/min}]}
requests:
  page: {does: [call: web/page]}
  export: {does: [call: web/export], core: false}
services:
  web: {servers: 1, cores: 1, threads: 1, queue: 2, does: {page: [logic: 2ms], export: [logic: 8s]}}
budgets:
  - {id: up, figure: availability, steps: [page], slices: {each: 10s}, min: 60%}
  - {id: but-two, figure: availability, steps: [page], slices: {each: 10s, bad: 2}, min: 80%}
  - {id: rate, figure: goodput, steps: [page], slices: {each: 10s}, min: 3/s}
  - {id: ok-but-twelve, figure: availability, steps: [page], slices: {each: 10s, bad: 12}, min: 60%}
