//! The names and manual pages of Kafka Connect's scripts. The Connect crate's section of the catalogue creates their processes.

use super::{
    Syntax::Options,
    registry::{DEFAULTS, ToolSpec},
};
use crate::{
    manual::{Text, run},
    messages::msg,
};
use ottla_java::options::{OptionSpec, flag};

const OPTIONS: &[OptionSpec] = &[flag("", msg!(connect_daemon)).letter("daemon")];

pub(super) const DISTRIBUTED: ToolSpec = ToolSpec {
    name: "connect-distributed",
    summary: msg!(summary_connect_distributed),
    class: Some("org.apache.kafka.connect.cli.ConnectDistributed"),
    syntax: Options(OPTIONS),
    manual: Some(Text {
        about: msg!(manual_connect_distributed_about),
        examples: &[run(
            "connect-distributed.sh -daemon config/connect-distributed.properties; sleep 10; curl localhost:8083/connector-plugins",
            msg!(manual_connect_distributed_example),
        )],
        see: &["connect-standalone"],
    }),
    ..DEFAULTS
};

pub(super) const STANDALONE: ToolSpec = ToolSpec {
    name: "connect-standalone",
    summary: msg!(summary_connect_standalone),
    class: Some("org.apache.kafka.connect.cli.ConnectStandalone"),
    syntax: Options(OPTIONS),
    manual: Some(Text {
        about: msg!(manual_connect_standalone_about),
        examples: &[
            run(
                "echo plugin.path=/opt/kafka/libs >> config/connect-standalone.properties",
                msg!(manual_connect_standalone_example),
            ),
            run(
                "connect-standalone.sh -daemon config/connect-standalone.properties config/connect-file-source.properties",
                msg!(manual_connect_standalone_example_2),
            ),
        ],
        see: &["connect-distributed"],
    }),
    ..DEFAULTS
};
