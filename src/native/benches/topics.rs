//! Measures how the cost of creating topics, one at a time, grows with their number. The timings are printed, not asserted.
#![allow(clippy::disallowed_methods, clippy::disallowed_types, reason = "a benchmark needs the real clock")]

use ottla_lab::{Lab, LabConfig};
use ottla_wire::{
    RequestKind, encode_request,
    messages::{CreateTopicsRequest, create_topics_request::CreatableTopic},
    topic_name,
};
use ottla_world::{Input, Time};
use std::time::Instant;

/// The same allocator as the `ottla` binary.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

/// The seconds that a cluster, set up as in `ottla serve`, takes to create topics with 3 partitions and 3 replicas.
fn create(topics: usize) -> f64 {
    let mut lab = Lab::new(LabConfig::default()).expect("the default lab is within bounds");
    lab.disable_tracing();
    lab.stop_hashing_inputs();
    lab.use_loopback_latency();
    assert!(lab.settle(), "the cluster comes up");
    let (connection, started) = (lab.connect_outside(9092), Instant::now());
    for number in 0..topics {
        let topic = CreatableTopic::default().with_name(topic_name(&format!("topic-{number}")));
        let topic = topic.with_num_partitions(3).with_replication_factor(3);
        let request = RequestKind::CreateTopics(CreateTopicsRequest::default().with_topics(vec![topic]));
        lab.send_outside(connection, encode_request(7, 0, None, &request).expect("the request is valid"));
        while !lab.take_outside().iter().any(|input| matches!(input, Input::Frame { .. })) {
            lab.step(Time::MAX);
        }
    }
    lab.run_for_ms(100);
    let seconds = started.elapsed().as_secs_f64();
    assert_eq!(lab.view().topics.len(), topics);
    seconds
}

fn main() {
    let [few, many] = [100, 1000].map(|topics| (0..5).map(|_| create(topics)).fold(f64::MAX, f64::min));
    println!("100 topics: {few:.3} s; 1,000 topics: {many:.3} s; ratio {:.1} (the fastest of 5 runs each)", many / few);
}
