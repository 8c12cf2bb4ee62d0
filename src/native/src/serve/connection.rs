//! One TCP connection of a client. Serves the server; invariant: of one connection only so much is in memory as its broker
//! has not read and its client has not taken, within bounds: then nothing more is read from the socket. A ZooKeeper server can be asked in
//! plain text as well: a word of four letters without a length, and an answer without one.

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

/// What happens on a connection.
#[derive(Debug)]
pub enum ConnectionEvent {
    /// A frame came.
    Frame(Bytes),
    /// The client took enough of what was sent to it.
    Drained,
    /// The client closed, broke off or sent what is no frame.
    Gone,
}

/// Frames that may wait for their broker.
const MAX_UNREAD_FRAMES: usize = 4;
/// Bytes that may wait for their client before it has to read, to be heard again.
const MAX_UNSENT_BYTES: usize = 1 << 20;

/// What a port takes.
#[derive(Clone, Copy, Debug)]
pub struct Port {
    /// A frame that says it is larger ends its connection.
    pub max_bytes: i32,
    /// Whether a connection may begin with a word in place of a frame.
    pub takes_words: bool,
}

/// The server's end of a connection.
#[derive(Debug)]
pub struct ClientConnection {
    answers: UnboundedSender<Bytes>,
    unsent_bytes: Arc<AtomicUsize>,
    /// Frames that the reader may still hand over.
    room: Arc<Semaphore>,
    /// Frames that were handed over and for which no room was given back.
    taken: usize,
    reader: JoinHandle<()>,
}

impl ClientConnection {
    /// Starts to read and write a connection; all that happens on it goes to `tell`.
    pub fn new<T: Send + 'static>(
        stream: TcpStream,
        connection: ConnectionId,
        port: Port,
        events: UnboundedSender<T>,
        tell: fn(ConnectionId, ConnectionEvent) -> T,
    ) -> ClientConnection {
        // Requests are small and waited for.
        stream.set_nodelay(true).ok();
        let (input, output) = stream.into_split();
        let (answers, waiting) = unbounded_channel();
        let (room, unsent_bytes) = (Arc::new(Semaphore::new(MAX_UNREAD_FRAMES)), Arc::<AtomicUsize>::default());
        let (unsent, to_server) = (unsent_bytes.clone(), events.clone());
        let is_plain = Arc::<AtomicBool>::default();
        let answers_plainly = is_plain.clone();
        tokio::spawn(async move {
            let drained = || to_server.send(tell(connection, ConnectionEvent::Drained)).is_ok();
            // Who does not read any more closes soon, which the reader sees.
            write(output, waiting, &unsent, &answers_plainly, drained).await.ok();
        });
        let doorway = room.clone();
        let reader = tokio::spawn(async move {
            read(input, port, &is_plain, &doorway, |frame| {
                drop(events.send(tell(connection, ConnectionEvent::Frame(frame))))
            })
            .await;
            drop(events.send(tell(connection, ConnectionEvent::Gone)));
        });
        ClientConnection { answers, unsent_bytes, room, taken: 0, reader }
    }

    /// Sends a frame.
    pub fn send(&self, frame: Bytes) {
        self.unsent_bytes.fetch_add(frame.len(), Ordering::Relaxed);
        // An error means that the client is gone.
        self.answers.send(frame).ok();
    }

    /// A frame was handed over.
    pub fn took_one(&mut self) {
        self.taken += 1;
    }

    /// Whether somebody should ask how many frames are unread.
    pub fn has_unread(&self) -> bool {
        self.taken > 0
    }

    /// Makes room for as many frames as were read meanwhile, unless the client itself does not read.
    pub fn make_room(&mut self, unread: usize) {
        if self.taken > unread && self.unsent_bytes.load(Ordering::Relaxed) < MAX_UNSENT_BYTES {
            self.room.add_permits(self.taken - unread);
            self.taken = unread;
        }
    }
}

/// Closes the connection after what was sent on it.
impl Drop for ClientConnection {
    fn drop(&mut self) {
        self.reader.abort();
    }
}

/// Reads frames until there are no more. `is_plain` is set before a word is handed over.
async fn read(
    mut input: OwnedReadHalf,
    port: Port,
    is_plain: &AtomicBool,
    room: &Semaphore,
    mut take: impl FnMut(Bytes),
) {
    let (mut splitter, mut takes_words) = (FrameSplitter::with_limit(port.max_bytes), port.takes_words);
    let mut buffer = BytesMut::with_capacity(64 * 1024);
    loop {
        let Ok(place) = room.acquire().await else { return };
        place.forget();
        let frame = loop {
            if takes_words && let Some(word) = splitter.take_word() {
                is_plain.store(true, Ordering::Relaxed);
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
        takes_words = false;
        take(frame);
    }
}

/// Writes frames until the server drops its end.
async fn write(
    mut output: OwnedWriteHalf,
    mut waiting: UnboundedReceiver<Bytes>,
    unsent_bytes: &AtomicUsize,
    is_plain: &AtomicBool,
    drained: impl Fn() -> bool,
) -> std::io::Result<()> {
    while let Some(frame) = waiting.recv().await {
        match is_plain.load(Ordering::Relaxed) {
            true => output.write_all(&frame).await?,
            false => output.write_all(&length_prefixed(&frame)).await?,
        }
        let before = unsent_bytes.fetch_sub(frame.len(), Ordering::Relaxed);
        if before >= MAX_UNSENT_BYTES && before - frame.len() < MAX_UNSENT_BYTES && !drained() {
            break;
        }
    }
    output.shutdown().await
}
