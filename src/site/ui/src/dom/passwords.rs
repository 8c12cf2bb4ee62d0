//! Asks before a link, a report or a download that contains a password leaves the page. The check and its dialog are in `www/passwords`.

use crate::messages::msg;
use js_sys::Object;
use std::cell::Cell;
use wasm_bindgen::{JsValue, prelude::wasm_bindgen};
use web_sys::Blob;

#[wasm_bindgen]
extern "C" {
    /// Defined in `www/boot.js`. Resolves to `true` if the texts have no password, or if the user agrees to share them.
    #[wasm_bindgen(catch, js_name = ottlaConfirmShare)]
    async fn check_share(
        dialog: &Object,
        link: &str,
        message: &str,
        report: &str,
        asks_again: bool,
    ) -> Result<JsValue, JsValue>;
    #[wasm_bindgen(catch, js_name = ottlaConfirmDownload)]
    async fn check_download(name: &str, blob: &Blob) -> Result<JsValue, JsValue>;
}

/// The checks of one Share dialog. The user is asked about each password only once.
#[derive(Default)]
pub(crate) struct ShareCheck {
    /// Identifies the dialog to `www/passwords`, which remembers its answers.
    dialog: Object,
    has_allowed: Cell<bool>,
    /// The user has agreed to go on although the check does not work.
    is_waived: Cell<bool>,
}

impl ShareCheck {
    /// Whether an encoded run, its message and its report may be copied. After a refusal, the user is asked only with `asks_again`.
    pub(crate) async fn confirm(&self, [link, message, report]: [&str; 3], asks_again: bool) -> bool {
        let checked = check_share(&self.dialog, link, message, report, asks_again).await;
        let has_failed = checked.is_err();
        let is_allowed = (has_failed && self.is_waived.get()) || allow_or_ask(checked);
        self.is_waived.set(has_failed && is_allowed);
        self.has_allowed.set(self.has_allowed.get() || is_allowed);
        is_allowed
    }

    /// Whether any version has been allowed.
    pub(crate) fn has_allowed(&self) -> bool {
        self.has_allowed.get()
    }
}

/// Whether a file may be downloaded.
pub(crate) async fn confirm_download(name: &str, blob: &Blob) -> bool {
    allow_or_ask(check_download(name, blob).await)
}

/// The result of a check. If it failed, for example because its module could not be downloaded, the user decides.
fn allow_or_ask(checked: Result<JsValue, JsValue>) -> bool {
    let ask = |_| super::window().is_some_and(|window| window.confirm_with_message(msg!(share_unchecked)) == Ok(true));
    checked.map_or_else(ask, |is_allowed| is_allowed.is_truthy())
}
