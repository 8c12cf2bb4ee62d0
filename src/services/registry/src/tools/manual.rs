//! The manual pages of the Avro console tools, which list the options of Kafka's console tools.

use super::{FORMATTER, READER};
use crate::{
    launcher::{AVRO_CONSUMER, AVRO_PRODUCER},
    messages::msg,
};
use ottla_console_clients::{CONSUMER_OPTIONS, PRODUCER_OPTIONS};
use ottla_java::manual::{Example, Page, Section};

const PRODUCER_EXAMPLES: &[Example] = &[Example {
    does: msg!(manual_avro_producer_example),
    line: r#"echo '{"id":7}' | kafka-avro-console-producer --bootstrap-server localhost:9092 --topic parcels --reader-property schema.registry.url=http://localhost:8081 --reader-property value.schema='{"type":"record","name":"Parcel","fields":[{"name":"id","type":"long"}]}'"#,
}];

const CONSUMER_EXAMPLES: &[Example] = &[Example {
    does: msg!(manual_avro_consumer_example),
    line: "kafka-avro-console-consumer --bootstrap-server localhost:9092 --topic parcels --from-beginning --max-messages 1 --formatter-property schema.registry.url=http://localhost:8081 --formatter-property print.schema.ids=true",
}];

/// Builds the manual page of an Avro console tool.
pub fn manual_page(name: &str) -> Option<Page> {
    let synopsis = vec![format!("{name} [OPTION [VALUE]]...")];
    let mut page = match name {
        AVRO_PRODUCER => Page {
            name: AVRO_PRODUCER,
            summary: msg!(summary_avro_producer),
            about: msg!(manual_avro_producer_about),
            synopsis,
            sections: vec![Section::new("", "", PRODUCER_OPTIONS)],
            examples: PRODUCER_EXAMPLES,
            see: &[AVRO_CONSUMER, "kafka-console-producer"],
        },
        AVRO_CONSUMER => Page {
            name: AVRO_CONSUMER,
            summary: msg!(summary_avro_consumer),
            about: msg!(manual_avro_consumer_about),
            synopsis,
            sections: vec![Section::new("", "", CONSUMER_OPTIONS)],
            examples: CONSUMER_EXAMPLES,
            see: &[AVRO_PRODUCER, "kafka-console-consumer"],
        },
        _ => return None,
    };
    for option in page.sections.iter_mut().flat_map(|section| &mut section.options) {
        match option.flags.first().map(String::as_str) {
            Some("--line-reader") => option.default = READER,
            Some("--formatter") => option.default = FORMATTER,
            _ => {}
        }
    }
    Some(page)
}
