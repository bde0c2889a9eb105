# Each budget makes an older release write one of the phrases that `migration/budgets.ts` reads. Release 0.54.0 wrote
# result-0.54.json.gz with `run`, and check-0.54.json.gz with `check --seeds 5 --json`. Release 0.55.0 wrote result-0.55.json.gz.
version: 1
name: Phrases
defaults: neutral
run: {from: 2026-11-27 20:00, to: 90s, drain: 10s}
client: {retries: 0}
traffic:
  pay: {background: [{from: 0s, to: 90s, rate: 10/s}]}
  book: {background: [{from: 0s, to: 90s, rate: 10/s}]}
  look: {background: [{from: 0s, to: 90s, rate: 10/s}]}
  order: {background: [{from: 0s, to: 90s, rate: 5/s}]}
  rare: {background: [{from: 0s, to: 90s, rate: 0.1/s}]}
requests:
  pay: {does: [call: bank, call: card]}
  book: {does: [call: hotel]}
  look: {does: [call: maps]}
  order: {does: [publish: mails, publish: texts, publish: logs]}
  rare: {does: [logic: 1ms]}
partners:
  bank: {serviceTime: 20ms}
  card: {serviceTime: 20ms}
  hotel: {serviceTime: 20ms}
  maps: {serviceTime: 20ms}
  post: {serviceTime: 20ms}
  phone: {serviceTime: 20ms}
queues:
  mails: {consumers: {all: 4}, calls: post, retries: 0}
  texts: {consumers: {all: 4}, calls: phone, retries: 0}
  logs: {consumers: {all: 4}, serviceTime: 5ms}
faults:
  - {kind: grayPartner, name: first, partner: bank, failures: 100%, at: 10s, for: 5s}
  - {kind: grayPartner, name: second, partner: card, failures: 100%, at: 60s, for: 5s}
  - {kind: grayPartner, name: endless, partner: hotel, failures: 100%, at: 50s}
  - {kind: grayPartner, name: flaky, partner: maps, failures: 10%, at: 0s}
  - {kind: grayPartner, name: no post, partner: post, failures: 100%, at: 20s, for: 5s}
  - {kind: grayPartner, name: bad phone, partner: phone, failures: 0.15%, at: 0s}
  - {kind: stopConsumers, queue: logs, at: 80s}
budgets:
  - {id: fast, figure: latency, step: book, quantile: 95%, max: 1s}
  - {id: close, figure: availability, steps: [look], min: 90%}
  - {id: few, figure: availability, steps: [rare], min: 50%}
  - {id: lost, figure: queueAge, queue: mails, max: 3s}
  - {id: stopped, figure: queueAge, queue: logs, max: 30s, when: {during: stopConsumers}}
  - {id: later, figure: recovery, steps: [pay], fault: first, max: 10s}
  - {id: never, figure: recovery, steps: [book], fault: endless, max: 10s}
  - {id: chance, figure: queueAge, queue: texts, max: 30s}
