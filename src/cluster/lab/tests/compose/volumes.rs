//! Volumes and cleanup: which `docker compose` commands preserve a broker's data, and what `down` removes.

use super::{APACHE, BITNAMI, CONFLUENT, SHELL, changed, machine};
use ottla_lab::{ComposeInputs, Lab, check_compose};

const CREATE: &str = "kafka-topics.sh --bootstrap-server localhost:9092 --create --topic kept";

/// The file [`APACHE`], with this `KAFKA_LOG_DIRS` and these `volumes` for its broker.
fn file(directory: &str, volumes: &str) -> String {
    let settings =
        format!("    volumes: [{volumes}]\n    environment:\n      KAFKA_LOG_DIRS: {directory}\n      KAFKA_NODE_ID");
    changed(APACHE, &[("    environment:\n      KAFKA_NODE_ID", &settings)])
        + "volumes:\n  one:\n  two:\n  outside:\n    external: true\n"
}

fn file_with_mount(source: &str) -> String {
    file("/var/lib/kafka/data", &format!("'{source}:/var/lib/kafka/data'"))
}

fn with_topic(file: &str) -> Lab {
    let mut lab = machine(file);
    SHELL.expect(&mut lab, &format!("docker compose up -d && {CREATE}"), "Created topic kept");
    lab
}

/// Replaces `compose.yaml`, runs `script` and `up`, and tries to create the topic. Returns whether it already existed.
fn has_topic_after(lab: &mut Lab, file: &str, script: &str) -> bool {
    SHELL.with_stdin(file).run(lab, "cat > compose.yaml");
    let output = SHELL.run(lab, &format!("{script}; docker compose up -d && {CREATE}"));
    assert!(output.contains("Created topic") || output.contains("already exists"), "{script}: {output}");
    output.contains("already exists")
}

#[test]
fn data_belongs_to_the_volume() {
    let (one, mut lab) = (file_with_mount("one"), with_topic(&file_with_mount("one")));
    assert!(!has_topic_after(&mut lab, &file_with_mount("two"), "true"));
    assert!(!has_topic_after(&mut lab, &file("/var/lib/kafka/data", ""), "true"));
    assert!(has_topic_after(&mut lab, &one, "docker compose down"));

    let renamed =
        one.replace("  kafka:\n", "  broker:\n").replace("//kafka:", "//broker:").replace("[kafka,", "[broker,");
    SHELL.with_stdin(&renamed).run(&mut lab, "cat > compose.yaml");
    SHELL.expect(&mut lab, "docker compose up -d", "still uses the volume of broker");
    assert!(has_topic_after(&mut lab, &renamed, "docker compose up -d --remove-orphans"));
    assert!(!has_topic_after(&mut lab, &renamed, "docker compose down; docker compose down -v"));
}

#[test]
fn each_kind_of_volume_has_dockers_lifetime() {
    const RECREATE: &str = "docker compose up -d --force-recreate";
    for (file, script, is_kept) in [
        (file_with_mount("outside"), "docker compose down -v", true),
        (file_with_mount("./data"), "docker compose down -v", true),
        (file("/var/lib/kafka/data", ""), RECREATE, true),
        (file("/home/appuser/data", "/home/appuser/data"), RECREATE, true),
        (file("/home/appuser/data", ""), RECREATE, false),
    ] {
        assert_eq!(has_topic_after(&mut with_topic(&file), &file, script), is_kept, "{script}\n{file}");
    }
}

#[test]
fn a_command_for_another_project_leaves_this_one_alone() {
    let mut lab = with_topic(APACHE);
    for script in [
        "docker compose -p other down -v",
        "docker compose -f missing.yaml down -v",
        "(mkdir other; cp compose.yaml other; cd other; docker compose down -v)",
        "docker compose exec kafka docker compose down -v",
    ] {
        assert!(has_topic_after(&mut lab, APACHE, script), "{script}");
    }
    SHELL.expect(&mut lab, "docker compose exec kafka bash -c 'docker ps'", "Type exit");
    SHELL.expect(&mut lab, "docker compose -p other exec kafka true", "is not running");
}

#[test]
fn two_brokers_cannot_share_a_directory() {
    let text = changed(BITNAMI, &[("data-0:/", "./data:/"), ("data-1:/", "./data:/")]);
    let problem = check_compose(text.as_bytes(), &ComposeInputs::default()).problem.unwrap();
    assert!(problem.explanation.contains("cannot share a data directory"), "{problem:?}");
    assert!(text.lines().nth(problem.line.unwrap() as usize - 1).unwrap().contains("./data"));
}

#[test]
fn down_leaves_no_fault_and_no_other_version_behind() {
    let mut lab = machine(BITNAMI);
    SHELL.run(&mut lab, "docker compose up -d; sleep 10; fault link 1 2 cut; fault clock 1 +1h");
    SHELL.expect(&mut lab, "fault list", "cut");
    SHELL.expect(&mut lab, "docker compose down -v; docker compose up -d; fault list", "no active faults");

    let mut lab = machine(CONFLUENT);
    SHELL.expect(&mut lab, "docker compose up -d; ls /opt/kafka/libs", "kafka-clients-3.9");
    SHELL.expect(&mut lab, "sleep 10; docker compose stop registry; fault list", "Schema Registry");
    SHELL.run(&mut lab, "docker compose down");
    let output = SHELL.run(&mut lab, "kafka-topics.sh --version; ls /opt/kafka/libs");
    assert!(output.contains("4.3") && !output.contains("3.9"), "{output}");
}

#[test]
fn start_compose_refuses_a_file_that_does_not_match_the_stored_data() {
    let mut lab = machine("");
    let start = |lab: &mut Lab, file: &str| lab.start_compose(file.as_bytes(), &ComposeInputs::default());
    start(&mut lab, CONFLUENT).unwrap();
    SHELL.expect(&mut lab, CREATE, "Created topic");
    let error = start(
        &mut lab,
        &CONFLUENT.replace("zookeeper:\n", "zk:\n").replace("zookeeper:2", "zk:2").replace("[zookeeper]", "[zk]"),
    );
    assert!(error.unwrap_err().to_string().contains("data of the service zookeeper"));
    assert!(start(&mut lab, &CONFLUENT.replace("7.6.1", "6.2.0")).unwrap_err().to_string().contains("2.8"));
    SHELL.expect(&mut lab, CREATE, "already exists");
}

#[test]
fn only_a_published_port_is_taken_on_the_host() {
    let script = "docker compose up -d; sleep 10; timeout 10 schema-registry-start /etc/schema-registry/schema-registry.properties";
    assert!(!SHELL.run(&mut machine(CONFLUENT), script).contains("Address already in use"));
    SHELL.expect(&mut machine(&CONFLUENT.replace("8085", "8081")), script, "Address already in use");
}
