//! TLS and SASL on the connections between brokers and controllers.

use super::*;

/// Replicates a transaction, whose markers and verification also pass between brokers.
fn replicate(lab: &mut Lab) {
    SHELL.ok(lab, &format!("kafka-topics.sh {CLIENT} --create --topic t --partitions 3 --replication-factor 3"));
    let produce = "kafka-producer-perf-test.sh --topic t --num-records 30 --record-size 9000 --throughput -1";
    let options = "--producer.config client.properties --producer-props bootstrap.servers=localhost:9092 acks=all";
    SHELL.ok(lab, &format!("{produce} --transactional-id x --transaction-duration-ms 9000 {options}"));
    let consume =
        "kafka-console-consumer.sh --bootstrap-server localhost:9092 --consumer.config client.properties --topic t";
    let options = "--from-beginning --isolation-level read_committed --max-messages 30 --timeout-ms 20000";
    assert_contains(&SHELL.ok(lab, &format!("{consume} {options} > /dev/null")), "total of 30 messages");
    assert_eq!(lab.check_health(), Ok(()));
    assert_eq!(SHELL.run(lab, "grep -E 'ERROR|Failed auth' logs/*/server.log"), "");
}

#[test]
fn brokers_replicate_over_every_protocol() {
    let cases = [
        (KafkaVersion::V4_3, "SASL_SSL", "SCRAM-SHA-256"),
        (KafkaVersion::V4_3, "SSL", "PLAIN"),
        (KafkaVersion::V3_9, "SASL_PLAINTEXT", "PLAIN"),
        (KafkaVersion::V2_8, "SASL_SSL", "SCRAM-SHA-512"),
    ];
    for (version, protocol, mechanism) in cases {
        let mut lab = start(config(version, 3, &one_listener(protocol, mechanism)));
        write_client(&mut lab, protocol, mechanism, "admin");
        replicate(&mut lab);
        let id = ottla_security::SecurityProtocol::from_name(protocol).unwrap().id();
        let image = lab.cluster().broker(lab.world(), 2).unwrap().metadata().unwrap();
        assert!(image.brokers().values().all(|broker| broker.endpoints[0].security_protocol == id), "{version}");
        if version.has_zookeeper() {
            let znode = SHELL.ok(&mut lab, "zookeeper-shell.sh localhost:2181 get /brokers/ids/2");
            assert_contains(&znode, &format!("{{\"{protocol}\":\"{protocol}\"}}"));
            assert_contains(&znode, "\"host\":null");
        }
    }
}

#[test]
fn controllers_form_a_quorum_and_fail_over_with_sasl_ssl() {
    let controller = "listener.security.protocol.map=CONTROLLER:SASL_SSL\nsasl.mechanism.controller.protocol=PLAIN\n";
    let settings = one_listener("SASL_PLAINTEXT", "PLAIN") + controller + &sasl_listener("CONTROLLER", "PLAIN");
    let mut lab = start(LabConfig { controllers: 3, ..config(KafkaVersion::V4_3, 1, &settings) });
    write_client(&mut lab, "SASL_PLAINTEXT", "PLAIN", "admin");
    for id in 11..=13 {
        SHELL.ok(
            &mut lab,
            &format!("fault kill {id}; kafka-topics.sh {CLIENT} --create --topic t{id}; fault start {id}; sleep 4"),
        );
    }
    assert_eq!(SHELL.ok(&mut lab, &format!("kafka-topics.sh {CLIENT} --list")), "t11\nt12\nt13\n");
    let image = lab.cluster().broker(lab.world(), 1).unwrap().metadata().unwrap();
    let protocols: Vec<i16> = image.controllers().values().map(|node| node.endpoints[0].security_protocol).collect();
    assert_eq!(protocols, [3; 3]);
    assert_eq!(
        lab.listener_at(9193).map(|(name, protocol)| (name, protocol.name())),
        Some(("CONTROLLER".into(), "SASL_SSL"))
    );
}

#[test]
fn a_follower_with_a_wrong_password_leaves_the_isr_and_says_why() {
    let mut lab = start(config(KafkaVersion::V4_3, 2, &one_listener("SASL_PLAINTEXT", "PLAIN")));
    write_client(&mut lab, "SASL_PLAINTEXT", "PLAIN", "admin");
    SHELL.ok(&mut lab, &format!("kafka-topics.sh {CLIENT} --create --topic t --replica-assignment 1:2"));
    SHELL.ok(&mut lab, "sed -i 's/password=\"admin-secret/password=\"typo/' config/server-2.properties");
    SHELL.ok(&mut lab, "fault stop 2; sleep 4; fault start 2; sleep 8");
    assert_contains(&SHELL.ok(&mut lab, &format!("kafka-topics.sh {CLIENT} --describe --topic t")), "Isr: 1\t");
    let line =
        "ERROR Connection to node 1 (localhost/127.0.0.1:9092) failed authentication due to: Authentication failed";
    assert_contains(&SHELL.ok(&mut lab, "cat logs/2/server.log"), line);
    SHELL.ok(
        &mut lab,
        "sed -i 's/typo/admin-secret/' config/server-2.properties; fault stop 2; sleep 4; fault start 2; sleep 8",
    );
    assert_eq!(lab.check_health(), Ok(()));
}

#[test]
fn a_combined_server_and_a_broker_that_discovers_it_log_in() {
    let mut lab = Lab::new(LabConfig { controllers: 0, ..config(KafkaVersion::V4_3, 0, "") }).unwrap();
    let common = "controller.listener.names=CONTROLLER\ncontroller.quorum.bootstrap.servers=localhost:9093\n\
        listener.security.protocol.map=CONTROLLER:SASL_SSL,SASL_PLAINTEXT:SASL_PLAINTEXT\n\
        security.inter.broker.protocol=SASL_PLAINTEXT\nsasl.enabled.mechanisms=SCRAM-SHA-256\n\
        sasl.mechanism.inter.broker.protocol=SCRAM-SHA-256\nsasl.mechanism.controller.protocol=SCRAM-SHA-256\n";
    let nodes = [
        (1, "broker,controller", "SASL_PLAINTEXT://:9092,CONTROLLER://:9093", "--standalone"),
        (2, "broker", "SASL_PLAINTEXT://:9094", ""),
    ];
    // The JAAS file has a byte order mark and CRLF, and its path is relative to the working directory.
    write(&mut lab, "etc/jaas.conf", &format!("\u{feff}KafkaServer {{\r\n  {};\r\n}};\r\n", login("SCRAM", "admin")));
    for (id, roles, listeners, voters) in nodes {
        let own = format!("node.id={id}\nprocess.roles={roles}\nlisteners={listeners}\nlog.dirs=/data-{id}\n");
        write(&mut lab, &format!("{id}.properties"), &format!("{own}{common}{TRUST_STORE}{KEY_STORE}"));
        let user = "--add-scram 'SCRAM-SHA-256=[name=admin,password=admin-secret]'";
        SHELL.ok(
            &mut lab,
            &format!("kafka-storage.sh format -t b3R0bGEtc2VjdXJpdHktMQ -c {id}.properties {voters} {user}"),
        );
        let options = "KAFKA_OPTS=-Djava.security.auth.login.config=jaas.conf";
        SHELL.ok(&mut lab, &format!("cd etc; {options} kafka-server-start.sh -daemon ../{id}.properties; sleep 8"));
    }
    write_client(&mut lab, "SASL_PLAINTEXT", "SCRAM-SHA-256", "admin");
    SHELL.ok(&mut lab, &format!("kafka-topics.sh {CLIENT} --create --topic t --replication-factor 2"));
    lab.apply(&LabInput::Sync);
    let mut lab = Lab::reopen(lab.config().clone(), lab.disk_contents(), lab.now()).unwrap();
    lab.run_for_ms(25_000);
    assert_eq!(lab.check_health(), Ok(()));
    let settings = SHELL.ok(&mut lab, &format!("kafka-configs.sh {CLIENT} --describe --all --broker 1"));
    assert!(!settings.contains("-D"), "{settings}");
}

/// Three controllers and a broker that log in as `admin`. The controllers' listener also knows `ada`.
fn quorum_with_logins() -> Lab {
    let controller =
        "listener.security.protocol.map=CONTROLLER:SASL_PLAINTEXT\nsasl.mechanism.controller.protocol=PLAIN
authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer\nsuper.users=User:admin\n";
    let users = sasl_listener("CONTROLLER", "PLAIN").replace(" user_admin=", " user_ada=\"ada-secret\" user_admin=");
    let settings = one_listener("SASL_PLAINTEXT", "PLAIN") + controller + &users;
    let mut lab = start(LabConfig { controllers: 3, ..config(KafkaVersion::V4_3, 1, &settings) });
    write_client(&mut lab, "SASL_PLAINTEXT", "PLAIN", "admin");
    lab
}

#[test]
fn a_controller_that_restarts_behind_slow_links_catches_up_and_applies_no_revoked_acl() {
    let mut lab = quorum_with_logins();
    let acl = "--cluster --allow-principal User:ada --operation All --force";
    SHELL.ok(
        &mut lab,
        &format!("kafka-acls.sh {CLIENT} --add {acl}; sed s/admin/ada/g client.properties > ada.properties; sleep 3"),
    );
    let standby = lab.view().controllers.into_iter().find(|card| card.role != "Leader").unwrap();
    let (id, port) = (standby.id, standby.port);
    let list = format!("kafka-acls.sh --bootstrap-controller localhost:{port} --command-config ada.properties --list");
    assert_contains(&SHELL.ok(&mut lab, &list), "User:ada");
    // The backlog takes several fetches, and the revocation is at its end.
    let large =
        format!("kafka-acls.sh {CLIENT} --add --allow-principal User:$(printf %030000d $n) $(seq -f '--topic t%g' 20)");
    SHELL.ok(
        &mut lab,
        &format!(
            "fault kill {id}; for n in $(seq 20); do {large} > /dev/null; done; kafka-acls.sh {CLIENT} --remove {acl}"
        ),
    );
    let others = (11..=13).filter(|other| *other != id);
    others.for_each(|other| drop(SHELL.ok(&mut lab, &format!("fault link {id} {other} slow 200ms"))));
    SHELL.ok(&mut lab, &format!("fault start {id}"));
    let revoked_at = lab.view().controllers.iter().map(|card| card.high_watermark).max().unwrap();
    let cluster =
        format!("kafka-cluster.sh cluster-id --bootstrap-controller localhost:{port} --config ada.properties");
    let output = SHELL.run(&mut lab, &format!("for n in $(seq 60); do timeout 2 {cluster} & sleep 0.2; done; wait"));
    assert!(!output.contains("Cluster ID"), "{output}");
    lab.run_for_ms(30_000);
    let card = lab.view().controllers.into_iter().find(|card| card.id == id).unwrap();
    assert!(card.log_end_offset >= revoked_at, "{card:?}");
}
