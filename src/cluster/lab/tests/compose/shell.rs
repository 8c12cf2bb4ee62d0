//! `docker` and `docker compose` in a lab that starts without nodes.

use super::{APACHE, BITNAMI, CONFLUENT, SHELL, WURSTMEISTER, changed, common::take_terminal_text, machine};
use ottla_lab::{KafkaVersion, Lab, NodeKind};
use ottla_view::LabInput;

const PRODUCE: &str = "echo one | kcat -b localhost:9092 -P -t t";
const CONSUME: &str = "kcat -b localhost:9092 -C -t t -e -q";
const TOPICS: &str = "kafka-topics.sh --bootstrap-server localhost:9092";

fn up(file: &str) -> Lab {
    let mut lab = machine(file);
    SHELL.expect(&mut lab, "docker compose up -d --wait; echo code $?", "code 0");
    lab
}

#[test]
fn confluents_image_lists_its_tools() {
    let mut lab = up(CONFLUENT);
    assert_eq!(SHELL.run(&mut lab, "docker exec broker bash -c 'ls /usr/bin/kafka-to*'"), "/usr/bin/kafka-topics\n");
    let create = "docker exec broker /usr/bin/kafka-topics --bootstrap-server localhost:9092 --create --topic t";
    SHELL.expect(&mut lab, create, "Created topic t.");
}

#[test]
fn a_tutorial_works_from_the_host_and_in_the_container() {
    let mut lab = machine(APACHE);
    let output = SHELL.run(&mut lab, "docker compose up -d");
    assert!(output.contains(" Container lab-kafka-1  Started") && output.contains("Skipped postgres"), "{output}");
    let inside = "docker compose exec -T kafka /opt/kafka/bin";
    for (script, wanted) in [
        (format!("{inside}/kafka-topics.sh --bootstrap-server kafka:19092 --create --topic t"), "Created topic t."),
        (format!("{PRODUCE}; {inside}/kafka-get-offsets.sh --bootstrap-server localhost:9092 --topic t"), "t:0:1"),
        ("docker compose exec app kcat -b kafka:19092 -C -t t -e -q".to_owned(), "one"),
        ("docker run --rm --net shop_default edenhill/kcat -b kafka:19092 -C -t t -e -q".to_owned(), "one"),
        ("docker run --rm edenhill/kcat -b kafka:19092 -L -m 2".to_owned(), "resolve"),
        ("docker run --network shop apache/kafka ls".to_owned(), "network is lab_default"),
        ("docker logs lab-kafka-1 | grep -c 'Awaiting socket'".to_owned(), "3"),
        ("kcat -b kafka:19092 -L -m 2".to_owned(), "resolve"),
        ("docker ps --format '{{.Names}} {{.Ports}}'".to_owned(), "lab-kafka-1 0.0.0.0:9092->9092/tcp"),
        ("docker compose logs kafka | grep -i started".to_owned(), "kafka-1  | ["),
        ("docker exec lab-kafka-1 sh -c 'echo $KAFKA_NODE_ID'".to_owned(), "1\n"),
        (
            "docker exec lab-kafka-1 cat /opt/kafka/config/server.properties".to_owned(),
            "inter.broker.listener.name=DOCKER",
        ),
        ("docker exec lab-kafka-1 ls /tmp/kafka-logs".to_owned(), "t-0"),
        ("docker exec kafka ls".to_owned(), "No such container: kafka\n[ottla] The containers are: lab-kafka-1."),
        ("docker compose logs postgres".to_owned(), "Skipped postgres"),
        ("docker compose stop; docker compose ps -a".to_owned(), "Exited (143)"),
        ("docker compose exec kafka ls".to_owned(), "service \"kafka\" is not running"),
        (format!("docker compose start; sleep 5; {CONSUME}"), "one"),
        ("docker compose up -d".to_owned(), "lab-kafka-1  Running"),
    ] {
        SHELL.expect(&mut lab, &script, wanted);
    }
    assert_eq!(Lab::replay(&lab.journal()).unwrap().state_hash(), lab.state_hash());
}

#[test]
fn nodes_have_kafkas_defaults() {
    let mut lab = up(&changed(APACHE, &[("      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1\n", "")]));
    let consume =
        "kafka-console-consumer.sh --bootstrap-server localhost:9092 --topic t --from-beginning --timeout-ms 8000";
    SHELL.expect(&mut lab, &format!("{PRODUCE}; {consume}"), "Processed a total of 0 messages");
    SHELL.expect(&mut lab, "docker logs lab-kafka-1", "INVALID_REPLICATION_FACTOR");
}

#[test]
fn three_nodes_with_the_same_ports_survive_the_loss_of_node_0() {
    let mut lab = up(BITNAMI);
    SHELL.run(&mut lab, &format!("{TOPICS} --create --topic t --replica-assignment 0:1:2; {PRODUCE}"));
    assert_eq!(
        lab.view().brokers.iter().map(|it| (it.id, it.port)).collect::<Vec<_>>(),
        [(0, 9092), (1, 9093), (2, 9094)]
    );
    SHELL.expect(
        &mut lab,
        "kafka-metadata-quorum.sh --bootstrap-server localhost:9093 describe --status",
        "kafka-2:9193",
    );
    SHELL.expect(&mut lab, "fault link clients 0 cut; fault heal", "clients <-> broker 0");
    SHELL.expect(&mut lab, "docker compose kill kafka-0; sleep 15; kcat -b localhost:9093 -L -t t", "isrs: 1,2\n");
    SHELL.expect(&mut lab, "docker compose exec kafka-1 kcat -b kafka-0:19092 -L -m 2", "resolve");
    SHELL.expect(&mut lab, "fault start 0; sleep 10; docker ps -q | wc -l", "3");
    SHELL.expect(&mut lab, CONSUME, "one");
}

#[test]
fn down_keeps_only_the_data_in_volumes() {
    for (file, down, is_kept) in
        [(APACHE, "down", false), (BITNAMI, "down", true), (BITNAMI, "down; docker compose down -v", false)]
    {
        let mut lab = up(file);
        SHELL.run(&mut lab, &format!("{PRODUCE}; docker compose {down}"));
        assert_eq!(lab.cluster().ids(NodeKind::Broker).count(), 0);
        SHELL.expect(&mut lab, "docker ps -aq | wc -l", "0");
        let topics = SHELL.run(&mut lab, &format!("docker compose up -d --wait > /dev/null 2>&1; {TOPICS} --list"));
        assert_eq!(topics.trim(), if is_kept { "t" } else { "" }, "{down}");
        lab.view();
    }
}

#[test]
fn a_broker_refuses_a_zookeeper_that_has_lost_its_data() {
    let volume = "    container_name: broker\n    volumes: [./data:/var/lib/kafka/data]\n";
    let mut lab = up(&changed(CONFLUENT, &[("    container_name: broker\n", volume)]));
    SHELL.expect(
        &mut lab,
        "docker compose down; docker compose up -d; sleep 5; docker logs broker",
        "Invalid cluster.id",
    );
    assert!(!SHELL.run(&mut lab, "ls").contains("data"));
}

#[test]
fn up_recreates_only_what_has_changed() {
    let mut lab = up(CONFLUENT);
    SHELL.run(&mut lab, PRODUCE);
    let output = SHELL.run(
        &mut lab,
        "sed -i '1i # shop' compose.yaml; sed -i 's/9092:9092/9092:9092\", \"9999:9999/' compose.yaml; docker compose up -d",
    );
    assert!(output.contains("broker  Recreated") && output.contains("zookeeper-1  Running"), "{output}");
    SHELL.expect(&mut lab, &format!("sleep 5; {CONSUME}"), "one");
}

#[test]
fn the_registry_is_on_its_published_port() {
    let mut lab = up(CONFLUENT);
    assert_eq!(lab.cluster().version(), KafkaVersion::V3_9);
    SHELL.expect(&mut lab, "curl -s localhost:8085/subjects", "[]");
    SHELL.expect(&mut lab, "curl -s localhost:8081/subjects; echo code $?", "code 7");
    SHELL.expect(&mut lab, "docker exec broker curl -s registry:8081/subjects", "[]");
    SHELL.expect(&mut lab, "fault kill registry; docker compose ps -a registry", "Exited (137)");
    SHELL.expect(&mut lab, "fault start registry; sleep 5; curl -s localhost:8085/subjects", "[]");
}

#[test]
fn an_old_image_has_its_own_tools_a_generated_id_and_its_topics() {
    let mut lab = up(WURSTMEISTER);
    let describe = "docker compose exec kafka kafka-topics.sh --zookeeper zookeeper:2181 --describe";
    SHELL.expect(&mut lab, describe, "cleanup.policy=compact");
    SHELL.expect(
        &mut lab,
        &format!("docker compose restart kafka; sleep 5; {describe} --topic orders"),
        "Partition: 2\tLeader: 1001",
    );
}

#[test]
fn a_container_exits_as_its_server_does_and_follows_its_restart_policy() {
    let broken = changed(CONFLUENT, &[("zookeeper:2181", "localhost:2181")]);
    let mut lab = machine(&broken);
    SHELL.expect(&mut lab, "docker compose up -d broker; sleep 25; docker ps -a", "Exited (1)");
    SHELL.expect(&mut lab, "docker logs broker", "localhost/127.0.0.1:2181: Connection refused");
    let mut lab = machine(&changed(
        &broken,
        &[("    container_name: broker\n", "    container_name: broker\n    restart: always\n")],
    ));
    SHELL.expect(
        &mut lab,
        "docker compose up -d broker; sleep 45; docker logs broker | grep -c 'Timed out waiting'",
        "2",
    );
    SHELL.expect(
        &mut lab,
        "docker stop broker; sleep 30; docker ps --format '{{.Names}}'",
        "broker\nlab-zookeeper-1\n",
    );
}

#[test]
fn ctrl_c_stops_what_up_has_attached_to() {
    let mut lab = machine(APACHE);
    lab.apply(&LabInput::OpenTerminal);
    lab.apply(&LabInput::Type { terminal: 0, text: "docker-compose up".to_owned() });
    lab.run_for_ms(8000);
    lab.apply(&LabInput::Interrupt { terminal: 0 });
    lab.run_for_ms(5000);
    let screen = take_terminal_text(&mut lab);
    assert!(screen.contains("Kafka Server started") && screen.contains("lab-kafka-1  Stopped"), "{screen}");
    assert!(!lab.node_is_alive(1));
}

#[test]
fn a_reopened_lab_has_its_containers() {
    for file in [CONFLUENT, BITNAMI] {
        let mut lab = up(file);
        let stopped = if file == CONFLUENT { "registry" } else { "kafka-2" };
        SHELL.run(&mut lab, &format!("{PRODUCE}; sleep 1; docker compose stop {stopped}; rm compose.yaml"));
        lab.apply(&LabInput::Sync);
        let mut lab = Lab::reopen(lab.config().clone(), lab.disk_contents(), lab.now()).unwrap();
        SHELL.expect(&mut lab, "docker ps -q | wc -l; docker ps -aq | wc -l", "2\n3\n");
        SHELL.expect(&mut lab, &format!("docker compose -p lab start && sleep 40 && {CONSUME}"), "one");
        let volume = if file == BITNAMI { "container-lab_data-0_data" } else { "container-lab-broker" };
        assert!(lab.disk_contents().contains_key(volume), "the names of the disks are a stored format");
    }
}

#[test]
fn invalid_files_and_commands_are_explained() {
    let mut lab = machine(&changed(APACHE, &[("      KAFKA_NODE_ID", "\tKAFKA_NODE_ID")]));
    for (script, wanted) in [
        ("docker compose up -d", "compose.yaml, line 7"),
        (
            "docker compose -f other.yaml up",
            "other.yaml: no such file or directory\n[ottla] This directory has compose.yaml.",
        ),
        ("mv compose.yaml a.txt; docker compose up", "no configuration file provided"),
        ("docker compose ps; docker compose down; docker compose stop kafka", "No service has a container"),
        ("docker run alpine ls", "docker run -d -p 9092:9092 apache/kafka"),
    ] {
        SHELL.expect(&mut lab, script, wanted);
    }
    let mut lab = machine(&changed(BITNAMI, &[("9093:29092", "9092:29092")]));
    SHELL.expect(&mut lab, "docker compose up -d", "Bind for 0.0.0.0:9092 failed: port is already allocated");
    SHELL.expect(&mut lab, "docker compose -p other up -d", "one project at a time");
}

#[test]
fn an_export_keeps_the_published_ports_and_gives_each_controller_its_own() {
    let mut lab = machine(BITNAMI);
    SHELL.run(&mut lab, "docker compose up -d; sleep 10");
    let file = lab.export().unwrap().into_iter().find(|file| file.name == "docker-compose.yml").unwrap();
    let text = String::from_utf8(file.data).unwrap();
    for listeners in ["9092,CONTROLLER://:9193", "9093,CONTROLLER://:9194", "9094,CONTROLLER://:9195"] {
        assert!(text.contains(listeners), "{text}");
    }
}

#[test]
fn a_command_gets_input_only_where_docker_passes_it() {
    let mut lab = up(APACHE);
    for (start, wanted) in [
        ("docker exec lab-kafka-1", "0\n"),
        ("docker exec -i lab-kafka-1", "1\n"),
        ("docker compose exec -T kafka", "1\n"),
        ("docker run --network lab_default alpine", "0\n"),
        ("docker run -i --network lab_default alpine", "1\n"),
    ] {
        assert_eq!(SHELL.run(&mut lab, &format!("echo line | {start} wc -l")), wanted, "{start}");
    }
    SHELL.expect(&mut lab, "docker exec lab-kafka-1 bash", "Add -it to type");
}
