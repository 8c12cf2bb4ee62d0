//! `inline-reexports INPUT OUTPUT`: copies a folder of rustdoc JSON files, and adds to each library the items that it re-exports
//! from the others.
//!
//! cargo-semver-checks reads one crate at a time, so it would report an item that moved to another crate as removed. After
//! inlining, it compares the item's fields, variants, methods and trait implementations at the old path.
use std::{collections::BTreeMap, env, fs, path::Path};

use anyhow::{Context, Result, bail};
use serde_json::Value;

/// The prefix of the files of wasm builds.
const WASM_PREFIX: &str = "wasm-";
/// rustdoc's `crate_id` for the documented crate.
const LOCAL_CRATE: u64 = 0;
/// The first ID of a copied item or crate. rustdoc counts from zero.
const FIRST_COPIED_ID: u64 = 1 << 30;

/// rustdoc's output, by file name without the extension.
type Libraries = BTreeMap<String, Value>;
/// A library's name, and an ID in its file.
type Source<'a> = (&'a str, u64);

fn main() -> Result<()> {
    let args = Vec::from_iter(env::args_os().skip(1));
    let [input, output] = args.as_slice() else { bail!("usage: inline-reexports INPUT OUTPUT") };
    let mut libraries = Libraries::new();
    for entry in fs::read_dir(input)? {
        let entry = entry?;
        if let Some(name) = entry.file_name().to_string_lossy().strip_suffix(".json") {
            let library = serde_json::from_slice(&fs::read(entry.path())?).with_context(|| name.to_owned())?;
            libraries.insert(name.to_owned(), library);
        }
    }
    for name in libraries.keys() {
        let library = inline(&libraries, name).with_context(|| name.clone())?;
        fs::write(Path::new(output).join(format!("{name}.json")), serde_json::to_vec(&library)?)?;
    }
    Ok(())
}

/// Returns a library in which the items re-exported from other `libraries` are local.
fn inline(libraries: &Libraries, name: &str) -> Result<Value> {
    let prefix = if name.starts_with(WASM_PREFIX) { WASM_PREFIX } else { "" };
    let mut inliner =
        Inliner { libraries, prefix, ids: BTreeMap::new(), crate_ids: BTreeMap::new(), pending: Vec::new() };
    let mut library = libraries[name].clone();
    for item in library["index"].as_object_mut().context("the file has no index")?.values_mut() {
        if let Some(definition) = inliner.definition(name, item)? {
            item["inner"]["use"]["id"] = inliner.new_id(definition).into();
        }
    }
    while let Some(source) = inliner.pending.pop() {
        inliner.copy(source, &mut library)?;
    }
    for ((name, old), new) in inliner.crate_ids {
        library["external_crates"][new.to_string()] = libraries[name]["external_crates"][old.to_string()].clone();
    }
    Ok(library)
}

/// Copies items, and all that they refer to, under new IDs.
struct Inliner<'a> {
    libraries: &'a Libraries,
    /// Files with this prefix are preferred, because they are of the same platform.
    prefix: &'static str,
    ids: BTreeMap<Source<'a>, u64>,
    crate_ids: BTreeMap<Source<'a>, u64>,
    /// Items that have a new ID, but are not copied yet.
    pending: Vec<Source<'a>>,
}

impl<'a> Inliner<'a> {
    /// The definition that an item of the library `name` re-exports, if it is in another library.
    fn definition(&self, name: &str, item: &Value) -> Result<Option<Source<'a>>> {
        let target = &self.libraries[name]["paths"][item["inner"]["use"]["id"].to_string()];
        if item["visibility"] != "public" || target["crate_id"] == LOCAL_CRATE {
            return Ok(None);
        }
        let Some(owner) = target["path"][0].as_str() else { return Ok(None) };
        let find = |prefix| self.libraries.get_key_value(&format!("{prefix}{owner}"));
        let Some((owner, library)) = find(self.prefix).or_else(|| find("")) else { return Ok(None) };
        let mut paths = library["paths"].as_object().into_iter().flatten();
        let found = paths.find(|(_, entry)| entry["path"] == target["path"] && entry["kind"] == target["kind"]);
        let (id, _) = found.with_context(|| format!("{owner} does not define {}", target["path"]))?;
        Ok(Some((owner, id.parse()?)))
    }

    /// The ID of an item's copy. The first call queues the item.
    fn new_id(&mut self, source: Source<'a>) -> u64 {
        let next = FIRST_COPIED_ID + self.ids.len() as u64;
        *self.ids.entry(source).or_insert_with(|| {
            self.pending.push(source);
            next
        })
    }

    fn copy(&mut self, source: Source<'a>, library: &mut Value) -> Result<()> {
        let ((name, old), new) = (source, self.ids[&source]);
        if let Some(path) = self.entry(name, "paths", old) {
            library["paths"][new.to_string()] = path;
        }
        let Some(mut item) = self.entry(name, "index", old) else { return Ok(()) };
        match self.definition(name, &item)? {
            Some(definition) => item["inner"]["use"]["id"] = self.new_id(definition).into(),
            None => self.renumber(name, &mut item["inner"]),
        }
        item["id"] = new.into();
        // Doc links and `pub(in module)` hold IDs too, but are not part of the API.
        item["links"] = serde_json::Map::new().into();
        if item["visibility"].is_object() {
            item["visibility"] = "crate".into();
        }
        library["index"][new.to_string()] = item;
        Ok(())
    }

    /// Clones an entry of a library's table. A local entry stays local, and any other gets a new `crate_id`.
    fn entry(&mut self, name: &'a str, table: &str, id: u64) -> Option<Value> {
        let mut entry = self.libraries[name][table].get(id.to_string())?.clone();
        if let Some(old) = entry["crate_id"].as_u64().filter(|id| *id != LOCAL_CRATE) {
            let next = FIRST_COPIED_ID + self.crate_ids.len() as u64;
            entry["crate_id"] = (*self.crate_ids.entry((name, old)).or_insert(next)).into();
        }
        Some(entry)
    }

    /// Replaces the IDs in an item's `inner` value. Every number there is an ID: rustdoc writes constants as strings.
    fn renumber(&mut self, name: &'a str, value: &mut Value) {
        if let Some(id) = value.as_u64() {
            *value = self.new_id((name, id)).into();
        } else if let Some(values) = value.as_array_mut() {
            values.iter_mut().for_each(|value| self.renumber(name, value));
        } else if let Some(fields) = value.as_object_mut() {
            fields.values_mut().for_each(|value| self.renumber(name, value));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    /// `old` re-exports the enum at `path`, and `new` defines `new::Acks`. Both files use the same IDs.
    fn libraries(path: [&str; 2]) -> Libraries {
        let old = json!({
            "index": { "1": { "visibility": "public", "inner": { "use": { "id": 2 } } } },
            "paths": { "2": { "crate_id": 7, "path": path, "kind": "enum" } },
        });
        let new = json!({
            "index": {
                "1": { "crate_id": 0, "name": "Acks", "inner": { "enum": { "variants": [2] } } },
                "2": { "crate_id": 0, "name": "All" },
            },
            "paths": { "1": { "crate_id": 0, "path": ["new", "Acks"], "kind": "enum" } },
        });
        [("old".to_owned(), old), ("new".to_owned(), new)].into()
    }

    #[test]
    fn a_moved_enum_becomes_local_with_its_variants() {
        let library = inline(&libraries(["new", "Acks"]), "old").unwrap();
        let item = |id: &Value| &library["index"][id.to_string()];
        let moved = item(&item(&json!(1))["inner"]["use"]["id"]);
        assert_eq!(moved["crate_id"], LOCAL_CRATE);
        assert_eq!(item(&moved["inner"]["enum"]["variants"][0])["name"], "All");
    }

    #[test]
    fn reexports_from_outside_the_workspace_are_unchanged() {
        let libraries = libraries(["core", "Option"]);
        assert_eq!(inline(&libraries, "old").unwrap(), libraries["old"]);
    }

    #[test]
    fn a_missing_definition_is_an_error() {
        assert!(inline(&libraries(["new", "Other"]), "old").is_err());
    }
}
