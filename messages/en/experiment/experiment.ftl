# The view of an experiment. After changing an id or a variable, run `UPDATE_TYPES=1 cargo test -p ottla-catalog`.

result = Result
starting = Starting a cluster…
failed = The scenario could not be run: { $reason }
retry = Try again
load-failed = The experiment could not be downloaded. Check your connection and reload.
ignored = The address asks for { $values }, which this experiment does not offer. The values above are used instead.
goal = Optional: { $goal }
goal-met = Done: { $goal }
plot = { $measure } for each { $handle } from { $first } to { $last }
scenario = Scenario
show-script = Scenario…
separate = Runs on a separate cluster
own-page = Link to these values
open-run = Open this run
