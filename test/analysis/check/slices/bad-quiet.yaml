version: 1
name: bad-quiet
defaults: neutral
run: {to: 10min}
client: {retries: 0}
traffic:
  page: {background: [{rate: 1/s}]}
  export: {background: [{rate: 0.3/min}]}
requests:
  page: {does: [call: web/page]}
  export: {does: [call: web/export], core: false}
services:
  web: {servers: 1, cores: 1, threads: 1, queue: 2, does: {page: [logic: 2ms], export: [logic: 15s]}}
budgets:
  - {id: up, figure: availability, steps: [page], slices: {each: 10s}, min: 60%}
