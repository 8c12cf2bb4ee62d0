//! Locks between the tabs of a site. A lock is held until it is dropped or stolen, or its worker ends.
//!
//! Web Locks are unavailable over plain HTTP, so tabs there negotiate over a `BroadcastChannel`. Either way a lock is
//! advisory: the store itself rejects writes without a valid claim.

use std::{cell::Cell, rc::Rc};

use futures_channel::oneshot;
use gloo_timers::future::TimeoutFuture;
use js_sys::{Function, Object, Promise, Reflect};
use wasm_bindgen::{JsCast, prelude::*};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{BroadcastChannel, MessageEvent};

/// How long to wait for another tab to reply, in milliseconds.
const REPLY_TIMEOUT_MS: u32 = 300;

/// The messages that tabs exchange, also with 0.1.0.
const QUERY_OWNER: &str = "whose?";
const OWNED: &str = "mine";
const TAKE_OVER: &str = "I take it";

type MessageHandler = Closure<dyn Fn(MessageEvent)>;

/// How a lock is requested.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LockMode {
    /// Granted if no tab holds it.
    Exclusive,
    /// Granted unless a tab holds it exclusively.
    Shared,
    /// Always granted. Its holders lose it.
    Steal,
}

/// A lock that was granted. Dropping it releases the lock.
#[derive(Debug, Default)]
pub struct TabLock {
    is_stolen: Rc<Cell<bool>>,
    /// Resolves the promise that holds the Web Lock.
    release: Option<Function>,
    /// Replies to other tabs when Web Locks are unavailable.
    responder: Option<(BroadcastChannel, MessageHandler)>,
}

impl TabLock {
    /// Requests a lock, without waiting for it to become free.
    pub async fn request(name: &str, mode: LockMode) -> Option<TabLock> {
        let get = |object: &JsValue, name: &str| Reflect::get(object, &name.into()).ok();
        let locks = get(&js_sys::global(), "navigator").and_then(|navigator| get(&navigator, "locks"));
        match locks.filter(JsValue::is_object) {
            Some(locks) => request_web_lock(locks.unchecked_ref(), name, mode).await,
            None => request_by_broadcast(name, mode).await,
        }
    }

    /// Whether no other tab has stolen it.
    pub fn is_held(&self) -> bool {
        !self.is_stolen.get()
    }
}

impl Drop for TabLock {
    fn drop(&mut self) {
        if let Some(release) = &self.release {
            // A promise's `resolve` function does not throw.
            drop(release.call0(&JsValue::NULL));
        }
        if let Some((channel, _)) = &self.responder {
            channel.set_onmessage(None);
            channel.close();
        }
    }
}

#[wasm_bindgen]
extern "C" {
    /// `navigator.locks`, which `web-sys` has only as an unstable API.
    type LockManager;
    #[wasm_bindgen(method)]
    fn request(this: &LockManager, name: &str, options: &Object, on_answer: &JsValue) -> Promise;
}

async fn request_web_lock(locks: &LockManager, name: &str, mode: LockMode) -> Option<TabLock> {
    let options = Object::new();
    let set = |name: &str, value: JsValue| drop(Reflect::set(&options, &name.into(), &value));
    set(if mode == LockMode::Steal { "steal" } else { "ifAvailable" }, true.into());
    set("mode", if mode == LockMode::Shared { "shared" } else { "exclusive" }.into());
    let mut lock = TabLock::default();
    let until_dropped = Promise::new(&mut |resolve, _| lock.release = Some(resolve));
    let (answer, answered) = oneshot::channel();
    let answer = Rc::new(Cell::new(Some(answer)));
    let (on_grant, is_stolen) = (answer.clone(), lock.is_stolen.clone());
    let on_answer = Closure::once_into_js(move |granted: JsValue| {
        on_grant.take().map(|answer| answer.send(!granted.is_null()));
        until_dropped
    });
    let ended = JsFuture::from(locks.request(name, &options, &on_answer));
    spawn_local(async move {
        // A request that fails before it is answered comes from a page that may not use locks, such as a sandboxed frame.
        if ended.await.is_err() && answer.take().map(|answer| answer.send(true)).is_none() {
            is_stolen.set(true);
        }
    });
    (answered.await == Ok(true)).then_some(lock)
}

/// The holder of a shared lock does not reply, so it does not prevent an exclusive one.
async fn request_by_broadcast(name: &str, mode: LockMode) -> Option<TabLock> {
    let mut lock = TabLock::default();
    let Ok(channel) = BroadcastChannel::new(name) else { return Some(lock) };
    let (replies, is_refused) = (Rc::new(Cell::new(false)), Rc::new(Cell::new(false)));
    let on_message = {
        let (channel, replies) = (channel.clone(), replies.clone());
        let (is_refused, is_stolen) = (is_refused.clone(), lock.is_stolen.clone());
        MessageHandler::new(move |event: MessageEvent| match event.data().as_string().as_deref() {
            Some(OWNED) => is_refused.set(true),
            Some(QUERY_OWNER) if replies.get() && !is_stolen.get() => drop(channel.post_message(&OWNED.into())),
            Some(TAKE_OVER) => is_stolen.set(true),
            _ => {}
        })
    };
    channel.set_onmessage(Some(on_message.as_ref().unchecked_ref()));
    drop(channel.post_message(&if mode == LockMode::Steal { TAKE_OVER } else { QUERY_OWNER }.into()));
    lock.responder = Some((channel, on_message));
    if mode != LockMode::Steal {
        TimeoutFuture::new(REPLY_TIMEOUT_MS).await;
    }
    replies.set(mode != LockMode::Shared);
    (!is_refused.get()).then_some(lock)
}
