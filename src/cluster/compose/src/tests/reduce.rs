//! Reducing a project to what a lab runs.

use super::{
    mutations::Random,
    variations::{SHOP, SMALL_FILES},
    *,
};
use crate::{Reduced, reduce};

const APPLICATION: &str = r#"# OLD_TOKEN=hunter2
x-shared: &shared
  SENTRY_DSN: hunter2
x-unused: hunter2
services:
  kafka:
    image: apache/kafka:${TAG}
    ports: ["${PORT}:9092"]
    env_file: [.env, kafka.env]
    labels: [auth=hunter2]
    depends_on: { init: { condition: service_completed_successfully } }
    volumes: [data:/var/lib/kafka/data]
    environment:
      <<: *shared
      KAFKA_ADVERTISED_LISTENERS: ${ADDRESS}
  init:
    image: apache/kafka:${TAG}
    command: chown 1000 /data && login hunter2 ${STRIPE_KEY}
    volumes: [data:/data, /home/hunter2:/home]
  app:
    build: { context: "https://hunter2@example.com/app.git", args: [NPM_TOKEN=hunter2] }
    ports: ["${APP_PORT:?}:80"]
    healthcheck: { test: curl -u app:hunter2 localhost }
    environment:
      INLINE: hunter2
      STRIPE_KEY: ${STRIPE_KEY:?}
      FROM_SHELL:
configs:
  settings: { content: hunter2 }
volumes:
  data: { driver_opts: { o: password=hunter2 } }
"#;
const DOTENV: &str = "STRIPE_KEY=hunter2\nAPP_PORT=8080\nMINOR=1\nTAG=4.${MINOR}.0\nPORT=9094\n\
    ADDRESS=PLAINTEXT://localhost:${PORT}\nSCHEMA_REGISTRY_BASIC_AUTH_USER_INFO=app:hunter2\n";

/// What a lab runs, without the line numbers.
fn outline(project: &Project) -> String {
    let describe = |service: &Service| {
        let Service { name, image, container_name, hostname, aliases, networks, extra_hosts, depends_on, .. } = service;
        let server = service.server().map(|server| (server, &service.ports, service.restarts, service.has_healthcheck));
        format!("{:?}\n", (name, image, container_name, hostname, aliases, networks, extra_hosts, depends_on, server))
    };
    let text = project.name.clone() + &project.services.iter().map(describe).collect::<String>();
    let is_in_number = |c: char| c.is_ascii_digit() || "Some(".contains(c);
    text.split("line: ").map(|part| part.trim_start_matches(is_in_number)).collect()
}

/// Reduces a file, and asserts that the result runs the same without the original's inputs.
#[track_caller]
fn reduced(text: &str, original: &Inputs) -> Reduced {
    let result = reduce(text.as_bytes(), original).unwrap_or_else(|error| panic!("{error}\n{text}"));
    let lab = Inputs { directory_name: "lab".to_owned(), ..inputs(&[], &[(".env", &result.dotenv)]) };
    let after = parse(result.file.as_bytes(), &lab).unwrap();
    assert_eq!(outline(&after), outline(&parse(text.as_bytes(), original).unwrap()), "{text}\n{}", result.file);
    result
}

#[test]
fn only_what_the_servers_use_remains() {
    let kafka_env = KRAFT.split_whitespace().collect::<Vec<_>>().join("\n") + "\nKAFKA_LOG_DIRS=/var/lib/kafka/data";
    let inputs = inputs(&[("FROM_SHELL", "hunter2")], &[(".env", DOTENV), ("kafka.env", &kafka_env)]);
    let Reduced { file, dotenv } = reduced(APPLICATION, &inputs);
    assert!(!file.contains("hunter2"), "{file}");
    assert!(file.contains("      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://localhost:9094\n"), "{file}");
    assert_eq!(dotenv, "PORT=\"9094\"\nTAG=\"4.1.0\"\n");
}

#[test]
fn a_value_keeps_its_characters() {
    let text = format!("{MINIMAL}    hostname: $VALUE\n    environment:\n      KAFKA_BROKER_RACK: $VALUE\n");
    for value in
        ["a$b ${c}", "\"'\\ #: \t", "a\r\nb", "é\u{a0}\u{2028}", "007", "1e3", "True", "null", "~", "*a", "a:", ""]
    {
        let Reduced { file, dotenv } = reduced(&text, &inputs(&[("VALUE", value)], &[]));
        let kafka = named(&parse(file.as_bytes(), &inputs(&[], &[(".env", &dotenv)])).unwrap(), "kafka");
        assert_eq!(kafka.variable("KAFKA_BROKER_RACK").unwrap().value, value);
    }
}

#[test]
fn the_name_and_the_profiles_remain() {
    let text = format!("{MINIMAL}    profiles: [kafka]\n    hostname: ${{COMPOSE_PROJECT_NAME}}\n");
    let dotenv = "COMPOSE_PROFILES=kafka\nCOMPOSE_PROJECT_NAME=shop";
    assert_eq!(reduced(&text, &inputs(&[], &[(".env", dotenv)])).dotenv, "COMPOSE_PROFILES=\"kafka\"\n");
}

#[test]
fn docker_run_commands_become_a_file() {
    let text = "docker run -d -p 9092:9092 apache/kafka\ndocker run -e TOKEN=hunter2 postgres";
    assert!(!reduced(text, &inputs(&[], &[])).file.contains("hunter2"));
}

#[test]
fn every_file_that_runs_starts_the_same_servers() {
    let (mut random, inputs, mut count) = (Random(7), inputs(&[], &[]), 0);
    for original in [STACK, ANCHORS, SHOP].into_iter().chain(SMALL_FILES) {
        let damaged: Vec<String> = (0..40).map(|_| random.damage(original)).collect();
        for text in damaged.iter().map(String::as_str).chain([original]) {
            if parse(text.as_bytes(), &inputs).is_ok() {
                reduced(text, &inputs);
                count += 1;
            }
        }
    }
    assert!(count > 50, "{count} files were reduced");
}
