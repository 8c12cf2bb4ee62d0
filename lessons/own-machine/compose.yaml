# Three Apache Kafka brokers, each of which is also a controller. For learning only: there is no authentication.
# Programs on your machine connect to localhost:9092. Tools inside a container connect to kafka-1:19092.
x-settings: &settings
  CLUSTER_ID: b3R0bGEtYmFzaWNzLTAwMQ
  KAFKA_PROCESS_ROLES: broker,controller
  KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka-1:29092,2@kafka-2:29092,3@kafka-3:29092
  KAFKA_LISTENERS: HOST://:9092,DOCKER://:19092,CONTROLLER://:29092
  KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: HOST:PLAINTEXT,DOCKER:PLAINTEXT,CONTROLLER:PLAINTEXT
  KAFKA_INTER_BROKER_LISTENER_NAME: DOCKER
  KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
  KAFKA_DEFAULT_REPLICATION_FACTOR: 3
  KAFKA_MIN_INSYNC_REPLICAS: 2
  KAFKA_HEAP_OPTS: -Xms256M -Xmx512M

services:
  kafka-1:
    image: apache/kafka:4.3.1
    ports:
      - "127.0.0.1:9092:9092"
    environment:
      <<: *settings
      KAFKA_NODE_ID: 1
      KAFKA_ADVERTISED_LISTENERS: HOST://localhost:9092,DOCKER://kafka-1:19092

  kafka-2:
    image: apache/kafka:4.3.1
    ports:
      - "127.0.0.1:9093:9092"
    environment:
      <<: *settings
      KAFKA_NODE_ID: 2
      KAFKA_ADVERTISED_LISTENERS: HOST://localhost:9093,DOCKER://kafka-2:19092

  kafka-3:
    image: apache/kafka:4.3.1
    ports:
      - "127.0.0.1:9094:9092"
    environment:
      <<: *settings
      KAFKA_NODE_ID: 3
      KAFKA_ADVERTISED_LISTENERS: HOST://localhost:9094,DOCKER://kafka-3:19092
