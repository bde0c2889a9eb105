# The night's congested carrier alone, with its sixth of the users and access servers.
version: 1
extends: night.yaml
replace: [run, regions, lines, routes, traffic, faults, budgets, carriers.entries]
name: The congested carrier alone, with its sixth of the users and servers
run: {from: 2015-02-18 22:30, to: "22:31:20", drain: 20s, scale: 1/1060, study: true}
regions: [{id: sh, users: 100%, campuses: [sh-1, sh-2, sh-3]}]
lines: []
routes: []
carriers:
  mix: {wifi: 16.3%, 4g: 27.9%, 3g: 37.2%, 2g: 18.6%}
  entries: [{id: mobile, wifi: 100%, cellular: 100%}]
access: {servers: 106}
packets: {release: {rate: 8.34k/s}, group: {elsewhere: 0%}}
traffic:
  shake:
    background: [{from: "22:30", to: "22:32", rate: 12.67k/s}]
    rounds: [{name: round, at: "22:30", frames: [{after: 0s, rate: 0/s}, {after: 10s, rate: 2.1558M/s}, {after: 40s, rate: 2.3225M/s}, {after: 70s, rate: 2.1558M/s}, {after: 120s, rate: 2.184M/s}]}]
  send: {background: [{from: "22:30", to: "22:32", rate: 1.73k/s}]}
faults:
  - {kind: congestCarrier, name: everybody calls home, carrier: mobile, region: sh, capacity: 67%, extraRtt: 120ms, loss: 5%, at: "22:30:30", for: 40s}
budgets: [{id: shakes, figure: availability, steps: [shake], min: 99.88%}]
