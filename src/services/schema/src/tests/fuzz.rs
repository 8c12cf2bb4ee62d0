//! Seeded mutations of the recorded schemas and data. Any result is allowed but a panic or a broken round trip.

use super::java::{cases, data, member_schema};
use crate::{Schema, can_read, decode, decode_as, decode_fields, encode, from_json, to_json};

struct Random(u64);

impl Random {
    fn below(&mut self, bound: usize) -> usize {
        self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (self.0 >> 33) as usize % bound
    }

    /// Inserts, replaces or removes a few bytes. New bytes come from `alphabet`.
    fn mutate(&mut self, original: &[u8], alphabet: &[u8]) -> Vec<u8> {
        let mut bytes = original.to_vec();
        for _ in 0..=self.below(3) {
            let start = self.below(bytes.len() + 1);
            let end = (start + self.below(2)).min(bytes.len());
            let new: Vec<_> = (0..self.below(2)).map(|_| alphabet[self.below(alphabet.len())]).collect();
            bytes.splice(start..end, new);
        }
        bytes
    }

    fn mutate_text(&mut self, text: &str) -> String {
        String::from_utf8_lossy(&self.mutate(text.as_bytes(), b"\"\\{}[],:/*-.e01aR \xc3")).into_owned()
    }
}

#[test]
fn damaged_data_fails_or_survives_both_round_trips() {
    let (mut random, alphabet) = (Random(1), (0..=255).chain([0, 1, 2, 4].repeat(40)).collect::<Vec<u8>>());
    let mut decoded = 0;
    for case in cases("reader") {
        let (reader, writer, data) = (member_schema(&case, "reader"), member_schema(&case, "writer"), data(&case));
        for _ in 0..40 {
            let data = random.mutate(&data, &alphabet);
            if let Ok(value) = decode_as(&writer, &reader, &data) {
                encode(&reader, &value).unwrap();
            }
            let Ok(value) = decode(&writer, &data) else { continue };
            decoded += 1;
            assert!(decode_fields(&writer, &data).unwrap().iter().all(|span| span.range.end <= data.len()));
            let encoded = encode(&writer, &value).unwrap();
            assert_eq!(encode(&writer, &decode(&writer, &encoded).unwrap()).unwrap(), encoded);
            let json = to_json(&writer, &value).unwrap();
            let again = to_json(&writer, &from_json(&writer, &json).unwrap()).unwrap();
            // JSON keeps only the last of a map's entries with the same key.
            assert!(again == json || (writer.to_string().contains("map") && again.len() < json.len()), "{json}");
            _ = from_json(&writer, &random.mutate_text(&json));
        }
    }
    assert!(decoded > 1000, "{decoded}");
}

#[test]
fn a_damaged_schema_fails_or_prints_a_schema_that_reads_it() {
    let (mut random, mut parsed) = (Random(2), 0);
    for case in cases("parse") {
        for _ in 0..60 {
            let text = random.mutate_text(case.get("parse").unwrap().as_str().unwrap());
            let Ok(schema) = Schema::parse(&text) else { continue };
            parsed += 1;
            let again = Schema::parse(&schema.to_string()).unwrap();
            assert_eq!(can_read(&again, &schema).unwrap_or_default(), [], "{text}");
        }
    }
    assert!(parsed > 200, "{parsed}");
}
