//! Views that the window passes on to JavaScript without reading them.

use serde::{Deserialize, Deserializer, Serialize, Serializer};
use serde_json::value::RawValue;

/// An optional view that is typed in the engine and stays JSON text in the window. This keeps its deserializers out of
/// the window's download.
#[derive(Clone, Debug, Default)]
pub enum Opaque<T> {
    /// There is nothing to show.
    #[default]
    Absent,
    /// The view as the engine computed it.
    Typed(Box<T>),
    /// The view as the window received it.
    Json(Box<RawValue>),
}

impl<T> Opaque<T> {
    /// Whether there is nothing to show.
    pub fn is_absent(&self) -> bool {
        matches!(self, Opaque::Absent)
    }

    /// The view, in the engine.
    pub fn get(&self) -> Option<&T> {
        if let Opaque::Typed(view) = self { Some(view) } else { None }
    }

    /// The view's JSON, in the window.
    pub fn json(&self) -> Option<&RawValue> {
        if let Opaque::Json(json) = self { Some(json) } else { None }
    }
}

impl<T> From<Option<T>> for Opaque<T> {
    fn from(view: Option<T>) -> Self {
        view.map_or(Opaque::Absent, |view| Opaque::Typed(Box::new(view)))
    }
}

impl<T: PartialEq> PartialEq for Opaque<T> {
    fn eq(&self, other: &Self) -> bool {
        self.get() == other.get() && self.json().map(RawValue::get) == other.json().map(RawValue::get)
    }
}

impl<T: Serialize> Serialize for Opaque<T> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match self {
            Opaque::Absent => serializer.serialize_none(),
            Opaque::Typed(view) => view.serialize(serializer),
            Opaque::Json(json) => json.serialize(serializer),
        }
    }
}

impl<'de, T> Deserialize<'de> for Opaque<T> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        Ok(Option::deserialize(deserializer)?.map_or(Opaque::Absent, Opaque::Json))
    }
}

#[cfg(test)]
mod tests {
    use crate::{
        LabView,
        connect::ConnectWorker,
        envelope::{decode, encode},
    };

    #[test]
    fn a_view_reaches_the_window_as_the_json_that_the_engine_wrote() {
        let workers = vec![ConnectWorker { id: "localhost:8083".into(), ..ConnectWorker::default() }];
        let sent = LabView { connect: Some(workers.clone()).into(), ..LabView::default() };
        let received: LabView = decode(&encode(&sent)).unwrap();
        assert_eq!(sent.workers(), workers);
        assert_eq!(received.connect.json().unwrap().get(), encode(&workers));
        assert!(received.schemas.is_absent());
    }
}
