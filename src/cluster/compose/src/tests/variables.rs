//! Interpolation, `.env`, `env_file` and profiles.

use super::*;
use crate::{Role, SkipReason, referenced_files};

fn value_of(template: &str, inputs: &Inputs) -> Result<String, ComposeError> {
    let project = parse(format!("{MINIMAL}    environment:\n      X: '{template}'\n").as_bytes(), inputs)?;
    Ok(project.services[0].environment[0].value.clone())
}

#[test]
fn interpolation_has_all_operators() {
    let inputs = inputs(&[("SET", "v"), ("EMPTY", "")], &[]);
    let cases = [
        ("$SET-${SET}$UNSET.", "v-v."),
        ("$$SET $${SET} $ $1 a$", "$SET ${SET} $ $1 a$"),
        ("${SET:-d} ${EMPTY:-d} ${UNSET:-d}", "v d d"),
        ("${SET-d} ${EMPTY-d} ${UNSET-d}", "v  d"),
        ("${SET:+r} ${EMPTY:+r} ${UNSET:+r}", "r  "),
        ("${SET+r} ${EMPTY+r} ${UNSET+r}", "r r "),
        ("${SET:?no} ${EMPTY?no}", "v "),
        ("${UNSET:-${EMPTY:-${SET}}:9092}}", "v:9092}"),
        ("${SET:-${UNSET:?unused}}", "v"),
        ("${COMPOSE_PROJECT_NAME}", "mydemo"),
    ];
    for (template, expected) in cases {
        assert_eq!(value_of(template, &inputs).as_deref(), Ok(expected), "{template}");
    }
    for template in ["${EMPTY:?hunter2}", "${UNSET?hunter2}", "${", "${}", "${SET", "${SET/a/b}", "${SET:}", "${1}"] {
        let error = value_of(template, &inputs).unwrap_err();
        assert!(error.line() == Some(5) && !error.to_string().contains("hunter2"), "{template}: {error:?}");
    }
}

#[test]
fn dotenv_is_read_and_the_shell_wins() {
    let dotenv = "\u{feff}# note\r\nexport A=1 # note\r\nB = \"${A}\\t\\$A\"\nC='$A\n#'\nD=file\nE=$D\nF: a#b\nG\n";
    let inputs = inputs(&[("D", "shell"), ("OTHER", "x")], &[(".env", dotenv)]);
    assert_eq!(value_of("$A|$B|$C|$D|$E|$F|${G-none}", &inputs).unwrap(), "1|1\t$A|$A\n#|shell|shell|a#b|none");
    assert_eq!(parse(MINIMAL.as_bytes(), &inputs).unwrap().used_variables, ["D"]);
    let error = value_of("", &super::inputs(&[], &[(".env", "A=1\nB=\"hunter2\n")])).unwrap_err();
    assert!(error.to_string().starts_with("Line 2 of .env") && error.line().is_none(), "{error:?}");
}

#[test]
fn environment_overrides_env_files_and_takes_null_from_the_shell() {
    let text = format!(
        "{MINIMAL}    env_file:\n      - ./a.env\n      - {{path: b.env, format: raw}}\n      - {{path: c.env, required: false}}
    environment:\n      A: own\n      FROM_SHELL:\n      GONE:\n  app:\n    build: .\n    env_file: app.env\n"
    );
    assert_eq!(referenced_files(text.as_bytes()), [".env", "a.env", "b.env", "c.env"]);
    let inputs = inputs(&[("FROM_SHELL", "s")], &[("a.env", "A=a\nB=a\nC=a\nGONE=a"), ("b.env", "B=\"$b\"")]);
    let project = parse(text.as_bytes(), &inputs).unwrap();
    let found: Vec<String> =
        project.services[0].environment.iter().map(|it| format!("{} {}={}", it.line, it.name, it.value)).collect();
    assert_eq!(found, ["5 C=a", "6 B=\"$b\"", "9 A=own", "10 FROM_SHELL=s"]);
    assert_eq!(project.used_variables, ["FROM_SHELL"]);
    assert_invalid(&text, "a.env", "a.env was not found");
}

#[test]
fn a_skipped_service_cannot_stop_kafka_with_its_variables() {
    let text = format!(
        "{MINIMAL}  db:\n    image: postgres:${{TAG}}\n    env_file: db.env\n    container_name: ${{P}}-db
    ports: ['${{PORT}}:${{PORT}}']\n    volumes: ['${{DATA}}:/data']\n    environment: ['A=${{A:?}}', 'B=${{']\n"
    );
    assert_eq!(named(&project(&text), "db").role, Role::Skipped(SkipReason::OtherImage));
    assert_eq!(notices(&text), "");
}

#[test]
fn an_unset_variable_of_a_broker_depends_on_the_machine() {
    let text = format!("{MINIMAL}    environment:\n      A: ${{HOST}}$HOST\n      B: ${{IP:-127.0.0.1}}\n");
    let found: Vec<_> =
        project(&text).notices.into_iter().map(|it| (it.line, !it.machine_lines.is_empty(), it.text)).collect();
    assert!(
        matches!(&found[..], [(Some(5), true, a), (Some(6), false, b)] if a.starts_with("HOST is") && b.contains("default"))
    );
    let indirect = parse(text.as_bytes(), &inputs(&[("IP", "x")], &[(".env", "HOST=$LAN\nOTHER=$NONE")])).unwrap();
    assert!(matches!(&indirect.notices[..], [only] if only.text.starts_with("LAN is") && only.line == Some(5)));
    for image in ["${IMAGE}", "apache/kafka:${IMAGE}", "${IMAGE}/cp-kafka:7.6.1"] {
        assert_invalid(&broker(image, ""), "IMAGE", "variable IMAGE, which is not set");
        assert_invalid(&broker(image, KRAFT), "IMAGE", "variable IMAGE, which is not set");
    }
}

#[test]
fn profiles_come_from_the_option_or_else_from_a_variable() {
    let text = format!("{MINIMAL}{}    profiles: [more]\n", service("second", "apache/kafka", ""));
    let runs = |inputs: &Inputs| parse(text.as_bytes(), inputs).unwrap().services[1].server().is_some();
    let from_file = inputs(&[], &[(".env", "COMPOSE_PROFILES=ui, more")]);
    assert!(!runs(&Inputs::default()) && runs(&from_file));
    assert!(runs(&Inputs { profiles: vec!["*".to_owned()], ..Inputs::default() }));
    assert!(!runs(&Inputs { profiles: vec!["ui".to_owned()], ..from_file }));
    assert_out_of_scope(&format!("{MINIMAL}    profiles: [kafka]\n"), "profiles", "--profile");
}

#[test]
fn the_project_name_follows_composes_precedence() {
    let name = |text: &str, inputs: &Inputs| parse(text.as_bytes(), inputs).unwrap().services[0].container_name.clone();
    let from_file = inputs(&[], &[(".env", "COMPOSE_PROJECT_NAME=env")]);
    assert_eq!(name(MINIMAL, &inputs(&[], &[])), "mydemo-kafka-1");
    assert_eq!(name(STACK, &inputs(&[], &[])), "shop-zookeeper-1");
    assert_eq!(name(STACK, &from_file), "env-zookeeper-1");
    assert_eq!(name(STACK, &Inputs { project_name: Some("p".to_owned()), ..from_file }), "p-zookeeper-1");
}
