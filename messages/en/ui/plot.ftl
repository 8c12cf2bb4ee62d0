### Charts of metrics over time.

plot-span = Time range
plot-as-table = Show as table
plot-nothing = No data yet.
plot-span-all = all
plot-span-last = last { $duration }
plot-spoken = { $title }, { $unit }. Current values: { $values }
plot-more = { $count } more in the table
