# A full pool is not dated after the rejections that it caused.
x-expect:
  - ask: run
    search: none
    verdict: noGoals
    timeline:
      has: {event: overload, text: bi *connection to dwh*}
      none: {event: overload, part: bi > dwh*}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 4min, scale: 1/1}
client: {retries: 0, timeout: {wifi: 5s, cellular: 5s}}
traffic:
  dash: {background: [{from: 0s, to: 4min, rate: 30/s}]}
  export: {background: [{from: 0s, to: 4min, rate: 0.1/s}, {from: 1min, to: 2min, rate: 1.2/s}]}
requests: {dash: {does: [{call: bi/dash}]}, export: {timeout: 60s, does: [{call: bi/export}]}}
services:
  bi:
    servers: 2
    cores: 4
    threads: 40
    does: {dash: [{logic: 10ms}, {call: dwh/small}], export: [{logic: 50ms}, {call: dwh/big}]}
    calls: {dwh: {pool: 5, whenFull: wait, timeout: 40s}}
  dwh:
    is: database
    threads: none
    cores: 16
    does: {small: [{logic: 30ms}], big: [{logic: {uniform: {min: 6s, max: 12s}}}]}
