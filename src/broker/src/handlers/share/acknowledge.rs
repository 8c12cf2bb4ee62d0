//! What members say of records, in ShareAcknowledge and along with ShareFetch (`KafkaApis.handleAcknowledgements`). Serves both; invariant: a
//! partition's part is refused or kept as a whole, whatever becomes of the others.

use super::waiting::{AcknowledgeStatus, Kind, ShareRequest};
use crate::{
    connections::RequestId,
    node::Broker,
    replica::TopicIdPartition,
    share::{
        Refusal, ShareKey,
        partition::Acknowledgement,
        session::{INITIAL_EPOCH, Member},
    },
};
use ottla_wire::{
    ErrorCode, ResponseKind,
    later::IS_RENEW_ACK,
    messages::{ShareAcknowledgeRequest, ShareAcknowledgeResponse},
};
use ottla_world::Context;
use std::collections::BTreeMap;

const RENEW: i8 = 4;

/// Acknowledgements by partition.
pub(super) type Acknowledgements = Vec<(TopicIdPartition, Vec<Acknowledgement>)>;

impl Broker {
    pub(crate) fn share_acknowledge(
        &mut self,
        cx: &mut Context<'_>,
        id: RequestId,
        version: i16,
        request: &ShareAcknowledgeRequest,
    ) {
        let refuse = |refusal: Refusal| {
            let response = ShareAcknowledgeResponse::default().with_error_code(refusal.error.code());
            ResponseKind::ShareAcknowledge(response)
        };
        let epoch = request.share_session_epoch;
        let member = member_of(request.group_id.as_ref().map(|id| id.as_str()), request.member_id.as_deref());
        let member = member.and_then(|member| {
            if epoch == INITIAL_EPOCH {
                return Err(ErrorCode::InvalidShareSessionEpoch.into());
            }
            self.shares.sessions.go_on(&member, epoch)?;
            Ok(member)
        });
        let member = match member {
            Ok(member) => member,
            Err(refusal) => return self.respond(cx, id, refuse(refusal)),
        };
        let mut words = Acknowledgements::new();
        for topic in &request.topics {
            for partition in &topic.partitions {
                let said = partition.acknowledgement_batches.iter().map(|batch| Acknowledgement {
                    first: batch.first_offset,
                    last: batch.last_offset,
                    types: batch.acknowledge_types.clone(),
                });
                words.push(((topic.topic_id, partition.partition_index), said.collect()));
            }
        }
        let renews = version >= 2 && IS_RENEW_ACK.get(&request.unknown_tagged_fields) != 0;
        let said = self.take_words(cx, &member, words, renews);
        let kind = Kind::Acknowledge;
        let request = ShareRequest { kind, version, member, epoch, said, fetch: None, found: BTreeMap::new() };
        self.try_share_request(cx, id, request);
    }

    /// Takes acknowledgements; what becomes of each partition's.
    pub(super) fn take_words(
        &mut self,
        cx: &mut Context<'_>,
        member: &Member,
        words: Acknowledgements,
        renews: bool,
    ) -> BTreeMap<TopicIdPartition, AcknowledgeStatus> {
        let mut all = BTreeMap::new();
        for (place, said) in words.into_iter().filter(|(_, said)| !said.is_empty()) {
            let taken = self.take_word(cx, member, place, &said, renews);
            all.insert(place, taken.unwrap_or_else(|refusal| AcknowledgeStatus::Done(Some(refusal))));
        }
        all
    }

    fn take_word(
        &mut self,
        cx: &mut Context<'_>,
        member: &Member,
        place: TopicIdPartition,
        said: &[Acknowledgement],
        renews: bool,
    ) -> Result<AcknowledgeStatus, Refusal> {
        if !is_valid(said, renews) {
            return Err(ErrorCode::InvalidRequest.into());
        }
        if self.image.topic_by_id(place.0).is_none() {
            return Err(ErrorCode::UnknownTopicId.into());
        }
        let key = ShareKey::new(&member.group, place);
        let (now, write) = (cx.now(), self.shares.partitions.next_write());
        let rules = self.share_config(&key.group).rules();
        let partition = self.shares.partitions.ready(&key).ok_or(ErrorCode::UnknownTopicOrPartition)?;
        let changed = partition.acknowledge(&member.id, said, (&rules, now, write))?;
        if changed.is_empty() {
            return Ok(AcknowledgeStatus::Done(None));
        }
        self.keep_changes(now, &key, write, changed);
        Ok(AcknowledgeStatus::Writing(write))
    }
}

/// Who asks; both names have to be there.
pub(super) fn member_of(group: Option<&str>, id: Option<&str>) -> Result<Member, Refusal> {
    let invalid = |what: &str| Refusal::new(ErrorCode::InvalidRequest, format!("Invalid {what} id in the request."));
    let group = group.ok_or_else(|| invalid("group"))?;
    let id = id.filter(|id| !id.is_empty() && id.len() <= 36).ok_or_else(|| invalid("member"))?;
    Ok(Member { group: group.to_owned(), id: id.to_owned() })
}

/// Whether acknowledgements stand in order and say something of each record (`validateAcknowledgementBatches`).
fn is_valid(said: &[Acknowledgement], renews: bool) -> bool {
    let mut before = -1;
    said.iter().all(|said| {
        let in_order = said.first > before && said.last >= said.first;
        before = said.last;
        let count = said.last.saturating_sub(said.first).saturating_add(1);
        let max = if renews { RENEW } else { RENEW - 1 };
        in_order
            && (said.types.len() == 1 || said.types.len() as i64 == count)
            && said.types.iter().all(|kind| (0..=max).contains(kind))
    })
}
