//! The input records: generated orders, or the lines of `--records`.

use super::{Options, TestError, words::printable};
use crate::messages::msg;
use bytes::Bytes;
use ottla_records::RecordHeader;
use ottla_schema::Schema;
use std::{collections::BTreeMap, fs::File, io::Read as _, path::Path};

pub const PARTITIONS: i32 = 3;
const DEFAULT_RECORDS: usize = 200;
/// A scenario sends up to six parts, each with a record for every partition.
const MIN_RECORDS: usize = 20;
/// With fewer records, a partition's batch can be a single record.
pub const ADVISED_RECORDS: usize = 60;
const MAX_RECORDS: usize = 2000;
const MAX_FILE_MIB: usize = 8;
const MAX_LINE_KIB: usize = 256;
/// The first generated number. With up to 899 records, all have three digits, so no key is a prefix of another.
const FIRST_NUMBER: usize = 101;
const NUMBER: &str = "{n}";
/// A new registry gives its first schema this ID.
const SCHEMA_ID: i32 = 1;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct InputRecord {
    pub key: String,
    /// The value as the user wrote it.
    pub text: String,
    pub value: Bytes,
    pub headers: Vec<RecordHeader>,
}

impl InputRecord {
    fn new(key: String, text: String, headers: Vec<RecordHeader>) -> InputRecord {
        InputRecord { key, value: text.clone().into(), text, headers }
    }
}

pub struct Input {
    pub records: Vec<InputRecord>,
    /// The Avro schema of the values.
    pub schema: Option<String>,
}

/// The partition of the record with this index. Records are assigned round-robin, so that every part of the input reaches every
/// partition.
pub fn partition_of(record: usize) -> i32 {
    (record % PARTITIONS as usize) as i32
}

impl Input {
    pub fn load(options: &Options) -> Result<Input, TestError> {
        let mut records = options.records.as_deref().map_or_else(|| Ok(orders()), |path| with_file(path, parse))?;
        let encode = |path| with_file(path, |schema| encode_avro(&mut records, schema).map(|()| schema.to_owned()));
        let schema = options.value_schema.as_deref().map(encode).transpose()?;
        Ok(Input { records, schema })
    }
}

fn with_file<T>(path: &Path, use_text: impl FnOnce(&str) -> Result<T, String>) -> Result<T, TestError> {
    let (mut bytes, limit) = (Vec::new(), MAX_FILE_MIB << 20);
    let text = match File::open(path).and_then(|file| file.take(limit as u64 + 1).read_to_end(&mut bytes)) {
        Ok(size) if size > limit => Err(msg!(test_file_too_large, most = MAX_FILE_MIB)),
        Ok(_) => ottla_text::text_of(&bytes).map_err(|error| error.to_string()),
        Err(error) => Err(error.to_string()),
    };
    text.and_then(|text| use_text(&text)).map_err(|reason| TestError::File(path.to_owned(), reason))
}

pub fn orders() -> Vec<InputRecord> {
    let order = |number: usize| {
        // 7919 is prime, so the amounts are scattered and all differ.
        let (cents, customer) = (100 + number * 7919 % 19_900, number % 10);
        let amount = format!("{}.{:02}", cents / 100, cents % 100);
        let value = format!(r#"{{"id":"order-{number}","customer":"customer-{customer}","amount":{amount}}}"#);
        InputRecord::new(format!("order-{number}"), value, Vec::new())
    };
    (FIRST_NUMBER..).take(DEFAULT_RECORDS).map(order).collect()
}

pub fn parse(text: &str) -> Result<Vec<InputRecord>, String> {
    let mut lines: Vec<(usize, &str)> = (1..).zip(text.lines()).filter(|(_, line)| !line.trim().is_empty()).collect();
    match lines.first().map(|(_, line)| line.trim().to_ascii_lowercase()).as_deref() {
        Some("[" | "{" | "[{") => return Err(msg!(test_json_document).to_owned()),
        Some("key\tvalue" | "headers\tkey\tvalue") => _ = lines.remove(0),
        _ => {}
    }
    let is_template = !lines.is_empty() && lines.iter().all(|(_, line)| line.contains(NUMBER));
    let count = if is_template { lines.len().max(DEFAULT_RECORDS) } else { lines.len() };
    if count > MAX_RECORDS {
        return Err(msg!(test_too_many_records, count, most = MAX_RECORDS));
    }
    let (mut records, mut first_lines) = (Vec::new(), BTreeMap::new());
    for (number, &(line, text)) in (FIRST_NUMBER..).zip(lines.iter().cycle().take(count)) {
        if text.len() > MAX_LINE_KIB << 10 {
            return Err(msg!(test_line_too_long, line, most = MAX_LINE_KIB));
        }
        let text = if is_template { text.replace(NUMBER, &number.to_string()) } else { text.to_owned() };
        let record = parse_line(&text, number).ok_or_else(|| msg!(test_bad_line, line))?;
        match first_lines.insert(record.key.clone(), line) {
            Some(first) if first == line => return Err(msg!(test_key_without_number, line)),
            Some(first) => return Err(msg!(test_repeated_key, line, first, key = printable(&record.key))),
            None => records.push(record),
        }
    }
    if count < MIN_RECORDS { Err(msg!(test_too_few_records, count, least = MIN_RECORDS)) } else { Ok(records) }
}

/// Reads the format of `kafka-console-producer.sh`, in which the headers and the key are optional.
fn parse_line(text: &str, number: usize) -> Option<InputRecord> {
    let header = |text: &str| {
        let (key, value) = text.split_once(':')?;
        Some(RecordHeader { key: key.to_owned().into(), value: Some(value.to_owned().into()) })
    };
    let (headers, key, value) = match text.trim_end_matches('\t').splitn(3, '\t').collect::<Vec<_>>()[..] {
        [headers, key, value] => (headers.split(',').map(header).collect::<Option<_>>()?, key.trim().to_owned(), value),
        [key, value] => (Vec::new(), key.trim().to_owned(), value),
        _ => (Vec::new(), format!("record-{number}"), text),
    };
    (!key.is_empty()).then(|| InputRecord::new(key, unquote(value), headers))
}

/// Undoes a spreadsheet's quoting of a JSON object: quotes around it, and doubled quotes inside it. Such text is not valid JSON,
/// so no valid JSON value is changed.
fn unquote(value: &str) -> String {
    match value.strip_prefix('"').and_then(|rest| rest.strip_suffix('"')) {
        Some(inner) if inner.starts_with('{') && inner[1..].trim_start().starts_with("\"\"") => {
            inner.replace("\"\"", "\"")
        }
        _ => value.to_owned(),
    }
}

fn encode_avro(records: &mut [InputRecord], schema: &str) -> Result<(), String> {
    let schema = Schema::parse(schema).map_err(|error| error.to_string())?;
    for record in records {
        let data =
            ottla_schema::from_json(&schema, &record.text).and_then(|value| ottla_schema::encode(&schema, &value));
        let data = data.map_err(|error| msg!(test_not_avro, key = printable(&record.key), error))?;
        record.value = ottla_schema::wire::frame(SCHEMA_ID, &data).into();
    }
    Ok(())
}
