//! What the lab shows about TLS, SASL and ACLs: the diagram, events, the causes that *Why?* lists, and command traces (X-ray).

mod common;

use common::{SERVER, ready_lab};
use ottla_lab::{Lab, LabConfig};
use ottla_security::{
    KafkaPrincipal,
    acl::{AclOperation, ResourceType},
};
use ottla_view::{
    ChangeKind, EventKind, FieldRow, LabInput, Symptom,
    security::{
        AclPart,
        Check::{self, *},
        ClientChecks, Failure, Rule, SkippedCheck,
    },
};

const SASL_PORT: u16 = 19092;
const PLAINTEXT_PORT: u16 = 9292;
const USERS: &str = r#"org.apache.kafka.common.security.plain.PlainLoginModule required user_admin="admin-secret" user_billing="billing-secret";"#;
const TRUST: &str = "ssl.truststore.type=PEM ssl.truststore.location=/etc/kafka/tls/ca.crt";

fn lab_with_terminal(settings: &[(&str, &str)]) -> Lab {
    let settings = settings.iter().map(|(key, value)| ((*key).to_owned(), (*value).to_owned())).collect();
    let mut lab = ready_lab(LabConfig { brokers: 1, controllers: 1, settings, ..LabConfig::default() });
    lab.apply(&LabInput::OpenTerminal);
    lab.run_for_ms(100);
    lab
}

/// A broker with an authorizer and three listeners, a topic, and a file of client settings for each user.
fn secured_lab() -> Lab {
    let mut lab = lab_with_terminal(&[
        ("listeners", "SASL_SSL://:9092,SASL_PLAINTEXT://:19092,PLAINTEXT://:9292"),
        ("sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-512"),
        ("listener.name.sasl_ssl.sasl.enabled.mechanisms", "PLAIN"),
        ("listener.name.sasl_ssl.plain.sasl.jaas.config", USERS),
        ("listener.name.sasl_plaintext.plain.sasl.jaas.config", USERS),
        (
            "listener.name.sasl_plaintext.scram-sha-512.sasl.jaas.config",
            "org.apache.kafka.common.security.scram.ScramLoginModule required;",
        ),
        ("ssl.keystore.type", "PEM"),
        ("ssl.keystore.location", "/etc/kafka/tls/broker.pem"),
        ("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer"),
        ("super.users", "User:admin;User:ANONYMOUS"),
        ("offsets.topic.num.partitions", "1"),
        ("group.initial.rebalance.delay.ms", "0"),
    ]);
    for user in ["admin", "billing"] {
        let module = "org.apache.kafka.common.security.plain.PlainLoginModule";
        let jaas = format!("'sasl.jaas.config={module} required username=\"{user}\" password=\"{user}-secret\";'");
        let limits = "request.timeout.ms=2000 default.api.timeout.ms=3000";
        type_command(
            &mut lab,
            &format!("printf '%s\\n' security.protocol=SASL_SSL sasl.mechanism=PLAIN {TRUST} {limits} {jaas} > {user}"),
        );
    }
    type_command(&mut lab, &format!("kafka-topics.sh {SERVER} --command-config admin --create --topic orders"));
    lab
}

/// Types a command and waits for it to end. Returns the line number that identifies it in `Lab::xray`.
#[track_caller]
fn type_command(lab: &mut Lab, command: &str) -> u64 {
    lab.take_chunks();
    lab.apply(&LabInput::Type { terminal: 0, text: command.to_owned() });
    let line = lab.take_chunks().iter().find_map(|chunk| chunk.line).unwrap();
    for _ in 0..100 {
        lab.run_for_ms(250);
        if lab.running()[0].is_none() {
            lab.run_for_ms(250);
            return line;
        }
    }
    panic!("timed out: {command}");
}

/// Lists the topics with billing's settings, changed by a script for `sed`.
fn list(lab: &mut Lab, port: u16, script: &str) -> u64 {
    type_command(
        lab,
        &format!(
            "sed '{script}' billing > c; kafka-topics.sh --bootstrap-server localhost:{port} --command-config c --list"
        ),
    )
}

fn acls(lab: &mut Lab, options: &str) -> u64 {
    type_command(lab, &format!("kafka-acls.sh {SERVER} --command-config admin --add {options}"))
}

fn consume(lab: &mut Lab) -> ClientChecks {
    let options = "--command-config billing --topic orders --group invoices --timeout-ms 3000";
    type_command(lab, &format!("kafka-console-consumer.sh {SERVER} {options}"));
    latest_client(lab)
}

fn latest_client(lab: &Lab) -> ClientChecks {
    lab.view().security.get().unwrap().clients.last().unwrap().clone()
}

fn checks(client: &ClientChecks) -> [Check; 3] {
    [client.attempt.tls, client.attempt.sasl, client.attempt.authorizer]
}

fn events(lab: &mut Lab) -> Vec<String> {
    let lines = lab.take_events().into_iter();
    lines.filter(|line| matches!(line.what, EventKind::Security(_))).map(|line| line.text).collect()
}

/// The causes of the latest client's last error.
#[track_caller]
fn why(lab: &Lab) -> Vec<String> {
    let error = lab.activity().diagnostics().last().unwrap();
    assert_eq!(error.pid.0, latest_client(lab).attempt.pid, "{error:?}");
    let explanation = lab.why(&Symptom::Diagnostic(error.line.clone())).unwrap_or_default();
    explanation.chain.into_iter().map(|cause| cause.event.text).collect()
}

/// The fields of a command's requests of one API, as `name=value`.
fn request_fields(lab: &Lab, line: u64, api: &str) -> Vec<String> {
    fn flatten(field: &FieldRow) -> Vec<String> {
        [format!("{}={}", field.name, field.value)].into_iter().chain(field.fields.iter().flat_map(flatten)).collect()
    }
    let rows = lab.xray(line).unwrap().exchanges.into_iter().filter(|row| row.api == api);
    let fields = rows.flat_map(|row| lab.xray_exchange(line, row.number).unwrap().request.fields);
    fields.flat_map(|field| flatten(&field)).collect()
}

#[test]
fn a_denied_consumer_gets_the_acl_to_add_and_then_those_that_allow_it() {
    let lab = &mut secured_lab();
    acls(lab, "--allow-principal User:audit --operation Read --group invoices");
    let line = acls(lab, "--allow-principal User:billing --operation Read --topic orders");
    let change = lab.xray(line).unwrap().changes.into_iter().find(|row| row.what == ChangeKind::Acl).unwrap();
    assert_eq!(change.after.unwrap(), "Allow User:billing Read on Topic orders");
    assert_eq!((checks(&latest_client(lab)), latest_client(lab).rule_now), ([Passed; 3], Some(Rule::SuperUser)));

    let client = consume(lab);
    assert_eq!(
        (checks(&client), client.attempt.denied_requests, client.is_running),
        ([Passed, Passed, Failed], 1, false)
    );
    let differences: Vec<_> = client.acls.iter().map(|row| row.differences.clone()).collect();
    assert_eq!(differences, [[AclPart::Resource], [AclPart::Principal]]);
    let missing = client.missing.unwrap();
    assert_eq!([missing.operation, missing.resource_type, missing.name], ["Read", "Group", "invoices"]);
    assert_eq!(events(lab), ["broker 1 denied User:billing Describe on Group invoices"]);
    assert_eq!(why(lab).last().unwrap(), "this ACL is missing: Allow User:billing Read on Group invoices");

    let may_join = |lab: &Lab| {
        lab.security().allows(&KafkaPrincipal::user("billing"), AclOperation::Read, ResourceType::Group, "invoices")
    };
    assert!(!may_join(lab));
    acls(lab, "--allow-principal User:billing --operation Read --group inv --resource-pattern-type prefixed");
    assert!(may_join(lab));
    let view = lab.view();
    let earlier = view.security.get().unwrap().clients.iter().find(|client| client.is_consumer).unwrap();
    assert_eq!((earlier.attempt.authorizer, earlier.rule_now, &earlier.missing), (Failed, Some(Rule::AllowAcl), &None));
    let client = consume(lab);
    assert_eq!((checks(&client), client.acls.iter().filter(|row| row.allowed.is_some()).count()), ([Passed; 3], 2));

    acls(lab, "--deny-principal User:billing --operation Read --topic '*'");
    let client = consume(lab);
    assert_eq!((client.rule_now, client.matching_acls, &client.missing), (Some(Rule::DenyAcl), 2, &None));
    assert!(client.acls[0].acl.is_deny);
    assert_eq!(why(lab).last().unwrap(), "this ACL matches the request: Deny User:billing Read on Topic *");
}

#[test]
fn silent_forwarded_and_repeated_denials_belong_to_their_client() {
    let lab = &mut secured_lab();
    type_command(lab, &format!("kafka-topics.sh {SERVER} --command-config billing --describe --topic orders"));
    assert_eq!(latest_client(lab).attempt.denied_requests, 0);
    assert_eq!(why(lab)[0], "broker 1 left Topic orders out of a list, because User:billing may not describe it");
    type_command(lab, &format!("kafka-topics.sh {SERVER} --command-config billing --describe --topic absent"));
    assert_eq!(latest_client(lab).attempt.authorizer, Pending);

    type_command(lab, &format!("kafka-topics.sh {SERVER} --command-config billing --create --topic drafts"));
    assert_eq!(latest_client(lab).missing.unwrap().operation, "Create");
    assert_eq!(events(lab), ["controller 11 denied User:billing Create on Topic drafts"]);
    assert!(why(lab)[0].starts_with("controller 11 denied"));

    type_command(lab, &format!("seq 20 | kafka-console-producer.sh {SERVER} --command-config billing --topic orders"));
    let missing = latest_client(lab).missing.unwrap();
    assert_eq!([missing.operation, missing.name], ["Write", "orders"]);
    assert_eq!(events(lab).len(), 1);
    assert_eq!((lab.view().ledger.acknowledged, lab.view().ledger.lost), (0, 0));

    acls(lab, "--allow-principal User:billing --operation Describe --topic orders");
    type_command(
        lab,
        &format!("echo tea | kafka-console-producer.sh {SERVER} --command-config billing --topic orders"),
    );
    let causes = why(lab);
    assert!(causes[0].contains("idempotent") && causes[2].ends_with("Write on Topic orders"), "{causes:?}");
}

#[test]
fn a_failed_handshake_names_its_layer_and_has_one_event() {
    let lab = &mut secured_lab();
    let (at_tls, at_sasl) = ([Failed, NotReached, NotReached], [Passed, Failed, NotReached]);
    for (port, script, failure, expected, cause) in [
        (9092, "s/ca.crt/other-ca.crt/", Failure::UntrustedIssuer, at_tls, "does not trust CN=Ottla Lab CA"),
        (9092, "/^security/d", Failure::MissingTls, at_tls, "security.protocol=SASL_SSL"),
        (9092, "s/-secret/-guess/", Failure::WrongPassword, at_sasl, "password is wrong"),
        (9092, "s/billing/nobody/", Failure::UnknownUser, at_sasl, "no PLAIN credential"),
        (9092, "s/=PLAIN/=SCRAM-SHA-512/; s/plain.Plain/scram.Scram/", Failure::UnsupportedMechanism, at_sasl, "SCRAM"),
        (SASL_PORT, "/^security/d", Failure::MissingSasl, [Absent, Failed, NotReached], "=SASL_PLAINTEXT"),
        (SASL_PORT, "", Failure::UnexpectedTls, at_tls, "=SASL_PLAINTEXT"),
        (
            PLAINTEXT_PORT,
            "s/SASL_SSL/SASL_PLAINTEXT/",
            Failure::UnexpectedSasl,
            [Absent, Failed, NotReached],
            "=PLAINTEXT",
        ),
    ] {
        list(lab, port, script);
        let client = latest_client(lab);
        assert_eq!((client.attempt.failure, checks(&client)), (Some(failure), expected), "{script}");
        assert_eq!(events(lab).len(), 1, "{script}");
        assert!(why(lab).last().is_some_and(|text| text.contains(cause)), "{script}: {:?}", why(lab));
    }
}

#[test]
fn the_xray_shows_the_handshakes_and_what_a_network_would_see() {
    let lab = &mut secured_lab();
    let has = |fields: &[String], start: &str| fields.iter().any(|field| field.starts_with(start));
    let line = list(lab, SASL_PORT, "s/SASL_SSL/SASL_PLAINTEXT/");
    let fields = request_fields(lab, line, "SaslAuthenticate");
    assert!(has(&fields, "Password=\"billing-secret\"") && !has(&fields, "TLS="), "{fields:?}");

    let line = list(lab, 9092, "");
    let rows = lab.xray(line).unwrap().exchanges;
    let apis: Vec<_> = rows.iter().take(5).map(|row| row.api.as_str()).collect();
    assert_eq!(apis, ["TLS ClientHello", "TLS Finished", "ApiVersions", "SaslHandshake", "SaslAuthenticate"]);
    assert!(rows.iter().all(|row| row.answer.is_some()));
    assert!(has(&request_fields(lab, line, "SaslAuthenticate"), "TLS=A real network would show only ciphertext"));

    let credential = "--entity-type users --entity-name billing --add-config 'SCRAM-SHA-512=[password=billing-secret]'";
    let line = type_command(lab, &format!("kafka-configs.sh {SERVER} --command-config admin --alter {credential}"));
    assert!(lab.xray(line).unwrap().changes.iter().any(|row| row.what == ChangeKind::Credential));
    let line = list(lab, SASL_PORT, "s/SASL_SSL/SASL_PLAINTEXT/; s/=PLAIN/=SCRAM-SHA-512/; s/plain.Plain/scram.Scram/");
    let fields = request_fields(lab, line, "SaslAuthenticate");
    assert!(has(&fields, "UserName=\"billing\"") && has(&fields, "ClientProof="), "{fields:?}");
    assert!(fields.iter().all(|field| !field.contains("secret")));
}

#[test]
fn listeners_list_their_clients() {
    let lab = &mut secured_lab();
    type_command(
        lab,
        &format!("kafka-console-consumer.sh --bootstrap-server localhost:{PLAINTEXT_PORT} --topic orders & sleep 2"),
    );
    let client = latest_client(lab);
    assert_eq!(
        (checks(&client), client.attempt.principal.as_deref()),
        ([Absent, Absent, Passed], Some("User:ANONYMOUS"))
    );
    let listeners = lab.security().listeners(1);
    let rows: Vec<_> = listeners
        .iter()
        .map(|row| (&*row.protocol, row.mechanisms.len(), row.is_inter_broker, &*row.clients))
        .collect();
    assert_eq!(
        rows,
        [
            ("SASL_SSL", 1, false, &[][..]),
            ("SASL_PLAINTEXT", 2, false, &[]),
            ("PLAINTEXT", 0, true, &[client.attempt.pid])
        ]
    );
}

#[test]
fn a_plaintext_cluster_has_no_view_until_a_client_tries_tls() {
    let lab = &mut lab_with_terminal(&[]);
    type_command(lab, &format!("kafka-topics.sh {SERVER} --list"));
    assert!(lab.view().security.is_absent());
    type_command(
        lab,
        "printf '%s\\n' security.protocol=SSL request.timeout.ms=2000 default.api.timeout.ms=3000 > billing",
    );
    list(lab, 9092, "");
    assert_eq!(latest_client(lab).attempt.failure, Some(Failure::UnexpectedTls));
}

#[test]
fn an_attempt_names_the_check_that_the_client_turned_off() {
    let lab = &mut secured_lab();
    for (script, skipped) in [("", None), ("$a ssl.endpoint.identification.algorithm=", Some(SkippedCheck::HostName))] {
        list(lab, 9092, script);
        assert_eq!(
            (latest_client(lab).attempt.tls, latest_client(lab).attempt.skipped_check),
            (Passed, skipped),
            "{script}"
        );
    }
    let login = "security.protocol=SASL_SSL sasl.mechanism=PLAIN sasl.username=admin sasl.password=admin-secret";
    type_command(lab, &format!("printf '%s\\n' {login} enable.ssl.certificate.verification=false > k"));
    type_command(lab, "kcat -F k -b localhost:9092 -L");
    assert_eq!(
        (latest_client(lab).attempt.tls, latest_client(lab).attempt.skipped_check),
        (Passed, Some(SkippedCheck::Certificate))
    );
    assert_eq!(events(lab), [""; 0]);
}

#[test]
fn a_client_that_never_connects_is_shown_until_the_next_one_does() {
    let lab = &mut secured_lab();
    let unconnected = |lab: &Lab| lab.view().security.get().unwrap().unconnected.clone().map(|own| own.is_running);
    // The first client has no semicolon after its JAAS entry. The second uses a port on which nothing listens.
    for (port, script) in [(9092, "s/;$//"), (9, "")] {
        list(lab, port, script);
        type_command(lab, "cat nothing");
        assert_eq!(unconnected(lab), Some(false), "{port}");
        list(lab, 9092, "");
        assert_eq!(unconnected(lab), None, "{port}");
    }
    lab.apply(&LabInput::Type {
        terminal: 0,
        text: "kafka-topics.sh --bootstrap-server localhost:9 --list".to_owned(),
    });
    lab.run_for_ms(3_000);
    assert_eq!(unconnected(lab), Some(true));
}
