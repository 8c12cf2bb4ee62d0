simulate-unjudged = Not judged: seeds { $seeds }. A leader lost the tail of its log and resumed in the same epoch, so its replicas diverged. Kafka with ZooKeeper allows this.
simulate-too-many-unjudged = Failed: more than { $percent }% of the runs could not be judged.
simulate-workload-failure =
    seed { $seed }: { $violation }
    To repeat it: ottla simulate { $option } --runs 1 --seed { $seed } --verbose
simulate-streams-totals = { $seconds } s of virtual time, { $events } events, { $faults } faults, { $words } words; hash { $hash }
simulate-streams-duplicates = Runs that counted a word too often: { $runs }
simulate-streams-no-duplicates = Failed: at_least_once is expected to count some words twice, but no run did. Increase --runs.
simulate-connect-totals = { $seconds } s of virtual time, { $events } events, { $faults } faults, { $lines } lines; hash { $hash }
simulate-connect-duplicates = Runs whose sink wrote a line twice: { $runs }
