//! A client's TCP connection.
//!
//! Unread requests and unsent responses are bounded: at either limit, the server stops reading from the socket. ZooKeeper ports
//! also accept four-letter commands, whose requests and responses have no length prefix.

use bytes::{Bytes, BytesMut};
use ottla_wire::{FrameSplitter, length_prefixed};
use ottla_world::ConnectionId;
use std::sync::{
    Arc,
    atomic::{AtomicBool, AtomicUsize, Ordering},
};
use tokio::{
    io::{AsyncReadExt, AsyncWriteExt},
    net::{TcpStream, tcp::OwnedReadHalf, tcp::OwnedWriteHalf},
    sync::{
        Semaphore,
        mpsc::{UnboundedReceiver, UnboundedSender, unbounded_channel},
    },
    task::JoinHandle,
};

/// An event that a connection reports to the server.
#[derive(Debug)]
pub enum ConnectionEvent {
    /// A frame arrived.
    Frame(Bytes),
    /// The unsent responses fell below `MAX_UNSENT_BYTES`.
    Drained,
    /// The client disconnected or sent an invalid frame.
    Disconnected,
}

/// The maximum number of request frames that wait for the broker.
const MAX_UNREAD_FRAMES: usize = 4;
/// Reading pauses while this many response bytes are unsent.
const MAX_UNSENT_BYTES: usize = 1 << 20;

/// The framing rules of a port.
#[derive(Clone, Copy, Debug)]
pub struct Port {
    /// A larger length prefix closes the connection.
    pub max_bytes: i32,
    /// Whether a connection may start with a ZooKeeper four-letter command instead of a frame.
    pub allows_four_letter_words: bool,
}

/// The server's end of a connection.
#[derive(Debug)]
pub struct ClientConnection {
    responses: UnboundedSender<Bytes>,
    unsent_bytes: Arc<AtomicUsize>,
    /// One permit for each frame that the reader task may still forward.
    permits: Arc<Semaphore>,
    /// The number of forwarded frames whose permits have not been released.
    forwarded: usize,
    reader: JoinHandle<()>,
}

impl ClientConnection {
    /// Spawns the reader and writer tasks. Their events are converted with `wrap_event` and sent to `events`.
    pub fn new<T: Send + 'static>(
        stream: TcpStream,
        connection: ConnectionId,
        port: Port,
        events: UnboundedSender<T>,
        wrap_event: fn(ConnectionId, ConnectionEvent) -> T,
    ) -> ClientConnection {
        // Disable Nagle's algorithm: frames are small, and the client waits for them.
        stream.set_nodelay(true).ok();
        let (input, output) = stream.into_split();
        let (responses, response_queue) = unbounded_channel();
        let (permits, unsent_bytes) = (Arc::new(Semaphore::new(MAX_UNREAD_FRAMES)), Arc::<AtomicUsize>::default());
        let (unsent, to_server) = (unsent_bytes.clone(), events.clone());
        let is_unframed = Arc::<AtomicBool>::default();
        let writer_is_unframed = is_unframed.clone();
        tokio::spawn(async move {
            let on_drained = || to_server.send(wrap_event(connection, ConnectionEvent::Drained)).is_ok();
            // Write errors are ignored, because the reader task detects the disconnect.
            write(output, response_queue, &unsent, &writer_is_unframed, on_drained).await.ok();
        });
        let reader_permits = permits.clone();
        let reader = tokio::spawn(async move {
            read(input, port, &is_unframed, &reader_permits, |frame| {
                drop(events.send(wrap_event(connection, ConnectionEvent::Frame(frame))))
            })
            .await;
            drop(events.send(wrap_event(connection, ConnectionEvent::Disconnected)));
        });
        ClientConnection { responses, unsent_bytes, permits, forwarded: 0, reader }
    }

    /// Sends a frame.
    pub fn send(&self, frame: Bytes) {
        self.unsent_bytes.fetch_add(frame.len(), Ordering::Relaxed);
        // An error means that the client is gone.
        self.responses.send(frame).ok();
    }

    /// Records that a frame was forwarded to the lab.
    pub fn record_forwarded(&mut self) {
        self.forwarded += 1;
    }

    /// Whether any forwarded frame still holds a permit.
    pub fn has_unread(&self) -> bool {
        self.forwarded > 0
    }

    /// Releases the permits of frames that the broker has read, unless too many response bytes are unsent.
    pub fn release_permits(&mut self, unread: usize) {
        if self.forwarded > unread && self.unsent_bytes.load(Ordering::Relaxed) < MAX_UNSENT_BYTES {
            self.permits.add_permits(self.forwarded - unread);
            self.forwarded = unread;
        }
    }
}

/// Closes the connection once the queued responses are written.
impl Drop for ClientConnection {
    fn drop(&mut self) {
        self.reader.abort();
    }
}

/// Reads frames until the connection ends. Sets `is_unframed` before it forwards a four-letter command.
async fn read(
    mut input: OwnedReadHalf,
    port: Port,
    is_unframed: &AtomicBool,
    permits: &Semaphore,
    mut on_frame: impl FnMut(Bytes),
) {
    let (mut splitter, mut allows_four_letter_words) =
        (FrameSplitter::with_limit(port.max_bytes), port.allows_four_letter_words);
    let mut buffer = BytesMut::with_capacity(64 * 1024);
    loop {
        let Ok(permit) = permits.acquire().await else { return };
        permit.forget();
        let frame = loop {
            if allows_four_letter_words && let Some(word) = splitter.take_word() {
                is_unframed.store(true, Ordering::Relaxed);
                break word;
            }
            match splitter.next() {
                Ok(Some(frame)) => break frame,
                Ok(None) => {}
                Err(_) => return,
            }
            buffer.clear();
            match input.read_buf(&mut buffer).await {
                Ok(read) if read > 0 => splitter.push(&buffer),
                _ => return,
            }
        };
        allows_four_letter_words = false;
        on_frame(frame);
    }
}

/// Writes frames until the server drops its end.
async fn write(
    mut output: OwnedWriteHalf,
    mut response_queue: UnboundedReceiver<Bytes>,
    unsent_bytes: &AtomicUsize,
    is_unframed: &AtomicBool,
    on_drained: impl Fn() -> bool,
) -> std::io::Result<()> {
    while let Some(frame) = response_queue.recv().await {
        match is_unframed.load(Ordering::Relaxed) {
            true => output.write_all(&frame).await?,
            false => output.write_all(&length_prefixed(&frame)).await?,
        }
        let before = unsent_bytes.fetch_sub(frame.len(), Ordering::Relaxed);
        if before >= MAX_UNSENT_BYTES && before - frame.len() < MAX_UNSENT_BYTES && !on_drained() {
            break;
        }
    }
    output.shutdown().await
}
