//! Encodes and decodes streams group records in Kafka's format (`StreamsGroup…Key` and `…Value`).

use super::tasks::{self, Role, Task, TaskEpochs, Tasks};
use crate::group::{
    codec::{
        RecordError, get_compact_string, get_i8, get_i16, get_i32, get_i64, get_list, get_string, get_tag_0, get_tags,
        put_compact_string, put_list, put_string, put_tag_0, put_tags,
    },
    consumer::record::{MemberState, get_target_epoch, put_target_epoch},
};
use bytes::{BufMut, Bytes, BytesMut};
use ottla_wire::streams::{Assignment, MemberMetadata, Topology};

const GROUP: i16 = 17;
const MEMBER: i16 = 19;
const TARGET_EPOCH: i16 = 20;
const TARGET: i16 = 21;
const CURRENT: i16 = 22;
const TOPOLOGY: i16 = 23;

/// The only key in `lastAssignmentConfigs`.
const STANDBY_REPLICAS: &str = "num.standby.replicas";

/// The roles of a current assignment's task lists. The third list is for warm-up tasks, and is always empty.
const LISTS: [Option<Role>; 3] = [Some(Role::Active), Some(Role::Standby), None];

/// The group epoch and the inputs that its assignment depends on (`StreamsGroupMetadataValue`).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct GroupMetadata {
    pub(super) epoch: i32,
    pub(super) metadata_hash: i64,
    /// The topology epoch, if all its topics exist with the right partition counts.
    pub(super) validated_topology_epoch: Option<i32>,
    pub(super) standby_replicas: i32,
}

/// A member's current assignment (`StreamsGroupCurrentMemberAssignmentValue`).
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct CurrentAssignment {
    pub(super) epoch: i32,
    pub(super) previous_epoch: i32,
    pub(super) state: MemberState,
    pub(super) assigned: TaskEpochs,
    pub(super) revoking: TaskEpochs,
}

/// A streams group record. A `None` value is a tombstone.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum StreamsRecord {
    Group(Option<GroupMetadata>),
    Topology(Option<Topology>),
    Member(String, Option<MemberMetadata>),
    /// The epoch and timestamp of the target assignment.
    TargetEpoch(Option<(i32, i64)>),
    Target(String, Option<Tasks>),
    Current(String, Option<CurrentAssignment>),
}

impl StreamsRecord {
    /// Whether keys of this type belong to streams groups.
    pub(crate) fn has(key_type: i16) -> bool {
        matches!(key_type, GROUP | MEMBER..=TOPOLOGY)
    }

    pub(crate) fn key_type(&self) -> i16 {
        match self {
            Self::Group(_) => GROUP,
            Self::Topology(_) => TOPOLOGY,
            Self::Member(..) => MEMBER,
            Self::TargetEpoch(_) => TARGET_EPOCH,
            Self::Target(..) => TARGET,
            Self::Current(..) => CURRENT,
        }
    }

    pub(crate) fn is_tombstone(&self) -> bool {
        matches!(self, Self::Group(None) | Self::Topology(None) | Self::TargetEpoch(None))
            || matches!(self, Self::Member(_, None) | Self::Target(_, None) | Self::Current(_, None))
    }

    /// Appends the rest of the key after its type and group ID, and returns the value.
    pub(crate) fn encode(&self, key: &mut BytesMut) -> Option<Bytes> {
        if let Self::Member(id, _) | Self::Target(id, _) | Self::Current(id, _) = self {
            put_string(key, id);
        }
        let mut out = BytesMut::new();
        // All these values have only version 0.
        out.put_i16(0);
        match self {
            Self::Group(value) => value.as_ref()?.put(&mut out),
            Self::Topology(value) => value.as_ref()?.encode(&mut out),
            Self::Member(_, value) => value.as_ref()?.encode(&mut out),
            Self::TargetEpoch(value) => put_target_epoch(&mut out, (*value)?),
            Self::Target(_, value) => tasks::to_lists(value.as_ref()?).encode(&mut out),
            Self::Current(_, value) => value.as_ref()?.put(&mut out),
        }
        Some(out.freeze())
    }

    /// Decodes a record. The caller has already read the type and group ID from `key`.
    pub(crate) fn decode(key_type: i16, key: &mut Bytes, value: Option<&Bytes>) -> Result<Self, RecordError> {
        let mut value = value.cloned();
        if let Some(version) = value.as_mut().map(get_i16).transpose()?.filter(|version| *version != 0) {
            return Err(RecordError::UnknownVersion(version));
        }
        Ok(match key_type {
            GROUP => Self::Group(value.as_mut().map(GroupMetadata::get).transpose()?),
            TOPOLOGY => Self::Topology(value.as_deref().map(Topology::decode).transpose()?),
            MEMBER => Self::Member(get_string(key)?, value.as_deref().map(MemberMetadata::decode).transpose()?),
            TARGET_EPOCH => Self::TargetEpoch(value.as_mut().map(get_target_epoch).transpose()?),
            TARGET => {
                let lists = value.as_deref().map(Assignment::decode).transpose()?;
                let tasks = lists.map(|lists| tasks::from_lists(&lists.active_tasks, &lists.standby_tasks));
                Self::Target(get_string(key)?, tasks)
            }
            CURRENT => Self::Current(get_string(key)?, value.as_mut().map(CurrentAssignment::get).transpose()?),
            other => return Err(RecordError::UnknownKey(other)),
        })
    }
}

impl GroupMetadata {
    fn put(&self, out: &mut BytesMut) {
        out.put_i32(self.epoch);
        out.put_i64(self.metadata_hash);
        let mut configs = BytesMut::new();
        put_list(&mut configs, [self.standby_replicas].iter(), |out, count| {
            put_compact_string(out, STANDBY_REPLICAS);
            put_compact_string(out, &count.to_string());
            put_tag_0(out, None);
        });
        let validated = self.validated_topology_epoch.map(i32::to_be_bytes);
        put_tags(out, &[validated.as_ref().map(|epoch| &epoch[..]), Some(&configs)]);
    }

    fn get(from: &mut Bytes) -> Result<GroupMetadata, RecordError> {
        let (epoch, metadata_hash) = (get_i32(from)?, get_i64(from)?);
        let [mut validated, configs] = get_tags(from)?;
        let validated_topology_epoch = validated.as_mut().map(get_i32).transpose()?;
        let get_config =
            |from: &mut Bytes| Ok((get_compact_string(from)?, get_compact_string(from)?, get_tag_0(from)?));
        let configs = configs.map(|mut field| get_list(&mut field, get_config)).transpose()?;
        let config = configs.iter().flatten().find(|(key, ..)| key == STANDBY_REPLICAS);
        let standby_replicas = config.and_then(|(_, value, _)| value.parse().ok()).unwrap_or(0);
        Ok(GroupMetadata { epoch, metadata_hash, validated_topology_epoch, standby_replicas })
    }
}

impl CurrentAssignment {
    fn put(&self, out: &mut BytesMut) {
        out.put_i32(self.epoch);
        out.put_i32(self.previous_epoch);
        // Streams groups number the member states from 1, and consumer groups from 0.
        out.put_i8(self.state.number() + 1);
        put_tasks(out, &self.assigned);
        put_tasks(out, &self.revoking);
        put_tag_0(out, None);
    }

    fn get(from: &mut Bytes) -> Result<CurrentAssignment, RecordError> {
        let (epoch, previous_epoch) = (get_i32(from)?, get_i32(from)?);
        let state = MemberState::from_number(get_i8(from)?.saturating_sub(1))?;
        Ok(CurrentAssignment { epoch, previous_epoch, state, assigned: get_tasks(from)?, revoking: get_tasks(from)? })
    }
}

fn put_tasks(out: &mut BytesMut, tasks: &TaskEpochs) {
    for role in LISTS {
        let tasks: Vec<_> = tasks.iter().filter(|(task, _)| Some(task.role) == role).collect();
        let by_subtopology: Vec<_> = tasks.chunk_by(|(a, _), (b, _)| a.subtopology == b.subtopology).collect();
        put_list(out, by_subtopology.into_iter(), |out, tasks| {
            put_compact_string(out, &tasks[0].0.subtopology);
            put_list(out, tasks.iter(), |out, (task, _)| out.put_i32(task.partition));
            let mut epochs = BytesMut::new();
            put_list(&mut epochs, tasks.iter(), |out, (_, epoch)| out.put_i32(**epoch));
            put_tag_0(out, (role == Some(Role::Active)).then_some(&epochs));
        });
    }
}

fn get_tasks(from: &mut Bytes) -> Result<TaskEpochs, RecordError> {
    let mut tasks = TaskEpochs::new();
    for role in LISTS {
        get_list(from, |from| {
            let (subtopology, partitions) = (get_compact_string(from)?, get_list(from, get_i32)?);
            let epochs = get_tag_0(from)?.map(|mut field| get_list(&mut field, get_i32)).transpose()?;
            let epochs = epochs.into_iter().flatten().chain(std::iter::repeat(0));
            let task = |partition| Some(Task { role: role?, subtopology: subtopology.clone(), partition });
            tasks.extend(partitions.into_iter().filter_map(task).zip(epochs));
            Ok(())
        })?;
    }
    Ok(tasks)
}
