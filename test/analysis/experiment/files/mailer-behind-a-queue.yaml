# Expected: no pass: no mail is sent while the mailer is down. With `contain` in place of `survive`: pass.
version: 1
name: mailer behind a queue
defaults: neutral
run: {to: 3min}
client: {retries: 0}
traffic: {get: {background: [{from: 0s, to: 3min, rate: 10/s}]}}
requests: {get: {does: [call: api]}}
services: {api: {servers: 3, threads: 50, cores: 2, health: {every: 2s, failures: 2}, does: [logic: 5ms, publish: jobs]}}
partners: {mailer: {serviceTime: 50ms, timeout: 2s}}
queues: {jobs: {consumers: 8, calls: mailer, retries: 50, retryPause: 30s}}
budgets: [{id: up, figure: availability, min: 95%}, {id: age, figure: queueAge, max: 10min}]
failures: {survive: [partner/mailer/down]}
