# Goals about metrics and restarts.

goal-metric-below = { $name } is { $actual }, which is below { $value }.
goal-holds-metric = { $name } is at least { $value }.
goal-broker-not-restarted = Broker { $broker } has not restarted yet.
goal-holds-broker-restarted = Broker { $broker } has restarted.
goal-holds-lag-at-least = The lag of group { $group } is still { $records } or more.
