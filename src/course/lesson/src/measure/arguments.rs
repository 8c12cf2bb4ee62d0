//! The arguments of a measure, by name.

/// One field for each parameter name in the measures' syntax, such as `TOPIC` in `leader TOPIC [PARTITION]`.
/// A field is empty if the measure has no such parameter, or if the argument is omitted.
pub(super) struct Arguments<'a> {
    pub(super) class: &'a str,
    pub(super) client: &'a str,
    pub(super) config: &'a str,
    pub(super) connector: &'a str,
    pub(super) field: &'a str,
    pub(super) group: &'a str,
    pub(super) index: &'a str,
    pub(super) input: &'a str,
    pub(super) key: &'a str,
    pub(super) name: &'a str,
    pub(super) node: &'a str,
    pub(super) number: &'a str,
    pub(super) offset: &'a str,
    pub(super) order: &'a str,
    pub(super) partition: &'a str,
    pub(super) path: &'a str,
    pub(super) start: &'a str,
    pub(super) topic: &'a str,
    pub(super) value: &'a str,
}

impl<'a> Arguments<'a> {
    /// Matches `words` with `syntax` by position. Both start with the measure's name.
    pub(super) fn new(syntax: &str, words: &'a [String]) -> Arguments<'a> {
        let get = |parameter: &str| {
            let position = syntax.split(' ').position(|word| word.trim_matches(['[', ']']) == parameter);
            position.and_then(|position| words.get(position)).map_or("", String::as_str)
        };
        Arguments {
            class: get("CLASS"),
            client: get("CLIENT"),
            config: get("CONFIG"),
            connector: get("CONNECTOR"),
            field: get("FIELD"),
            group: get("GROUP"),
            index: get("INDEX"),
            input: get("INPUT"),
            key: get("KEY"),
            name: get("NAME"),
            node: get("NODE"),
            number: get("NUMBER"),
            offset: get("OFFSET"),
            order: get("ORDER"),
            partition: get("PARTITION"),
            path: get("PATH"),
            start: get("START"),
            topic: get("TOPIC"),
            value: get("VALUE"),
        }
    }
}
