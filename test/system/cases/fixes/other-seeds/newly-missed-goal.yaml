# A fix says so if other seeds miss a goal that the unchanged run meets.
x-expect:
  - ask: run
    verdict: missed
    fixes: {keys: services.ldap.queue, meets: {none: quick}}

version: 1
name: small
defaults: neutral
run: {from: 2026-05-04 10:00, to: 4min}
client: {retries: 2}
traffic: {login: {background: [{from: 0s, to: 4min, rate: 35/s}]}}
requests: {login: {does: [call: gw]}}
services:
  gw: {servers: 2, threads: 100, does: [logic: 2ms, call: auth], calls: {auth: {timeout: 2s, retries: 2}}}
  auth: {servers: 2, threads: 50, does: [logic: 5ms, call: ldap], calls: {ldap: {timeout: 600ms, retries: 2}}}
  ldap: {servers: 1, threads: 4, queue: 200, does: [wait: {exponential: 70ms}]}
faults: [{kind: grayService, service: ldap, slower: 4, at: 1min, for: 20s}]
budgets:
  - {id: logins, figure: availability, steps: [login], min: 99%}
  - {id: quick, figure: latency, step: login, quantile: 99%, max: 1s}
