//! Suggests alternatives to well-known programs that are not available in the lab.

use crate::messages::msg;

/// Common Unix programs for which the lab has no particular alternative.
const UNIX_PROGRAMS: &str = "apt apt-get base32 brew bzip2 chgrp chown cksum crontab csplit dig dnf dos2unix envsubst file fmt \
    free getent getopt git gunzip gzip host htop iconv id ifconfig install iostat ip jcmd jmap jstack killall ln logger lsof lz4 \
    make mkfifo mount netstat nproc nslookup parallel perl ping pidof pv rg rsync ruby scp setsid ss stdbuf strace strings \
    sync tc tcpdump telnet top tput tree tty unexpand unlink unzip uptime vmstat xz yq yum zcat zgrep zip zstd";

/// The `[ottla]` line for a command that was not found, if it is a well-known one.
pub(super) fn advice(command: &str) -> Option<String> {
    let name = command.rsplit('/').next()?;
    Some(match name.strip_suffix(".sh").unwrap_or(name) {
        "java" | "javac" | "jar" | "mvn" | "mvnw" | "gradle" | "gradlew" | "sbt" | "scala" | "kotlinc" | "node"
        | "npm" | "npx" | "yarn" | "go" | "dotnet" | "cargo" => msg!(missing_toolchain, name),
        "uv" | "uvx" | "poetry" | "pipenv" | "conda" => msg!(missing_python_manager, name),
        "keytool" | "openssl" => msg!(missing_certificate_tool, name),
        "ksql" | "ksql-server-start" | "ksql-datagen" => msg!(missing_ksql).to_owned(),
        "confluent" => msg!(missing_confluent).to_owned(),
        "confluent-hub" => msg!(missing_confluent_hub).to_owned(),
        "wget" | "tar" => msg!(missing_download_tool, name),
        "kafka-protobuf-console-producer"
        | "kafka-protobuf-console-consumer"
        | "kafka-json-schema-console-producer"
        | "kafka-json-schema-console-consumer" => msg!(missing_schema_format).to_owned(),
        "gawk" | "mawk" | "nawk" => msg!(missing_variant, name, other = "awk"),
        "vim" | "nvim" | "emacs" => msg!(missing_variant, name, other = "nano"),
        "zsh" | "dash" | "ksh" => msg!(missing_variant, name, other = "bash"),
        "kafka-metadata-shell" => msg!(missing_metadata_shell).to_owned(),
        "kafka-delegation-tokens" | "kafka-replica-verification" | "kafka-share-consumer-perf-test" | "trogdor" => {
            msg!(missing_program, name)
        }
        _ if UNIX_PROGRAMS.split(' ').any(|program| program == name) => msg!(missing_program, name),
        _ => return None,
    })
}
