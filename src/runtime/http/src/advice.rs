//! Advice for a connection that is refused because one of the lab's services has not been started.

use crate::messages::msg;
use ottla_world::{Context, Fd, Sink};

/// Says in a terminal how to start the service that usually listens on `port`, unless one is running or starting.
pub fn advise_on_refusal(cx: &mut Context<'_>, port: u16) {
    let (commands, advice): (&[&str], _) = match port {
        8081 => (&["schema-registry-start"], msg!(curl_no_registry)),
        8083 => (&["connect-standalone", "connect-distributed"], msg!(curl_no_connect)),
        _ => return,
    };
    let is_service = |line: &str| commands.iter().any(|command| line.split(' ').next().unwrap_or("").contains(command));
    if matches!(cx.stdio().stderr, Sink::Terminal(_)) && !cx.processes().values().any(|info| is_service(&info.command))
    {
        cx.print(Fd::Stderr, format!("{advice}\n"));
    }
}
