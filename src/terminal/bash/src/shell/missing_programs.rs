//! Suggests alternatives to well-known programs that are not available in the lab.

use crate::messages::msg;

/// The `[ottla]` line for a command that was not found, if it is a well-known one.
pub(super) fn advice(command: &str) -> Option<String> {
    let name = command.rsplit('/').next()?;
    Some(match name.strip_suffix(".sh").unwrap_or(name) {
        "java" | "javac" | "jar" | "mvn" | "mvnw" | "gradle" | "gradlew" | "sbt" | "scala" | "kotlinc" | "node"
        | "npm" | "npx" | "yarn" | "go" | "dotnet" | "cargo" => msg!(missing_toolchain, name),
        "keytool" | "openssl" => msg!(missing_certificate_tool, name),
        "ksql" | "ksql-server-start" | "ksql-datagen" => msg!(missing_ksql).to_owned(),
        "confluent" => msg!(missing_confluent).to_owned(),
        "confluent-hub" => msg!(missing_confluent_hub).to_owned(),
        "wget" | "tar" => msg!(missing_download_tool, name),
        "kafka-protobuf-console-producer"
        | "kafka-protobuf-console-consumer"
        | "kafka-json-schema-console-producer"
        | "kafka-json-schema-console-consumer" => msg!(missing_schema_format).to_owned(),
        _ => return None,
    })
}
