//! A cluster's ACLs: their part of the metadata image, and the requests that list and change them (`AclApis`,
//! `AclControlManager`). A server without an authorizer does not call this module.

mod changes;
mod image;
mod validation;

#[cfg(test)]
mod tests;

pub(crate) use changes::{create_acls, delete_acls};
pub(crate) use image::AclsImage;
pub use validation::{creation_result, deletion_result, error_response, validate_creations};

use crate::MetadataImage;
use ottla_security::acl::wire;
use ottla_wire::messages::{DescribeAclsRequest, DescribeAclsResponse};

/// Handles DescribeAcls.
pub fn describe_acls(image: &MetadataImage, request: &DescribeAclsRequest) -> DescribeAclsResponse {
    let filter = wire::from_describe_request(request);
    let acls: Vec<_> = image.acls().matching(&filter).map(|acl| &**acl).collect();
    DescribeAclsResponse::default().with_resources(wire::to_resources(&acls))
}
