//! What the browser keeps between visits, besides the lab: layout, settings, progress, lines typed. Serves the root component;
//! invariant: what can't be read counts as not kept.

use crate::state::{Kept, progress::Progress, settings::Theme};
use ottla_view::envelope::decode;
use serde::{Serialize, de::DeserializeOwned};
use web_sys::Storage;

/// The names under which things are kept. The theme's is known to `www/boot.js` too.
pub const THEME: &str = "ottla-theme";
/// The layout.
pub const LAYOUT: &str = "ottla-layout";
/// The settings.
pub const SETTINGS: &str = "ottla-settings";
/// The progress.
pub const PROGRESS: &str = "ottla-progress";
/// The lines typed.
pub const HISTORY: &str = "ottla-history";

/// What an earlier visit left.
pub fn kept() -> Kept {
    let mut kept =
        Kept { layout: read(LAYOUT), settings: read(SETTINGS), progress: read(PROGRESS), history: read(HISTORY) };
    // A page that frames this one says in the address which theme goes with it; `www/boot.js` goes by the same.
    let theme =
        super::asked("theme").or_else(|| storage().and_then(|storage| storage.get_item(&storage_name(THEME)).ok()?));
    kept.settings.theme = Theme::of(theme.as_deref());
    kept
}

/// The progress as it is kept, by this tab or another.
pub fn progress() -> Progress {
    read(PROGRESS)
}

/// Keeps a value.
pub fn write(name: &str, value: &impl Serialize) {
    if let (Some(storage), Ok(text)) = (storage(), serde_json::to_string(value)) {
        // Storage that is full keeps what it has.
        drop(storage.set_item(&storage_name(name), &text));
    }
}

/// Keeps the theme.
pub fn write_theme(theme: Theme) {
    if let Some(storage) = storage() {
        let kept = match theme.word() {
            Some(word) => storage.set_item(&storage_name(THEME), word),
            None => storage.remove_item(&storage_name(THEME)),
        };
        drop(kept);
    }
}

fn read<T: DeserializeOwned + Default>(name: &str) -> T {
    let text = storage().and_then(|storage| storage.get_item(&storage_name(name)).ok()?);
    text.and_then(|text| decode(&text).ok()).unwrap_or_default()
}

/// This site's name for a storage key or lock. Sites that share an origin have different suffixes; see `www/storage.js`.
pub fn storage_name(name: &str) -> String {
    let suffix = js_sys::Reflect::get(&js_sys::global(), &"ottlaStorageSuffix".into()).ok();
    format!("{name}{}", suffix.and_then(|suffix| suffix.as_string()).unwrap_or_default())
}

fn storage() -> Option<Storage> {
    super::window()?.local_storage().ok()?
}
