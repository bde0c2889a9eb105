# Nothing is over 5 % busy, there is no fault, and no request can fail.
version: 1
name: A quiet service
defaults: neutral
run: {from: 2027-03-01 10:00, to: 3min, drain: 5s}
client: {retries: 0}
traffic: {page: {background: [{rate: 15/s}]}}
requests: {page: {does: [call: web]}}
services:
  web: {servers: 2, threads: 50, cores: 2, does: [logic: 10ms]}
budgets:
  - {id: up, figure: availability, min: 99.9%}
