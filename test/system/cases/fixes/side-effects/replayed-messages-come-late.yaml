# Messages that a replay saves count as late.
x-expect:
  - ask: run
    verdict: missed
    fixes: {keys: queues.mails.replayAfter, counts: {missing: 0, late: 1..}}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 4min, scale: 1/1}
traffic:
  signup:
    background: [{from: 0s, to: 4min, rate: 5/s}]
    rounds:
      - name: rush
        at: 30s
        frames: [{after: 0s, rate: 0/s}, {after: 5s, rate: 25/s}, {after: 40s, rate: 25/s}, {after: 45s, rate: 0/s}]
requests: {signup: {does: [{logic: 8ms}, {publish: mails}]}}
queues: {mails: {consumers: 4, calls: mailer, retries: 3}}
partners: {mailer: {serviceTime: 300ms}}
faults: [{kind: grayPartner, partner: mailer, failures: 100%, at: 150s, for: 20s}]
budgets: [{id: soon, figure: queueAge, queue: mails, max: 20s}]
