# Lines that Ottla adds to a tool's output. Keep the "[ottla]" prefix and the option after it: other code recognises them.

hint-deferred-refusal = [ottla] As in Kafka, this tool keeps waiting until --timeout-ms expires or you press Ctrl-C. The error is { $error }
hint-old-formatter = [ottla] { $class } is not supported. Use a Kafka 4.3 cluster and a formatter in org.apache.kafka.tools.consumer instead.
