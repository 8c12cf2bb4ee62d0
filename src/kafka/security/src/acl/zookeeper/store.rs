//! A cache of the ACLs in ZooKeeper, and the changes that are being written to it.

use super::znodes::{self, STORES};
use crate::acl::{AccessControlEntry, AclBinding, AclBindingFilter, Acls, PatternType, ResourcePattern, ResourceType};
use ottla_wire::KafkaVersion;
use ottla_zookeeper::{Answer, CreateMode, Request, ZkError, check_path, child_of};
use std::{
    collections::{BTreeMap, BTreeSet, VecDeque},
    mem::take,
};

/// How often a write is repeated after another writer has changed the znode (`AclAuthorizer.maxUpdateRetries`).
const MAX_RETRIES: u8 = 10;

type Entries = BTreeSet<AccessControlEntry>;

/// A change to the ACLs.
#[derive(Clone, Debug)]
pub enum AclChange {
    /// Adds ACLs, which must be [storable](super::is_storable).
    Create(Vec<AclBinding>),
    /// Removes the ACLs that the filters select.
    Delete(Vec<AclBindingFilter>),
}

/// The result of a change.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ChangeOutcome {
    /// The patterns whose znodes could not be written.
    pub failed: BTreeSet<ResourcePattern>,
    /// The ACLs that were selected for removal, each with the index of the first filter that selected it.
    pub deleted: BTreeMap<AclBinding, usize>,
}

/// Why the store sent a request. The owner returns it with the response.
#[derive(Clone, Debug)]
pub struct Purpose(Step);

#[derive(Clone, Debug)]
enum Step {
    CreateParent,
    ListPatterns(String),
    ReadPattern(ResourcePattern),
    ListNotifications(&'static str),
    ReadNotification,
    ReadForUpdate(ResourcePattern),
    Write(ResourcePattern, Entries),
}

/// A change in progress, which updates one pattern at a time.
#[derive(Clone, Debug)]
struct Update {
    change: AclChange,
    /// The patterns that remain. The first is being updated.
    patterns: BTreeSet<ResourcePattern>,
    retries: u8,
    outcome: ChangeOutcome,
}

/// The ACLs in ZooKeeper. The owner sends what [`take_requests`](Self::take_requests) returns on its session, in order.
#[derive(Clone, Debug)]
pub struct ZkAclStore {
    version: KafkaVersion,
    acls: Acls,
    requests: Vec<(Purpose, Request)>,
    /// The number of unanswered requests that fill the cache.
    pending_reads: usize,
    is_loaded: bool,
    /// The notifications that this session has seen, by parent.
    notifications: BTreeMap<&'static str, BTreeSet<String>>,
    changed: Vec<ResourcePattern>,
    queue: VecDeque<AclChange>,
    update: Option<Update>,
    outcomes: VecDeque<ChangeOutcome>,
}

impl ZkAclStore {
    /// Creates a store and starts to load it.
    pub fn new(version: KafkaVersion) -> ZkAclStore {
        let mut store = ZkAclStore {
            version,
            acls: Acls::EMPTY,
            requests: Vec::new(),
            pending_reads: 0,
            is_loaded: false,
            notifications: BTreeMap::new(),
            changed: Vec::new(),
            queue: VecDeque::new(),
            update: None,
            outcomes: VecDeque::new(),
        };
        store.restart();
        store
    }

    /// Reads everything again and resumes the current change, after the previous session has ended with its requests and
    /// watches. The cache stays in use meanwhile.
    pub fn restart(&mut self) {
        (self.requests, self.pending_reads, self.notifications) = Default::default();
        znodes::create_parents(self.version).for_each(|request| self.read(Step::CreateParent, request));
        // The watches come first, so that no change falls between them and the reads.
        STORES.iter().for_each(|(_, _, changes)| self.handle_watch(changes));
        for path in znodes::type_paths(self.version) {
            self.read(Step::ListPatterns(path.clone()), Request::children(path, false));
        }
        self.advance();
    }

    /// The cached ACLs.
    pub fn acls(&self) -> &Acls {
        &self.acls
    }

    /// Whether every ACL has been read at least once.
    pub fn is_loaded(&self) -> bool {
        self.is_loaded
    }

    /// Takes the requests to send.
    pub fn take_requests(&mut self) -> Vec<(Purpose, Request)> {
        take(&mut self.requests)
    }

    /// Takes the patterns whose cached ACLs have changed.
    pub fn take_changed(&mut self) -> Vec<ResourcePattern> {
        take(&mut self.changed)
    }

    /// Queues a change. Changes run one at a time, once the store is loaded.
    pub fn submit(&mut self, change: AclChange) {
        self.queue.push_back(change);
        if self.update.is_none() {
            self.advance();
        }
    }

    /// Takes the outcome of the oldest finished change.
    pub fn take_outcome(&mut self) -> Option<ChangeOutcome> {
        self.outcomes.pop_front()
    }

    /// Handles a watch event. Events for other znodes are ignored.
    pub fn handle_watch(&mut self, path: &str) {
        if let Some((_, _, changes)) = STORES.iter().find(|(_, _, changes)| *changes == path) {
            self.read(Step::ListNotifications(changes), Request::children(path, true));
        }
    }

    /// Handles a response. The owner repeats a request that failed with `ConnectionLoss`, or gives up.
    pub fn handle_response(&mut self, Purpose(step): Purpose, result: Result<Answer, ZkError>) {
        let is_written = matches!(&result, Ok(Answer::Multi(parts)) if parts.iter().all(Result::is_ok));
        let (data, version, names) = match result {
            Ok(Answer::Data { data, stat }) => (data.unwrap_or_default(), Some(stat.version), Vec::new()),
            Ok(Answer::Children { names, .. }) => (Default::default(), None, names),
            _ => Default::default(),
        };
        match step {
            Step::ReadForUpdate(pattern) => return self.write(pattern, znodes::decode_entries(&data), version),
            Step::Write(pattern, entries) if is_written => return self.finish_pattern(pattern, entries),
            Step::Write(pattern, _) => return self.retry(pattern),
            Step::CreateParent => {}
            Step::ListPatterns(parent) => self.read_patterns(&parent, &names),
            Step::ReadPattern(pattern) => self.cache(pattern, znodes::decode_entries(&data)),
            Step::ListNotifications(parent) => self.read_notifications(parent, names.into_iter().collect()),
            Step::ReadNotification => {
                znodes::parse_notification(&data).into_iter().for_each(|pattern| self.read_pattern(pattern))
            }
        }
        self.pending_reads -= 1;
        if self.pending_reads == 0 && !self.is_loaded {
            self.is_loaded = true;
            self.advance();
        }
    }

    fn read(&mut self, step: Step, request: Request) {
        self.pending_reads += 1;
        self.requests.push((Purpose(step), request));
    }

    fn read_pattern(&mut self, pattern: ResourcePattern) {
        let path = znodes::path_of(&pattern);
        if check_path(&path).is_ok() {
            self.read(Step::ReadPattern(pattern), Request::get(path, false));
        }
    }

    /// Reads the listed patterns, and those in the cache, whose znodes may have been deleted.
    fn read_patterns(&mut self, parent: &str, names: &[String]) {
        let listed = names.iter().map(|name| child_of(parent, name));
        let cached = self.acls.iter().map(|acl| znodes::path_of(&acl.pattern)).filter(|path| path.starts_with(parent));
        let paths: BTreeSet<String> = listed.chain(cached).collect();
        paths.iter().filter_map(|path| znodes::pattern_at(path)).for_each(|pattern| self.read_pattern(pattern));
    }

    /// Reads the new notifications. Those in a session's first listing are skipped, because all patterns are read after it.
    fn read_notifications(&mut self, parent: &'static str, names: BTreeSet<String>) {
        if let Some(seen) = self.notifications.remove(parent) {
            for name in names.difference(&seen) {
                self.read(Step::ReadNotification, Request::get(child_of(parent, name), false));
            }
        }
        self.notifications.insert(parent, names);
    }

    fn cache(&mut self, pattern: ResourcePattern, entries: Entries) {
        let old = self.acls.with_pattern(&pattern).to_vec();
        if !old.iter().map(|acl| &acl.entry).eq(&entries) {
            old.iter().for_each(|acl| self.acls.remove(acl));
            entries.into_iter().for_each(|entry| self.acls.insert(AclBinding { pattern: pattern.clone(), entry }));
            self.changed.push(pattern);
        }
    }

    /// Reads the next pattern to update, which may belong to the next change.
    fn advance(&mut self) {
        while self.is_loaded {
            let Some(update) = &mut self.update else {
                let Some(change) = self.queue.pop_front() else { return };
                let patterns = affected_patterns(&self.acls, &change);
                self.update = Some(Update { change, patterns, retries: 0, outcome: ChangeOutcome::default() });
                continue;
            };
            match update.patterns.first().map(|pattern| (pattern.clone(), znodes::path_of(pattern))) {
                Some((pattern, path)) if check_path(&path).is_ok() => {
                    return self.requests.push((Purpose(Step::ReadForUpdate(pattern)), Request::get(path, false)));
                }
                Some(_) => update.outcome.failed.extend(update.patterns.pop_first()),
                None => self.outcomes.extend(self.update.take().map(|update| update.outcome)),
            }
        }
    }

    /// Writes a pattern's new entries, on condition that its znode still has `version`, or still does not exist.
    fn write(&mut self, pattern: ResourcePattern, old: Entries, version: Option<i32>) {
        let Some(Update { change, outcome, .. }) = &mut self.update else { return };
        let mut entries = old.clone();
        match change {
            AclChange::Create(acls) => {
                entries.extend(acls.iter().filter(|acl| acl.pattern == pattern).map(|acl| acl.entry.clone()));
            }
            AclChange::Delete(filters) => entries.retain(|entry| {
                let acl = AclBinding { pattern: pattern.clone(), entry: entry.clone() };
                let filter = filters.iter().position(|filter| filter.matches(&acl));
                outcome.deleted.extend(filter.map(|index| (acl, index)));
                filter.is_none()
            }),
        }
        let (path, data) = (znodes::path_of(&pattern), znodes::encode_entries(self.version, &entries));
        let write = match version {
            _ if entries == old => return self.finish_pattern(pattern, entries),
            Some(version) if entries.is_empty() => Request::delete(path, version),
            Some(version) => Request::set(path, data, version),
            None => Request::create(path, Some(data.into()), CreateMode::Persistent),
        };
        // One transaction, so that a writer that dies cannot leave a change without its notification.
        let request = Request::Multi(vec![write, znodes::notification_request(&pattern)]);
        self.requests.push((Purpose(Step::Write(pattern, entries)), request));
    }

    fn finish_pattern(&mut self, pattern: ResourcePattern, entries: Entries) {
        if let Some(update) = &mut self.update {
            update.patterns.remove(&pattern);
            update.retries = 0;
        }
        self.cache(pattern, entries);
        self.advance();
    }

    fn retry(&mut self, pattern: ResourcePattern) {
        let Some(update) = &mut self.update else { return };
        update.retries += 1;
        if update.retries > MAX_RETRIES {
            update.patterns.remove(&pattern);
            update.outcome.failed.insert(pattern);
            update.retries = 0;
        }
        self.advance();
    }
}

/// The patterns that a change may alter. A filter with an exact name also covers patterns that are not in the cache yet.
fn affected_patterns(acls: &Acls, change: &AclChange) -> BTreeSet<ResourcePattern> {
    let filters = match change {
        AclChange::Create(acls) => return acls.iter().map(|acl| acl.pattern.clone()).collect(),
        AclChange::Delete(filters) => filters.iter().map(|filter| &filter.pattern),
    };
    let mut patterns = BTreeSet::new();
    for filter in filters {
        let is_exact = filter.resource_type > ResourceType::Any && filter.pattern_type != PatternType::Match;
        let named = filter.name.iter().filter(|_| is_exact).flat_map(|name| {
            [
                ResourcePattern::literal(filter.resource_type, name),
                ResourcePattern::prefixed(filter.resource_type, name),
            ]
        });
        patterns.extend(named.filter(|pattern| filter.matches(pattern)));
        patterns.extend(acls.iter().map(|acl| &acl.pattern).filter(|pattern| filter.matches(pattern)).cloned());
    }
    patterns
}
