# The deadline of a switch is none at which requests fail after the limit of a goal on recovery.
x-expect:
  - ask: plan
    findings: {kind: inTime}
    switches: {keepsUntil: ..08:01:44}

version: 1
name: longer
defaults: neutral
run: {from: 2026-11-27 08:00, to: "08:04"}
client: {retries: 3, retryPause: 5s, timeout: {wifi: 8s, cellular: 8s}}
traffic: {login: {background: [{from: "08:00", to: "08:04", rate: 12/s}]}}
requests: {login: {does: [call: idp]}}
services:
  idp: {servers: 2, threads: 40, cores: 1, queue: 200, does: [logic: 110ms, call: ldap], calls: {ldap: {timeout: 5s}}}
  ldap: {threads: 50, cores: 2, does: [logic: 10ms]}
faults: [{kind: grayService, name: down, service: ldap, silent: 100%, at: "08:00:45", for: 15s}]
switches: [{name: scale, set: services.idp.servers, to: 8}]
budgets:
  - {id: up, figure: availability, min: 97%}
  - {id: back, figure: recovery, fault: down, max: 60s}
