<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="hongbao check" tests="1" failures="0" errors="1" time="0">
  <testsuite name="hongbao check" tests="1" failures="0" errors="1" time="0">
    <testcase classname="hongbao check" name="input" time="0">
      <error message="--junit: no budget of /tmp/hb-48AlKv/hongbao-gate-2K89rG/none.yaml has a maxIncrease or maxDecrease: add one there; the first side&#39;s budgets do not count">--junit: no budget of /tmp/hb-48AlKv/hongbao-gate-2K89rG/none.yaml has a maxIncrease or maxDecrease: add one there; the first side&#39;s budgets do not count</error>
    </testcase>
  </testsuite>
</testsuites>
