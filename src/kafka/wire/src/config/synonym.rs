//! Broker settings that give topic settings their defaults (Kafka: `ServerTopicConfigSynonyms`).

/// The unit of a broker config, relative to the corresponding topic config.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SynonymUnit {
    /// The broker config and the topic config use the same unit.
    Same,
    /// The broker config is in minutes, and the topic config in milliseconds.
    Minutes,
    /// The broker config is in hours, and the topic config in milliseconds.
    Hours,
}

/// A broker config that provides a topic config's default.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Synonym {
    /// The name of the broker setting.
    pub name: &'static str,
    /// The unit of the broker config.
    pub unit: SynonymUnit,
}

impl Synonym {
    pub(super) const fn identity(name: &'static str) -> Synonym {
        Synonym { name, unit: SynonymUnit::Same }
    }

    pub(super) const fn minutes(name: &'static str) -> Synonym {
        Synonym { name, unit: SynonymUnit::Minutes }
    }

    pub(super) const fn hours(name: &'static str) -> Synonym {
        Synonym { name, unit: SynonymUnit::Hours }
    }

    /// Converts the broker config's value to the topic config's unit: minutes and hours become milliseconds, or -1 if negative.
    /// A value that is not a number, or would overflow, is returned unchanged.
    pub fn convert(&self, value: &str) -> String {
        let factor_ms: i64 = match self.unit {
            SynonymUnit::Same => return value.to_owned(),
            SynonymUnit::Minutes => 60_000,
            SynonymUnit::Hours => 3_600_000,
        };
        let number = value.trim().parse::<i64>().ok();
        match number.and_then(|number| if number < 0 { Some(-1) } else { number.checked_mul(factor_ms) }) {
            Some(milliseconds) => milliseconds.to_string(),
            None => value.to_owned(),
        }
    }
}
