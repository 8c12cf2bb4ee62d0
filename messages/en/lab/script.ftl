# Comments in the bash script that "Copy as bash" generates.

script-kill-client = kill -9 the client (its process ID was { $pid })
script-heal-all = heal all faults and restart the nodes that are down
script-leader = the leader of { $topic }-{ $partition }
script-controller = the active controller
script-start = start { $node } (kafka-server-start.sh)
script-power-cut = cut the power to { $node }
script-slow-disk = add { $ms } ms of latency to each disk flush on { $node }
script-full-disk = fill the disk of { $node }
script-fail-disk = make every disk write on { $node } fail
script-heal-disk = heal the disk of { $node }
script-reset-clock = remove the clock skew of { $node }
script-skew-clock = skew the clock of { $node } by { $ms } ms
script-both-ways = between { $from } and { $to }
script-one-way = from { $from } to { $to }
script-cut-link = drop all traffic { $direction } (iptables -j DROP)
script-heal-link = restore the traffic { $direction }
script-slow-link = add { $ms } ms of latency { $direction } (tc netem delay { $ms }ms)
script-lossy-link = drop { $percent }% of packets { $direction } (tc netem loss { $percent }%)
script-drop-packets = { $count ->
    [one] drop the next { $count } packet { $direction }
   *[other] drop the next { $count } packets { $direction }
}
script-upload = copy the uploaded file { $path } to this machine first
script-terminal = terminal { $number }
script-syntax-error =
    the shell could not parse this command:
    { $command }
script-manual-fault =
    inject this fault manually:
    { $command }
script-sample-application =
    { $name } is a sample application that exists only in Ottla:
    { $command }
script-header = Commands from an Ottla lab, for a real cluster. Kafka's tools must be on the PATH.
script-streams-sample = The next command needs streams-samples.jar on the CLASSPATH. Download the Maven project from a lesson on stream processing, and run mvn package.
