simulate-unjudged = Not judged: seeds { $seeds }. A leader lost the tail of its log and resumed in the same epoch, so its replicas diverged. Kafka with ZooKeeper allows this.
simulate-too-many-unjudged = Failed: more than { $percent }% of the runs could not be judged.
