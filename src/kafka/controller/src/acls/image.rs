//! The ACLs in a metadata image.

use crate::MetadataRecord;
use ottla_collections::OrderedMap;
use ottla_security::acl::{AclBinding, Acls};
use std::sync::Arc;
use uuid::Uuid;

/// The ACLs, keyed by record ID, with an index for the authorizer.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct AclsImage {
    pub(crate) by_id: OrderedMap<Uuid, Arc<AclBinding>>,
    pub(crate) index: Acls,
}

impl AclsImage {
    /// Applies an ACL record. An image without ACLs is `None`.
    pub(crate) fn replay(image: &mut Option<Arc<AclsImage>>, record: &MetadataRecord) {
        let acls = Arc::make_mut(image.get_or_insert_default());
        match record {
            MetadataRecord::AccessControlEntry { id, acl } => {
                acls.by_id.insert(*id, acl.clone());
                acls.index.insert(acl.clone());
            }
            MetadataRecord::RemoveAccessControlEntry { id } => {
                if let Some(acl) = acls.by_id.remove(id) {
                    acls.index.remove(&acl);
                }
            }
            _ => {}
        }
        if acls.by_id.is_empty() {
            *image = None;
        }
    }

    /// Appends the records of a snapshot.
    pub(crate) fn write(&self, records: &mut Vec<MetadataRecord>) {
        records.extend(
            self.by_id.iter().map(|(id, acl)| MetadataRecord::AccessControlEntry { id: *id, acl: acl.clone() }),
        );
    }
}
