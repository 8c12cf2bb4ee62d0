# kafka-jmx.sh

summary-kafka-jmx = print the JMX metrics of a broker, controller or client
manual-kafka-jmx-about = Reads metrics from a process's JMX port, once or every two seconds. In the lab, the port of a broker or controller is 9998 plus its ID, so the default is broker 1. A client opens a port if you start it with JMX_PORT=NUMBER.
manual-kafka-jmx-example = Print the replica metrics of broker 1.
manual-kafka-jmx-example-2 = Check whether controller 11 is the active controller.
jmx-option-attributes = The attributes to print, separated by commas. By default, all.
jmx-option-date-format = A SimpleDateFormat pattern for the time. By default, milliseconds since 1970.
jmx-option-help = Print this help.
jmx-option-auth = USER=PASSWORD for a JMX port with authentication.
jmx-option-ssl = Connect with TLS.
jmx-option-url = The JMX service URL of the process.
jmx-option-object-name = An MBean to read. It may contain the wildcards * and ?, and may be repeated. By default, all.
jmx-option-one-time = Print one report and exit.
jmx-option-report-format = original, properties, csv or tsv.
jmx-option-interval = The milliseconds between reports. -1 prints one report.
jmx-option-version = Print the Kafka version.
jmx-option-wait = Wait up to ten seconds for the MBeans to exist. It has no effect with wildcards.
jmx-url-form = The URL must have the form service:jmx:rmi:///jndi/rmi://HOST:PORT/jmxrmi
jmx-no-security = [ottla] JMX ports in the lab have no TLS or authentication. Remove --jmx-ssl-enable and --jmx-auth-prop.
jmx-ports-hint = [ottla] The JMX port of a running broker or controller is 9998 plus its ID, on localhost. A client needs JMX_PORT=NUMBER before its command.
jmx-patterns-2-8 = [ottla] JmxTool in Kafka 2.8 fails on wildcards. Give each object name in full.
jmx-port-in-use-hint = [ottla] Every Java tool opens JMX_PORT, and a running server has 9998 plus its ID. Run `unset JMX_PORT`, or choose another port.
jmx-unknown-object-hint = [ottla] The lab has only some of Kafka's MBeans. See docs/metrics.md.
