version: 1
name: An ordered StatefulSet
defaults: neutral
run: {to: 60s}
regions: [{id: eu, users: 100%, campuses: [a, b, c]}]
client: {retries: 0}
access: {failover: 0s}
traffic: {page: {background: [{rate: 2/s}]}}
requests: {page: {does: [call: web]}}
services:
  web:
    servers: 6
    threads: 100
    cores: 1
    start: {takes: 5s, ordered: true}
    health: {every: 1s}
    does: [logic: 200ms]
actions: [{at: 20s, set: services.web.servers, to: 9}]
