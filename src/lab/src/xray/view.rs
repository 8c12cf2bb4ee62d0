//! The views of command traces. They are built on request and are not part of the periodic view updates.

use super::{exchange::Frame, reading::Reading, twin};
use crate::{
    Lab,
    protocol::{FieldRow, OpenedExchange, OpenedFrame, XrayView},
};
use ottla_controller::MetadataImage;
use ottla_wire::guide::{Explained, Part};
use std::{fmt::Write, ops::Bound, sync::Arc};

/// The maximum number of bytes shown per frame.
const MOST_HEX: usize = 4096;

impl Lab {
    /// The trace of the command that starts at a typed line, or `None` if there is none or it has been evicted.
    pub fn xray(&self, line: u64) -> Option<XrayView> {
        let deed = self.xray.deeds.get(&line)?;
        let now = || Arc::new(Reading::of(&self.world, &self.cluster));
        let (changes, later) = match &deed.after {
            _ if deed.forgotten => Default::default(),
            None => (deed.before.changes(&now()), Vec::new()),
            Some(after) => {
                let mut newer = self.xray.deeds.range((Bound::Excluded(line), Bound::Unbounded)).map(|(_, deed)| deed);
                let next = newer.find(|next| Some(next.at) >= deed.ended).map_or_else(now, |next| next.before.clone());
                (deed.before.changes(after), after.changes(&next))
            }
        };
        let image = crate::views::metadata_of(&self.world, &self.cluster);
        let partitions = |topic: &str| Some(image.as_ref()?.topic(topic)?.partitions.len());
        Some(XrayView {
            line,
            terminal: deed.terminal,
            text: deed.text.clone(),
            at_us: deed.at.as_micros(),
            ended_us: deed.ended.map(|at| at.as_micros()),
            exchanges: deed.exchanges.rows(),
            left_out: deed.exchanges.left_out(),
            forgotten: deed.forgotten,
            changes,
            later,
            other_tool: twin::of(&deed.text, &partitions),
        })
    }

    /// One request of a command and its response, decoded field by field.
    pub fn xray_exchange(&self, line: u64, number: u32) -> Option<OpenedExchange> {
        let exchange = self.xray.deeds.get(&line)?.exchanges.get(number)?;
        let image = crate::views::metadata_of(&self.world, &self.cluster);
        let open = |frame, explained| opened(frame, explained, image.as_deref());
        Some(OpenedExchange {
            line,
            number,
            request: open(&exchange.request, exchange.explained_request()),
            answer: exchange.answer.as_ref().map(|(_, frame)| open(frame, exchange.explained_answer())),
        })
    }
}

fn opened(frame: &Frame, explained: Option<Explained>, image: Option<&MetadataImage>) -> OpenedFrame {
    let Some(explained) = explained else { return OpenedFrame { size: frame.size, ..OpenedFrame::default() } };
    let mut hex = String::new();
    for byte in frame.bytes.iter().flatten().take(MOST_HEX) {
        // Writing to a string does not fail.
        let _ = write!(hex, "{byte:02x}");
    }
    let fields = explained.parts.into_iter().map(|part| field(part, image)).collect();
    OpenedFrame { size: frame.size, hex, fields, problem: explained.problem }
}

/// Converts a field, appending the topic's name to a topic id.
fn field(part: Part, image: Option<&MetadataImage>) -> FieldRow {
    let Part { name, mut value, start, end, parts } = part;
    if name == "TopicId"
        && let Ok(id) = ottla_wire::java::uuid_from_text(&value)
        && let Some(topic) = image.and_then(|image| image.topic_by_id(id))
    {
        value = format!("{value} ({})", topic.name);
    }
    FieldRow { name, value, start, end, fields: parts.into_iter().map(|part| field(part, image)).collect() }
}
