//! Tests of the authorizers' rules, and of the index against a scan of all ACLs.

use super::{AclOperation::*, ResourceType::*, *};
use crate::KafkaPrincipal;
use ottla_wire::KafkaVersion;
use proptest::{prelude::*, sample::select, test_runner::RngSeed};

const HOST: &str = "127.0.0.1";

fn configure(version: KafkaVersion, settings: &[(&str, &str)]) -> Result<Option<Authorizer>, AuthorizerError> {
    Authorizer::from_settings(version, &|key| settings.iter().find(|(name, _)| *name == key).map(|(_, value)| *value))
}

fn authorizer(version: KafkaVersion, is_open: bool) -> Authorizer {
    let settings = [
        (AUTHORIZER_CLASS_NAME, AuthorizerKind::for_version(version).class_name()),
        ("super.users", "User:root; User:CN=a,O=b;"),
        ("allow.everyone.if.no.acl.found", if is_open { " TRUE" } else { "false" }),
    ];
    configure(version, &settings).unwrap().unwrap()
}

fn on_topic(name: &str, entry: AccessControlEntry) -> AclBinding {
    let pattern = match name.strip_suffix("...") {
        Some(prefix) => ResourcePattern::prefixed(Topic, prefix),
        None => ResourcePattern::literal(Topic, name),
    };
    AclBinding { pattern, entry }
}

fn allow(name: &str, operation: AclOperation) -> AclBinding {
    on_topic(name, AccessControlEntry::allow("User:ann", operation))
}

fn deny(name: &str, operation: AclOperation) -> AclBinding {
    on_topic(name, AccessControlEntry::deny("User:ann", operation))
}

fn access<'a>(principal: &'a KafkaPrincipal, operation: AclOperation, name: &'a str) -> Access<'a> {
    Access { principal, host: HOST, operation, resource_type: Topic, name }
}

#[test]
fn rules_apply_in_kafkas_order() {
    let acls = Acls::from_iter([
        allow("pay...", Read),
        deny("payroll", Read),
        deny("*", Delete),
        allow("orders", All),
        allow("log.*", AlterConfigs),
        on_topic("news", AccessControlEntry::allow(WILDCARD_PRINCIPAL, Write)),
        on_topic("far", AccessControlEntry { host: "10.0.0.1".into(), ..AccessControlEntry::allow("User:ann", Read) }),
    ]);
    let cases = [
        ("ann", Read, "payments", true),
        ("Ann", Read, "payments", false),
        ("ann", Read, "pa", false),
        ("ann", Read, "payroll", false),
        ("ann", Describe, "payroll", true),
        ("ann", Write, "orders", true),
        ("ann", Delete, "orders", false),
        ("ann", DescribeConfigs, "log.*", true),
        ("ann", Describe, "log.*", false),
        ("ann", DescribeConfigs, "log.a", false),
        ("bob", Describe, "news", true),
        ("ann", Read, "far", false),
        ("root", Delete, "orders", true),
        ("CN=a,O=b", Delete, "orders", true),
    ];
    for version in KafkaVersion::ALL {
        for (user, operation, name, expected) in cases {
            let rule =
                authorizer(version, false).authorize(&acls, &access(&KafkaPrincipal::user(user), operation, name));
            assert_eq!(rule.is_allowed(), expected, "{user} {operation} {name}: {rule}");
        }
    }
}

#[test]
fn any_acl_on_a_resource_closes_it_to_everyone_else() {
    let (acls, bob) = (Acls::from_iter([deny("pay...", Read)]), KafkaPrincipal::user("bob"));
    let decide = |name| authorizer(KafkaVersion::V4_3, true).authorize(&acls, &access(&bob, Write, name));
    assert_eq!([decide("orders"), decide("payments")], [Rule::DefaultAllow, Rule::DefaultDeny]);
}

#[test]
fn a_resource_type_is_allowed_if_an_allow_survives_the_denials() {
    let ann = KafkaPrincipal::user("ann");
    let decide = |version, is_open, acls: &[AclBinding]| {
        let acls = acls.iter().cloned().collect();
        authorizer(version, is_open).authorize_by_resource_type(&acls, &ann, HOST, Write, Topic)
    };
    let cases = [
        (vec![], false),
        (vec![allow("a", Read)], false),
        (vec![allow("a", All)], true),
        (vec![allow("a", Write), deny("a", Write)], false),
        (vec![allow("a...", Write), deny("a", Write)], true),
        (vec![allow("ab...", Write), deny("a...", All)], false),
        (vec![allow("*", Write), deny("h...", Write)], true),
        (vec![allow("a", Write), deny("*", Write)], false),
    ];
    for (acls, expected) in cases {
        assert_eq!(KafkaVersion::ALL.map(|version| decide(version, false, &acls)), [expected; 3], "{acls:?}");
    }
    assert_eq!(KafkaVersion::ALL.map(|version| decide(version, true, &[allow("*", Read)])), [true, true, false]);
}

#[test]
fn each_authorizer_has_its_own_log_line() {
    let shop = KafkaPrincipal::user("shop");
    let line = |kind| Rule::DefaultDeny.log_message(kind, &access(&shop, Describe, "orders"), "Metadata", 1);
    let rest =
        "from host = 127.0.0.1 on resource = Topic:LITERAL:orders for request = Metadata with resourceRefCount = 1";
    let standard = format!("Principal = User:shop is Denied operation = DESCRIBE {rest} based on rule DefaultDeny");
    assert_eq!(line(AuthorizerKind::Standard), standard);
    assert_eq!(line(AuthorizerKind::ZooKeeper), format!("Principal = User:shop is Denied Operation = Describe {rest}"));
}

#[test]
fn invalid_settings_are_errors() {
    let class = |kind: AuthorizerKind| (AUTHORIZER_CLASS_NAME, kind.class_name());
    let (standard, zookeeper) = (class(AuthorizerKind::Standard), class(AuthorizerKind::ZooKeeper));
    assert_eq!(configure(KafkaVersion::V4_3, &[(AUTHORIZER_CLASS_NAME, " ")]), Ok(None));
    assert!(configure(KafkaVersion::V4_3, &[zookeeper]).unwrap_err().hint().contains(standard.1));
    let untyped = configure(KafkaVersion::V4_3, &[standard, ("super.users", "admin")]);
    assert_eq!(untyped, Err(AuthorizerError::InvalidSuperUser("admin".into())));
    let yes = ("allow.everyone.if.no.acl.found", "yes");
    assert!(!configure(KafkaVersion::V4_3, &[standard, yes]).unwrap().unwrap().allows_everyone_if_no_acl_found());
    assert_eq!(configure(KafkaVersion::V3_9, &[zookeeper, yes]), Err(AuthorizerError::InvalidBoolean("yes".into())));
}

#[test]
fn filters_select_by_pattern_type() {
    let acls = Acls::from_iter(["pay", "pay...", "p...", "*", "payroll"].map(|name| allow(name, Read)));
    let count = |pattern_type| {
        let pattern = ResourcePatternFilter { resource_type: Topic, name: Some("pay".into()), pattern_type };
        acls.matching(&AclBindingFilter { pattern, entry: AccessControlEntryFilter::ANY }).count()
    };
    assert_eq!(
        [PatternType::Literal, PatternType::Prefixed, PatternType::Any, PatternType::Match].map(count),
        [1, 1, 2, 4]
    );
}

#[test]
fn names_and_codes_match_kafka() {
    assert_eq!(AclOperation::from_pascal_name("describeCONFIGS").code(), 10);
    assert_eq!(AclOperation::from_pascal_name("DESCRIBE_CONFIGS"), AclOperation::Unknown);
    assert_eq!([-1, 16].map(AclOperation::from_code), [AclOperation::Unknown; 2]);
    assert_eq!(ResourceType::from_code(5).pascal_name(), "TransactionalId");
}

fn any_acl() -> impl Strategy<Value = AclBinding> {
    let pattern = (2..4i8, "[abé]{1,3}|\\*", 3..5i8);
    let entry = (select(&["User:a", "User:ab", "User:*"]), select(&["*", HOST, "::1"]), select(&[2i8, 3, 8]), 2..4i8);
    (pattern, entry).prop_map(|(p, e)| AclBinding {
        pattern: ResourcePattern::from_codes(p.0, &p.1, p.2),
        entry: AccessControlEntry::from_codes(e.0, e.1, e.2, e.3),
    })
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(52), ..ProptestConfig::default() })]

    #[test]
    fn the_index_decides_like_a_scan(
        mut all in prop::collection::vec(any_acl(), 0..60),
        names in prop::collection::vec("[abé*]{0,4}", 12),
        is_open: bool,
    ) {
        let mut acls: Acls = all.iter().cloned().collect();
        let removed = all.split_off(all.len() * 2 / 3);
        removed.iter().for_each(|acl| acls.remove(acl));
        all.retain(|acl| !removed.contains(acl));
        prop_assert_eq!(&acls, &all.iter().rev().cloned().collect());
        let (authorizer, user) = (authorizer(KafkaVersion::V4_3, is_open), KafkaPrincipal::user("a"));
        for access in names.iter().flat_map(|name| [Read, Describe].map(|operation| access(&user, operation, name))) {
            let applying: Vec<_> = all.iter().filter(|acl| access.mismatches(acl).is_empty()).collect();
            let is_open = is_open && !all.iter().any(|acl| acl.pattern.matches(Topic, access.name));
            let expected = is_open || (!applying.is_empty() && applying.iter().all(|acl| acl.is_allow()));
            let rule = authorizer.authorize(&acls, &access);
            prop_assert_eq!(rule.is_allowed(), expected);
            if let Rule::Acl(acl) = rule {
                prop_assert!(applying.contains(&&*acl));
            }
        }
    }
}
