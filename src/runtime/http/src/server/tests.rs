//! Tests of the server with one client.

use super::*;
use ottla_world::{Disk, HostId, Ids, Output, Rng, Time};

const CLIENT: ConnectionId = ConnectionId(7);

/// Runs `test` on a server with one client, and returns the status of each response, or `close`.
fn sent(test: impl FnOnce(&mut Server, &mut Context<'_>)) -> Vec<String> {
    let (mut disk, mut rng, mut ids, processes) = (Disk::default(), Rng::new(1), Ids::default(), BTreeMap::new());
    let mut outputs = Vec::new();
    let mut cx = Context::detached(Time::ZERO, 0, &mut disk, &mut rng, &mut ids, &processes, &mut outputs);
    let mut server = Server::listen(&mut cx, 80);
    server.handle(&mut cx, &Input::Accepted { connection: CLIENT, port: 80, peer: HostId(0) });
    test(&mut server, &mut cx);
    let describe = |output: Output| match output {
        Output::Send { frame, .. } | Output::SendAfter { frame, .. } => {
            Some(Response::parse(&frame).map_or("no body".to_owned(), |response| response.status.to_string()))
        }
        Output::Close { .. } => Some("close".to_owned()),
        _ => None,
    };
    outputs.into_iter().filter_map(describe).collect()
}

fn receive(server: &mut Server, cx: &mut Context<'_>, frame: impl Into<Bytes>) -> Option<RequestId> {
    server.handle(cx, &Input::Frame { connection: CLIENT, frame: frame.into() });
    server.poll_request().map(|(id, _)| id)
}

const GET: &str = "GET / HTTP/1.1\r\n\r\n";

#[test]
fn responses_follow_the_order_of_the_requests() {
    let statuses = sent(|server, cx| {
        let [first, second] = [GET; 2].map(|frame| receive(server, cx, frame).unwrap());
        assert_eq!(receive(server, cx, "GET / HTTP/1.1\r\nbad\r\n\r\n"), None);
        server.respond(cx, second, Response::new(202, ""));
        server.respond(cx, second, Response::new(500, ""));
        assert!(server.is_awaited(first) && !server.is_awaited(second));
        server.respond(cx, first, Response::new(201, ""));
    });
    assert_eq!(statuses, ["201", "202", "400", "close"]);
}

#[test]
fn a_response_does_not_overtake_one_that_waits_for_a_flush() {
    for (input, expected) in
        [(Input::Flushed(FlushId(3)), &["201", "200"][..]), (Input::FlushFailed(FlushId(3)), &["201"])]
    {
        let statuses = sent(|server, cx| {
            let [first, second] = [GET; 2].map(|frame| receive(server, cx, frame).unwrap());
            server.respond_after(cx, FlushId(3), first, Response::new(201, ""));
            server.respond(cx, second, Response::new(200, ""));
            server.handle(cx, &input);
        });
        assert_eq!(statuses, expected);
    }
}

#[test]
fn nothing_is_sent_to_a_disconnected_client() {
    let statuses = sent(|server, cx| {
        let id = receive(server, cx, GET).unwrap();
        server.handle(cx, &Input::Closed { connection: CLIENT });
        assert!(!server.is_awaited(id));
        server.respond(cx, id, Response::new(200, ""));
        assert!(server.connections.is_empty());
    });
    assert!(statuses.is_empty());
}

#[test]
fn bad_requests_are_rejected_by_the_server() {
    let cases = [
        ("\0\x12\0\x04".to_owned(), &["close"][..]),
        ("PUT / HTTP/1.1\r\nContent-Length: 99999999\r\n\r\n".to_owned(), &["413", "close"]),
        (format!("GET /{} HTTP/1.1\r\n\r\n", "a".repeat(20_000)), &["431", "close"]),
    ];
    for (frame, expected) in cases {
        assert_eq!(sent(|server, cx| assert_eq!(receive(server, cx, frame), None)), expected);
    }
}

#[test]
fn head_gets_no_body_and_close_is_honoured() {
    let statuses = sent(|server, cx| {
        let id = receive(server, cx, "HEAD / HTTP/1.1\r\nConnection: close\r\n\r\n").unwrap();
        server.respond(cx, id, Response::new(200, "text"));
    });
    assert_eq!(statuses, ["no body", "close"]);
}
