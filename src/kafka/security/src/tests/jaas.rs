//! JAAS properties and files.

use super::*;

const SASL: &str = "security.protocol=SASL_PLAINTEXT\nsasl.mechanism=PLAIN";

fn from_file(file: &str) -> Result<ClientSecurity, SecurityConfigError> {
    with_settings(SASL, Some(file.as_bytes()), ClientSecurity::from_settings).map(Option::unwrap)
}

#[test]
fn values_can_be_quoted_and_escaped() {
    for (options, password) in [
        ("username=mara password=a-b.c1;", "a-b.c1"),
        (r#"username='mara' /* ; */ password="a\"b\\;\101//" ; // end"#, r#"a"b\;A//"#),
        ("username = \"mara\" password=\"é\";", "é"),
    ] {
        let expected = Ok(sasl_client("PLAIN", "mara", password));
        assert_eq!(try_client(&format!("{SASL}\nsasl.jaas.config={PLAIN_MODULE} {options}")), expected);
        assert_eq!(from_file(&format!("\u{feff}KafkaClient {{\r\n{PLAIN_MODULE}\r\n{options}\r\n}};\r\n")), expected);
    }
}

#[test]
fn property_errors_match_kafka() {
    for (value, expected) in [
        ("", "Login module not specified in JAAS config"),
        ("M", "Login module control flag not specified in JAAS config"),
        ("M username=a;", "Invalid login module control flag 'username' in JAAS config"),
        ("M required a=b", "JAAS config entry not terminated by semi-colon"),
        ("M required password=123;", "Value not specified for key 'password' in JAAS config"),
        ("M required; M optional;", "JAAS config property contains 2 login modules, should be 1 module"),
        ("M required;", "No LoginModule found for M"),
    ] {
        assert_eq!(cause(try_client(&format!("{SASL}\nsasl.jaas.config={value}")).unwrap_err()), expected);
    }
}

#[test]
fn file_errors_match_the_jdk() {
    for (file, expected) in [
        ("A {\nM required\n};", "Line 3: expected [option key]"),
        ("A { M required; }", "expected [;], read [end of file]"),
        ("A M", "Line 1: expected [{], found [M]"),
        ("A { M needed; };", "Invalid control flag, NEEDED"),
        ("A {}; A {};", "Can not specify multiple entries for A"),
        ("KafkaServer { M required; };", "'java.security.auth.login.config' is jaas.conf"),
    ] {
        let message = cause(from_file(file).unwrap_err());
        assert!(message.ends_with(expected), "{message}");
    }
}

#[test]
fn a_listener_prefers_its_property_then_its_own_section() {
    let file =
        format!("KafkaServer {{ {PLAIN_MODULE} user_all=x; }}; inner.KafkaServer {{ {PLAIN_MODULE} user_own=x; }};");
    let lines =
        format!("sasl.enabled.mechanisms=PLAIN\nlistener.name.outer.plain.sasl.jaas.config={PLAIN_MODULE} user_set=x;");
    for (name, user) in [("OTHER", "all"), ("INNER", "own"), ("OUTER", "set")] {
        let listener = with_settings(&lines, Some(file.as_bytes()), |settings| {
            ListenerSecurity::from_settings(settings, name, SecurityProtocol::SaslPlaintext, KafkaVersion::V4_3)
        });
        assert_eq!(listener.unwrap().unwrap().plain_users().collect::<Vec<_>>(), [user]);
    }
}

#[test]
fn the_file_is_found_among_jvm_options() {
    let option = "-Djava.security.auth.login.config";
    assert_eq!(jaas_file_in(&format!("-Xmx1G {option}=a {option}==file:/b -Dx=y")), Some("/b"));
    assert_eq!(jaas_file_in(&format!("{option}.other=a")), None);
}
