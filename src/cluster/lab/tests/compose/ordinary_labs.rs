//! `docker` in a lab that has its own brokers.

use super::{APACHE, SHELL, common::ready_lab};
use ottla_lab::{Lab, LabConfig};

fn three_broker_lab() -> Lab {
    ready_lab(LabConfig { controllers: 1, ..LabConfig::default() })
}

#[test]
fn commands_act_on_the_labs_nodes() {
    let mut lab = three_broker_lab();
    SHELL.expect(&mut lab, "docker compose up -d", "already running");
    SHELL.expect(&mut lab, "docker ps --format '{{.Names}}'", "controller-11\nbroker-1\nbroker-2\nbroker-3\n");
    SHELL.expect(&mut lab, "docker logs broker-2", "Kafka Server started");
    SHELL.expect(&mut lab, "docker stop kafka", "The containers are: broker-1");
    SHELL.run(&mut lab, "docker compose stop kafka2");
    assert!(!lab.node_is_alive(2) && lab.node_is_alive(1));
    SHELL.expect(&mut lab, "docker compose ps -a broker-2", "Exited (143)");
    SHELL.expect(&mut lab, "docker compose down -v", "cannot be removed");
    SHELL.run(&mut lab, "docker compose up -d");
    assert!(lab.node_is_alive(2));
}

#[test]
fn a_compose_file_does_not_replace_the_cluster() {
    let mut lab = three_broker_lab();
    SHELL.with_stdin(APACHE).run(&mut lab, "cat > docker-compose.yml");
    SHELL.expect(&mut lab, "docker compose up -d", "Empty machine");
    assert!(lab.check_health().is_ok());
}

#[test]
fn a_containers_name_resolves_only_under_exec() {
    let mut lab = three_broker_lab();
    let list = "kafka-topics --bootstrap-server quay:9092 --create --topic t";
    SHELL.expect(&mut lab, list, "No resolvable bootstrap urls");
    SHELL.expect(&mut lab, &format!("docker exec other {list}"), "No resolvable bootstrap urls");
    SHELL.expect(&mut lab, &format!("docker compose exec quay sh -c '{list}'"), "Created topic t.");
}
