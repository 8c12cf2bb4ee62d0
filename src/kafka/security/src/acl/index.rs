//! A cluster's ACLs, indexed by resource and principal.

use super::{AclBinding, AclBindingFilter, PatternType, ResourcePattern, ResourceType, WILDCARD};
use std::{
    collections::BTreeMap,
    iter,
    ops::Bound::{Included, Unbounded},
    sync::Arc,
};

/// The ACLs of one pattern, sorted, and so grouped by principal. It is never empty.
pub(super) type PatternAcls = [Arc<AclBinding>];
type ByName = BTreeMap<Arc<str>, Arc<Vec<Arc<AclBinding>>>>;

/// A set of ACLs. Clones share it until one of them changes. The cost of finding the ACLs that apply to a request grows with
/// the logarithm of its size.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Acls {
    sections: BTreeMap<(ResourceType, PatternType), Arc<ByName>>,
    len: usize,
}

impl Acls {
    /// The set without ACLs.
    pub const EMPTY: Acls = Acls { sections: BTreeMap::new(), len: 0 };

    /// The number of ACLs.
    pub fn len(&self) -> usize {
        self.len
    }

    /// Whether there are no ACLs.
    pub fn is_empty(&self) -> bool {
        self.len == 0
    }

    /// All ACLs, sorted by resource type, pattern type, name and principal.
    pub fn iter(&self) -> impl Iterator<Item = &Arc<AclBinding>> {
        self.sections.values().flat_map(|names| names.values()).flat_map(|acls| acls.iter())
    }

    /// The ACLs that a filter selects.
    pub fn matching<'a>(&'a self, filter: &'a AclBindingFilter) -> impl Iterator<Item = &'a Arc<AclBinding>> {
        self.iter().filter(|acl| filter.matches(acl))
    }

    /// The ACLs that have exactly this pattern.
    pub fn with_pattern(&self, pattern: &ResourcePattern) -> &[Arc<AclBinding>] {
        self.find_pattern(pattern.resource_type, pattern.pattern_type, &pattern.name).unwrap_or_default()
    }

    /// Whether the set contains an ACL.
    pub fn contains(&self, acl: &AclBinding) -> bool {
        position(self.with_pattern(&acl.pattern), acl).is_ok()
    }

    /// Adds an ACL, unless the set contains it.
    pub fn insert(&mut self, acl: impl Into<Arc<AclBinding>>) {
        let acl = acl.into();
        let Err(index) = position(self.with_pattern(&acl.pattern), &acl) else { return };
        let names = self.sections.entry((acl.pattern.resource_type, acl.pattern.pattern_type)).or_default();
        let acls = Arc::make_mut(names).entry(acl.pattern.name.as_str().into()).or_default();
        Arc::make_mut(acls).insert(index, acl);
        self.len += 1;
    }

    /// Removes an ACL, if the set contains it.
    pub fn remove(&mut self, acl: &AclBinding) {
        let Ok(index) = position(self.with_pattern(&acl.pattern), acl) else { return };
        let (section, name) = ((acl.pattern.resource_type, acl.pattern.pattern_type), acl.pattern.name.as_str());
        let Some(names) = self.sections.get_mut(&section).map(Arc::make_mut) else { return };
        match names.get_mut(name) {
            Some(acls) if acls.len() > 1 => drop(Arc::make_mut(acls).remove(index)),
            _ => drop(names.remove(name)),
        }
        if names.is_empty() {
            self.sections.remove(&section);
        }
        self.len -= 1;
    }

    fn find_pattern(&self, resource_type: ResourceType, pattern_type: PatternType, name: &str) -> Option<&PatternAcls> {
        Some(self.sections.get(&(resource_type, pattern_type))?.get(name)?.as_slice())
    }

    /// The ACLs of each pattern that applies to a resource: its name, its prefixes from the longest, then the wildcard.
    pub(super) fn applying_to<'a>(
        &'a self,
        resource_type: ResourceType,
        name: &'a str,
    ) -> impl Iterator<Item = &'a PatternAcls> {
        let literal = move |name| self.find_pattern(resource_type, PatternType::Literal, name);
        let prefixed = self.sections.get(&(resource_type, PatternType::Prefixed));
        let prefixed = prefixed.into_iter().flat_map(move |names| prefixes_of(names, name));
        literal(name).into_iter().chain(prefixed).chain(literal(WILDCARD))
    }

    /// The ACLs of each pattern of a resource type.
    pub(super) fn for_resource_type(&self, resource_type: ResourceType) -> impl Iterator<Item = &PatternAcls> {
        let sections = self.sections.iter().filter(move |((section_type, _), _)| *section_type == resource_type);
        sections.flat_map(|(_, names)| names.values()).map(|acls| acls.as_slice())
    }
}

impl FromIterator<AclBinding> for Acls {
    fn from_iter<I: IntoIterator<Item = AclBinding>>(bindings: I) -> Acls {
        let mut acls = Acls::default();
        bindings.into_iter().for_each(|acl| acls.insert(acl));
        acls
    }
}

fn position(acls: &PatternAcls, acl: &AclBinding) -> Result<usize, usize> {
    acls.binary_search_by(|other| other.entry.cmp(&acl.entry))
}

/// The ACLs of one pattern that name exactly this principal.
pub(super) fn acls_for_principal<'a>(acls: &'a PatternAcls, principal: &str) -> &'a PatternAcls {
    let rest = &acls[acls.partition_point(|acl| acl.entry.principal.as_str() < principal)..];
    &rest[..rest.partition_point(|acl| acl.entry.principal == principal)]
}

/// The values of the keys that are prefixes of `name`, longest first. Each round finds the greatest key that is not greater than
/// `name`. If that key is not a prefix, every remaining match is a prefix of the part that it has in common with `name`, so the
/// search continues with that part.
fn prefixes_of<'a>(names: &'a ByName, name: &'a str) -> impl Iterator<Item = &'a PatternAcls> {
    let mut rest = Some(name);
    iter::from_fn(move || {
        loop {
            let name = rest?;
            let (key, acls) = names.range::<str, _>((Unbounded, Included(name))).next_back()?;
            if name.starts_with(&**key) {
                rest = key.char_indices().next_back().map(|(last, _)| &name[..last]);
                return Some(acls.as_slice());
            }
            let shared = name.chars().zip(key.chars()).take_while(|(a, b)| a == b).map(|(a, _)| a.len_utf8()).sum();
            rest = Some(&name[..shared]);
        }
    })
}
