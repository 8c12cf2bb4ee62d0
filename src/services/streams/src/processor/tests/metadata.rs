//! The internal topics of a topology, and invalid topologies.

use super::*;

#[test]
fn changelog_topics_have_the_policy_and_retention_of_their_stores() {
    let mut topics = Vec::new();
    for topology in [count(), sessions(), suppressed(), outer_join()] {
        for topic in &topology.subtopologies()[0].changelog_topics {
            let values: Vec<&str> = topic.configs.iter().map(|(_, value)| value.as_str()).collect();
            topics.push(format!("{} {}", topic.name, values.join(" ")));
        }
    }
    let expected = [
        "app-counts-changelog compact CreateTime",
        "app-counts-changelog compact,delete CreateTime 86400025",
        "app-counts-changelog compact,delete CreateTime 86400015",
        "app-KTABLE-SUPPRESS-STATE-STORE-0000000005-changelog compact CreateTime",
        "app-j-outer-this-join-store-changelog delete CreateTime 86400015",
        "app-j-outer-other-join-store-changelog delete CreateTime 86400015",
        "app-j-outer-shared-join-store-changelog compact CreateTime",
    ];
    assert_eq!(topics, expected);
}

#[test]
fn joins_that_share_a_table_form_one_copartition_group() {
    let topology = topology(|left, right| {
        let table = right.to_table(Materialized::default());
        let [_, joined] = ["x", "y"].map(|name| {
            let repartitioned = left.repartition(Repartitioned::named(name).with_number_of_partitions(4));
            repartitioned.join_table(&table, JoinType::Inner, concat)
        });
        joined
    });
    let [first, second] = topology.subtopologies() else { panic!("{topology:?}") };
    assert!(first.copartition_groups.is_empty());
    assert_eq!(first.repartition_sink_topics, ["app-x-repartition", "app-y-repartition"]);
    assert_eq!(second.copartition_groups, [["right", "app-x-repartition", "app-y-repartition"]]);
    assert_eq!(second.repartition_source_topics[0].partitions, Some(4));
    let operators: Vec<_> = topology.rows().iter().map(|row| row.operators.join(" ")).collect();
    assert_eq!(operators, ["repartition", "toTable join"]);
}

#[test]
fn default_serdes_apply_where_the_topology_has_none() {
    let topology = count().with_default_serdes(Serde::String, Serde::Long);
    let error = Harness::new(&topology, 0).pipe(&("left", record("a", "x", 0))).unwrap_err();
    assert!(error.to_string().ends_with("LongDeserializer is not 8"), "{error}");
}

#[test]
fn build_reports_an_invalid_topology() {
    let error = |define: fn(&StreamsBuilder, KTable) -> KTable| {
        let builder = StreamsBuilder::new();
        define(&builder, builder.table("in", Consumed::default(), Materialized::named("rows")));
        builder.build().unwrap_err().to_string()
    };
    assert!(error(|builder, _| builder.table("in", Consumed::default(), Options::default())).contains("Topic in has"));
    assert!(error(|_, table| table.to_stream().to_table(Materialized::named("rows"))).ends_with("the name rows"));
    assert!(error(|_, table| table.suppress_until_window_closes()).contains("windowed computations"));
}
