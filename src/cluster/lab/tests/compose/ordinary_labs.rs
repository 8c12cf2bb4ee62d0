//! `docker` in a lab that has its own brokers.

use super::{APACHE, run, run_with, sees};
use ottla_lab::{Lab, LabConfig};

fn lab() -> Lab {
    let mut lab = Lab::new(LabConfig { controllers: 1, ..LabConfig::default() }).unwrap();
    assert!(lab.settle());
    lab
}

#[test]
fn commands_act_on_the_labs_nodes() {
    let mut lab = lab();
    sees(&mut lab, "docker compose up -d", "already running");
    sees(&mut lab, "docker ps --format '{{.Names}}'", "controller-11\nbroker-1\nbroker-2\nbroker-3\n");
    sees(&mut lab, "docker logs broker-2", "Kafka Server started");
    sees(&mut lab, "docker stop kafka", "The containers are: broker-1");
    run(&mut lab, "docker compose stop kafka2");
    assert!(!lab.node_is_alive(2) && lab.node_is_alive(1));
    sees(&mut lab, "docker compose ps -a broker-2", "Exited (143)");
    sees(&mut lab, "docker compose down -v", "cannot be removed");
    run(&mut lab, "docker compose up -d");
    assert!(lab.node_is_alive(2));
}

#[test]
fn a_compose_file_does_not_replace_the_cluster() {
    let mut lab = lab();
    run_with(&mut lab, "cat > docker-compose.yml", Some(APACHE));
    sees(&mut lab, "docker compose up -d", "Empty machine");
    assert!(lab.check_health().is_ok());
}

#[test]
fn a_containers_name_resolves_only_under_exec() {
    let mut lab = lab();
    let list = "kafka-topics --bootstrap-server quay:9092 --create --topic t";
    sees(&mut lab, list, "No resolvable bootstrap urls");
    sees(&mut lab, &format!("docker exec other {list}"), "No resolvable bootstrap urls");
    sees(&mut lab, &format!("docker compose exec quay sh -c '{list}'"), "Created topic t.");
}
