# Neither a recovery nor a sell-out that never came meets its goal.
x-expect:
  - ask: run
    search: none
    verdict: undecided
    goals: {back: undecided, sold: undecided}

version: 1
name: small
defaults: neutral
run: {from: 2026-01-01 12:00, to: 60s, drain: 10s, scale: 1/1}
client: {retries: 0}
traffic: {buy: {background: [{from: 0s, to: 30s, rate: 20/s}]}}
requests: {buy: {does: [call: bank, take: seats]}}
items: {seats: {count: 1, stock: 9000}}
partners: {bank: {serviceTime: 20ms}}
faults: [{kind: grayPartner, partner: bank, failures: 100%, at: 20s, for: 30s}]
budgets: [{id: back, figure: recovery, fault: grayPartner, max: 30s}, {id: sold, figure: soldOut, of: seats, max: 15min}]
