//! Tests of the checks, limits and records of CreateAcls and DeleteAcls.

use super::{changes::MAX_RECORDS, *};
use crate::{
    MetadataRecord,
    controller::{ApiError, RandomSource},
};
use ottla_security::acl::{
    AccessControlEntry, AclBinding, AclBindingFilter, AclOperation, ResourcePattern, ResourceType,
};
use ottla_wire::{
    ErrorCode, ResponseKind,
    messages::{CreateAclsRequest, DeleteAclsRequest},
};

/// A generator whose IDs do not repeat within a test.
struct Lcg(u64);

impl RandomSource for Lcg {
    fn next_int(&mut self, bound: u32) -> u32 {
        self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
        (self.0 >> 33) as u32 % bound
    }
}

fn acl(resource_type: ResourceType, name: &str, principal: &str) -> AclBinding {
    let entry = AccessControlEntry::allow(principal, AclOperation::Read);
    AclBinding { pattern: ResourcePattern::literal(resource_type, name), entry }
}

/// Creates ACLs, and returns the number of records and each error message.
fn create(image: &mut MetadataImage, acls: &[AclBinding]) -> Result<(usize, Vec<String>), ApiError> {
    let request = CreateAclsRequest::default().with_creations(acls.iter().map(wire::to_creation).collect());
    let result = create_acls(image, &mut Lcg(image.acls().len() as u64), &request)?;
    for record in &result.records {
        assert_eq!(MetadataRecord::decode(&record.encode()).as_ref(), Ok(record));
        image.replay(0, record);
    }
    let ResponseKind::CreateAcls(response) = result.response else { panic!("wrong response") };
    let messages = response.results.iter().map(|result| result.error_message.as_deref().unwrap_or("null").to_owned());
    Ok((result.records.len(), messages.collect()))
}

#[test]
fn invalid_acls_fail_alone_and_duplicates_write_nothing() {
    let (mut image, good) = (MetadataImage::default(), acl(ResourceType::Topic, "a", "User:a"));
    let acls = [
        good.clone(),
        good.clone(),
        acl(ResourceType::Cluster, "mine", "User:a"),
        acl(ResourceType::Topic, "", "User:a"),
        acl(ResourceType::Unknown, "a", "User:a"),
        acl(ResourceType::Topic, "a", "a"),
    ];
    let (records, messages) = create(&mut image, &acls).unwrap();
    let starts = ["", "", "The only valid name", "Invalid empty", "Invalid resourceType UNKNOWN", "Could not parse"];
    assert!(messages.iter().zip(starts).all(|(message, start)| message.starts_with(start)), "{messages:?}");
    assert_eq!((records, create(&mut image, &acls[..1]).unwrap().0), (1, 0));
    let with_filter_value = [acl(ResourceType::Topic, "b", "User:a"), acl(ResourceType::Any, "a", "User:a")];
    assert_eq!(create(&mut image, &with_filter_value), Ok((0, vec!["null".to_owned(); 2])));
    let described = describe_acls(&image, &wire::to_describe_request(&AclBindingFilter::ANY));
    assert_eq!(wire::from_resources(&described.resources), [good]);
}

#[test]
fn snapshots_keep_acls_and_deletions_remove_each_once() {
    let mut image = MetadataImage::default();
    create(&mut image, &["a", "b"].map(|name| acl(ResourceType::Group, name, "User:a"))).unwrap();
    assert_eq!(MetadataImage::from_records(&image.to_records(), 0), image);
    let request = DeleteAclsRequest::default().with_filters(vec![wire::to_delete_filter(&AclBindingFilter::ANY); 2]);
    let result = delete_acls(&image, &request).unwrap();
    assert_eq!(result.records.len(), 2);
    result.records.iter().for_each(|record| image.replay(0, &MetadataRecord::decode(&record.encode()).unwrap()));
    assert_eq!(image, MetadataImage::from_records(&[], 0));
}

#[test]
fn one_request_changes_at_most_ten_thousand_acls() {
    let mut image = MetadataImage::default();
    let acls: Vec<_> = (0..=MAX_RECORDS).map(|i| acl(ResourceType::Topic, &i.to_string(), "User:a")).collect();
    assert_eq!(create(&mut image, &acls).unwrap_err().code, ErrorCode::PolicyViolation);
    create(&mut image, &acls[1..]).unwrap();
    create(&mut image, &acls[..1]).unwrap();
    let request = DeleteAclsRequest::default().with_filters(vec![wire::to_delete_filter(&AclBindingFilter::ANY)]);
    assert_eq!(delete_acls(&image, &request).unwrap_err().code, ErrorCode::InvalidRequest);
}
