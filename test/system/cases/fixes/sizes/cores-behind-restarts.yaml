# More cores are advised for a database that only a loop of restarts lets rest.
x-expect:
  - ask: run
    verdict: missed
    fixes: {keys: services.db.cores}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 3min, scale: 1/1}
client: {retries: 0, timeout: {wifi: 5s, cellular: 5s}}
traffic:
  item: {background: [{from: 0s, to: 3min, rate: 50/s}]}
  login: {background: [{from: 0s, to: 3min, rate: 3/s}]}
requests:
  item: {does: [call: web/item]}
  login: {does: [call: web/login]}
services:
  web:
    servers: 3
    threads: 20
    cores: 2
    health: {every: 5s, failures: 2, needs: db, restart: true, whenMore: askNone}
    start: {takes: 15s}
    does: {item: [logic: 5ms, call: db], login: [logic: 30ms, call: idp]}
    calls: {db: {timeout: 2s, cache: {hit: 90%, entries: 1000}}, idp: {timeout: 3s}}
  db: {threads: 10, cores: 1, does: [logic: {exponential: 40ms}]}
partners: {idp: {serviceTime: 200ms}}
faults:
  - {kind: loseCallCache, service: web, at: 40s, name: redis flush}
  - {kind: grayPartner, partner: idp, silent: 100%, at: 150s, for: 10s}
budgets:
  - {id: up, figure: availability, min: 99%, judge: eachStep}
