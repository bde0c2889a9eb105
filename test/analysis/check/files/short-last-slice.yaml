# Nothing fails, and the traffic ends one second after the second minute.
version: 1
name: A short last slice
defaults: neutral
run: {from: 2027-03-01 10:00, to: 121s}
client: {retries: 0}
traffic: {page: {background: [{rate: 20/s}]}}
requests: {page: {does: [call: web]}}
services:
  web: {servers: 2, threads: 50, cores: 2, does: [logic: 10ms]}
budgets:
  - {id: every-minute, figure: availability, slices: {each: 1min}, min: 99%}
  - {id: fast-every-minute, figure: latency, step: page, quantile: 95%, slices: {each: 1min}, max: 1s}
