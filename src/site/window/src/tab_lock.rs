//! Elects the tab that owns the saved lab, using a Web Lock that is held until it is dropped or stolen, or the tab
//! closes.
//!
//! Web Locks are unavailable over plain HTTP, so tabs there negotiate over a `BroadcastChannel`. The lock is advisory:
//! the storage layer itself rejects writes from other tabs.

use std::{
    cell::{Cell, RefCell},
    rc::Rc,
};

use gloo_timers::future::TimeoutFuture;
use js_sys::{Function, Object, Promise, Reflect};
use wasm_bindgen::{JsCast, prelude::*};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{BroadcastChannel, MessageEvent};

/// How long to wait for another tab to reply, in milliseconds. A suspended tab loses ownership, but not its saved data.
const REPLY_TIMEOUT_MS: u32 = 300;

/// The result of requesting a lock.
#[derive(Debug)]
pub enum Claim {
    /// This tab holds the lock for as long as the value lives.
    Granted(TabLock),
    /// Another tab holds it.
    Taken,
}

/// A held lock. Dropping it releases the lock.
#[derive(Debug)]
pub struct TabLock {
    /// Resolves the promise that holds the Web Lock; `None` without Web Locks.
    release: Option<Function>,
    /// Replies to other tabs when Web Locks are unavailable.
    _responder: Option<Responder>,
}

impl Drop for TabLock {
    fn drop(&mut self) {
        if let Some(release) = &self.release {
            // A promise's `resolve` function does not throw.
            drop(release.call0(&JsValue::NULL));
        }
    }
}

/// The channel on which the owning tab replies to other tabs.
#[derive(Debug)]
struct Responder {
    channel: BroadcastChannel,
    _on_message: Closure<dyn Fn(MessageEvent)>,
}

impl Drop for Responder {
    fn drop(&mut self) {
        self.channel.set_onmessage(None);
        self.channel.close();
    }
}

/// The messages that tabs exchange.
const QUERY_OWNER: &str = "whose?";
const OWNED: &str = "mine";
const TAKE_OVER: &str = "I take it";

/// Negotiates the lock over a `BroadcastChannel`. If that is unavailable too, the lock is always granted.
async fn claim_by_broadcast(name: &str, take_over: bool, on_lost: impl FnOnce() + 'static) -> Claim {
    let Ok(channel) = BroadcastChannel::new(name) else {
        return Claim::Granted(TabLock { release: None, _responder: None });
    };
    let broadcast = |channel: &BroadcastChannel, message: &str| drop(channel.post_message(&message.into()));
    let taken = Rc::new(Cell::new(false));
    let has_owner = taken.clone();
    let listen = Closure::<dyn Fn(MessageEvent)>::new(move |event: MessageEvent| {
        has_owner.set(has_owner.get() || event.data().as_string().as_deref() == Some(OWNED));
    });
    channel.set_onmessage(Some(listen.as_ref().unchecked_ref()));
    broadcast(&channel, if take_over { TAKE_OVER } else { QUERY_OWNER });
    if !take_over {
        TimeoutFuture::new(REPLY_TIMEOUT_MS).await;
        if taken.get() {
            channel.set_onmessage(None);
            channel.close();
            return Claim::Taken;
        }
    }
    let (on_lost, reply_channel) = (Cell::new(Some(on_lost)), channel.clone());
    let on_message = Closure::<dyn Fn(MessageEvent)>::new(move |event: MessageEvent| {
        match event.data().as_string().as_deref() {
            Some(QUERY_OWNER) => drop(reply_channel.post_message(&OWNED.into())),
            Some(TAKE_OVER) => {
                if let Some(on_lost) = on_lost.take() {
                    // Deferred, because losing the lock drops this handler.
                    spawn_local(async move { on_lost() });
                }
            }
            _ => {}
        }
    });
    channel.set_onmessage(Some(on_message.as_ref().unchecked_ref()));
    Claim::Granted(TabLock { release: None, _responder: Some(Responder { channel, _on_message: on_message }) })
}

/// Requests the lock `name`, stealing it from its holder if `take_over` is set. `on_lost` is called when another tab
/// steals it from this one.
pub async fn claim(name: &str, take_over: bool, on_lost: impl FnOnce() + 'static) -> Claim {
    let Some((locks, request)) = lock_manager() else {
        return claim_by_broadcast(name, take_over, on_lost).await;
    };
    let release: Rc<RefCell<Option<Function>>> = Rc::default();
    let release_slot = release.clone();
    let mut resolve_claim: Option<Function> = None;
    let claim_result = Promise::new(&mut |resolve, _| resolve_claim = Some(resolve));
    let resolve_claim = resolve_claim.expect("a promise runs its executor at once");
    let resolve_on_grant = resolve_claim.clone();
    let on_grant = Closure::once_into_js(move |lock: JsValue| -> JsValue {
        let granted = !lock.is_null();
        drop(resolve_on_grant.call1(&JsValue::NULL, &granted.into()));
        if !granted {
            return JsValue::UNDEFINED;
        }
        Promise::new(&mut |resolve, _| *release_slot.borrow_mut() = Some(resolve)).into()
    });
    let options = Object::new();
    let option = if take_over { "steal" } else { "ifAvailable" };
    let held = Reflect::set(&options, &option.into(), &true.into())
        .and_then(|_| request.call3(&locks, &name.into(), &options, &on_grant));
    let Ok(held) = held else {
        return Claim::Granted(TabLock { release: None, _responder: None });
    };
    spawn_local(async move {
        // The promise resolves when the lock is released, and rejects when it is stolen or the request fails.
        if JsFuture::from(held.unchecked_into::<Promise>()).await.is_err() {
            drop(resolve_claim.call1(&JsValue::NULL, &true.into()));
            on_lost();
        }
    });
    match JsFuture::from(claim_result).await {
        Ok(granted) if granted.is_truthy() => {
            Claim::Granted(TabLock { release: release.borrow_mut().take(), _responder: None })
        }
        _ => Claim::Taken,
    }
}

/// `navigator.locks` and its `request` method, in a window or a worker.
fn lock_manager() -> Option<(JsValue, Function)> {
    let get = |object: &JsValue, name: &str| Reflect::get(object, &name.into()).ok().filter(|value| value.is_object());
    let navigator = get(&js_sys::global(), "navigator")?;
    let locks = get(&navigator, "locks")?;
    let request = Reflect::get(&locks, &"request".into()).ok()?.dyn_into().ok()?;
    Some((locks, request))
}
