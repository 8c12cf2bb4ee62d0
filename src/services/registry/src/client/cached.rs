//! The registry's operations, with a cache of their results (`CachedSchemaRegistryClient`).

use super::{
    ClientError, Properties, avro_exception,
    rest::{Call, Rest},
    settings::flag,
};
use ottla_client::JavaError;
use ottla_http::{Request, percent_encode};
use ottla_schema::Schema;
use ottla_world::{Context, Input, Time};
use serde::{Deserialize, Serialize};
use serde_json::{Value as Json, json};
use std::{
    collections::BTreeMap,
    fmt,
    task::{Poll, ready},
};

/// The longest chain of schemas that refer to one another.
const MAX_REFERENCE_DEPTH: usize = 64;

/// A schema's reference to a type that another subject defines.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Reference {
    /// The full name of the type.
    pub name: String,
    /// The subject.
    pub subject: String,
    /// The subject's version, or -1 for the latest.
    pub version: i32,
}

/// How a record identifies its schema.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SchemaId {
    /// The ID after the magic byte 0.
    Id(i32),
    /// The GUID after the magic byte 1.
    Guid(u128),
}

impl fmt::Display for SchemaId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            SchemaId::Id(id) => write!(f, "{id}"),
            SchemaId::Guid(guid) => {
                let hex = format!("{guid:032x}");
                write!(f, "{}-{}-{}-{}-{}", &hex[..8], &hex[8..12], &hex[12..16], &hex[16..20], &hex[20..])
            }
        }
    }
}

/// A schema in the registry.
#[derive(Clone, Debug)]
pub struct Registered {
    /// Its ID, if the response has one.
    pub id: Option<i32>,
    /// Its version in the subject, if the response has one.
    pub version: Option<i32>,
    /// The schema, with its references resolved.
    pub schema: Schema,
    /// Its references.
    pub references: Vec<Reference>,
}

type Lookup = Poll<Result<Registered, ClientError>>;

/// A client of one registry.
#[derive(Clone, Debug)]
pub struct RegistryClient {
    rest: Rest,
    normalizes: bool,
    /// Responses whose references are still being fetched.
    unresolved: BTreeMap<Call, Json>,
    cache: BTreeMap<Call, Registered>,
}

impl RegistryClient {
    /// Creates a client. It connects only when a call needs the registry.
    ///
    /// # Errors
    /// A `ConfigException` if `schema.registry.url` is missing or a setting is invalid.
    pub fn new(properties: &Properties) -> Result<RegistryClient, JavaError> {
        let (rest, normalizes) = (Rest::new(properties)?, flag(properties, "normalize.schemas", false)?);
        Ok(RegistryClient { rest, normalizes, unresolved: BTreeMap::new(), cache: BTreeMap::new() })
    }

    /// Handles a process input. Inputs for other connections are ignored.
    pub fn handle(&mut self, cx: &mut Context<'_>, input: &Input) {
        self.rest.handle(cx, input);
    }

    /// The time of the next timeout or retry.
    pub fn next_wakeup(&self) -> Option<Time> {
        self.rest.next_wakeup()
    }

    /// Abandons the calls in progress.
    pub fn close(&mut self, cx: &mut Context<'_>) {
        self.rest.close(cx);
    }

    /// Registers a schema under a subject, unless it is there already.
    pub fn register(
        &mut self,
        cx: &mut Context<'_>,
        subject: &str,
        schema: &Schema,
        references: &[Reference],
    ) -> Lookup {
        let target =
            format!("{}?normalize={}", Request::target_of(&["subjects", subject, "versions"]), self.normalizes);
        self.post(cx, target, schema, references)
    }

    /// Finds a schema among a subject's versions.
    pub fn find(
        &mut self,
        cx: &mut Context<'_>,
        subject: &str,
        schema: &Schema,
        references: &[Reference],
        includes_deleted: bool,
    ) -> Lookup {
        let path = Request::target_of(&["subjects", subject]);
        self.post(cx, format!("{path}?normalize={}&deleted={includes_deleted}", self.normalizes), schema, references)
    }

    /// Fetches a schema by its ID.
    pub fn by_id(&mut self, cx: &mut Context<'_>, id: SchemaId, subject: Option<&str>) -> Lookup {
        let target = match (id, subject) {
            (SchemaId::Guid(_), _) => format!("/schemas/guids/{id}"),
            (_, None) => format!("/schemas/ids/{id}?fetchMaxId=false"),
            (_, Some(subject)) => format!("/schemas/ids/{id}?fetchMaxId=false&subject={}", percent_encode(subject)),
        };
        self.get(cx, target, 0)
    }

    /// Fetches a subject's latest version. As in Java, the client does not notice later versions.
    pub fn latest(&mut self, cx: &mut Context<'_>, subject: &str) -> Lookup {
        self.get(cx, Request::target_of(&["subjects", subject, "versions", "latest"]), 0)
    }

    /// Parses a schema after fetching its references.
    pub fn parse(
        &mut self,
        cx: &mut Context<'_>,
        text: &str,
        references: &[Reference],
    ) -> Poll<Result<Schema, ClientError>> {
        self.parse_at_depth(cx, text, references, 0)
    }

    fn parse_at_depth(
        &mut self,
        cx: &mut Context<'_>,
        text: &str,
        references: &[Reference],
        depth: usize,
    ) -> Poll<Result<Schema, ClientError>> {
        if depth > MAX_REFERENCE_DEPTH {
            let message = format!("Schema references are nested more than {MAX_REFERENCE_DEPTH} levels deep");
            return Poll::Ready(Err(ClientError::io("java.io.IOException", message)));
        }
        let mut referenced = Vec::new();
        for Reference { subject, version, .. } in references {
            let path = Request::target_of(&["subjects", subject, "versions", &version.to_string()]);
            referenced.push(ready!(self.get(cx, path + "?deleted=true", depth + 1))?.schema);
        }
        Poll::Ready(
            Schema::parse_as(text, &referenced, ottla_schema::Validation::None)
                .map_err(|error| ClientError::Io(avro_exception(&error))),
        )
    }

    fn post(&mut self, cx: &mut Context<'_>, target: String, schema: &Schema, references: &[Reference]) -> Lookup {
        let mut body = json!({ "schema": schema.canonical() });
        if !references.is_empty() {
            body["references"] = json!(references);
        }
        let call = Call { target, body: body.to_string() };
        if let Some(registered) = self.cache.get(&call) {
            return Poll::Ready(Ok(registered.clone()));
        }
        let json = ready!(self.rest.poll(cx, &call))?;
        Poll::Ready(Ok(self.remember(call, &json, schema.clone(), references.to_vec())))
    }

    fn get(&mut self, cx: &mut Context<'_>, target: String, depth: usize) -> Lookup {
        let call = Call { target, body: String::new() };
        if let Some(registered) = self.cache.get(&call) {
            return Poll::Ready(Ok(registered.clone()));
        }
        let json = match self.unresolved.get(&call) {
            Some(json) => json.clone(),
            None => ready!(self.rest.poll(cx, &call))?,
        };
        self.unresolved.insert(call.clone(), json.clone());
        let references = Vec::<Reference>::deserialize(&json["references"]).unwrap_or_default();
        let schema = ready!(self.parse_at_depth(cx, json["schema"].as_str().unwrap_or_default(), &references, depth));
        self.unresolved.remove(&call);
        Poll::Ready(Ok(self.remember(call, &json, schema?, references)))
    }

    fn remember(&mut self, call: Call, json: &Json, schema: Schema, references: Vec<Reference>) -> Registered {
        let number = |name: &str| json[name].as_i64().and_then(|number| i32::try_from(number).ok());
        let registered = Registered { id: number("id"), version: number("version"), schema, references };
        self.cache.insert(call, registered.clone());
        registered
    }
}
