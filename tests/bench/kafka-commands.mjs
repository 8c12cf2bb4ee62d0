// @ts-check
// The commands that many scripts share. They use the topic `t`.

export const SERVER = '--bootstrap-server localhost:9092';
export const KCAT = 'kcat -b localhost:9092';
export const TOPICS = `kafka-topics.sh ${SERVER}`;
export const CONSUMER = `kafka-console-consumer.sh ${SERVER} --topic t --from-beginning`;

/** Prints the sum of the end offsets. */
export const COUNT = `kafka-get-offsets.sh ${SERVER} --topic t | awk -F: '{ n += $3 } END { print n }'`;

export const create = (partitions = 3, options = '--replication-factor 3') => (
  `${TOPICS} --create --topic t --partitions ${partitions} ${options}`
);

/** @type {(records: number, bytes: number, rate?: number) => string} */
export const produce = (records, bytes, rate = -1) => (
  `kafka-producer-perf-test.sh ${SERVER} --topic t --num-records ${records} --record-size ${bytes} --throughput ${rate}`
);

/** @type {(times: number, body: string) => string} */
export const repeat = (times, body) => `for i in $(seq ${times}); do ${body}; done`;

/** @type {(condition: string, seconds?: number) => string} */
export const until = (condition, seconds = 1) => `until ${condition}; do sleep ${seconds}; done`;
