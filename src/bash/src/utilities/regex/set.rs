//! Sets of characters: `[a-z_]`, `[[:digit:]]`, `\w`. Serves regular expressions and `tr`; invariant: classes know the letters of all
//! languages, digits are 0 to 9.

/// A class of characters.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[allow(missing_docs, reason = "the names are POSIX'")]
pub enum Class {
    Alnum,
    Alpha,
    Blank,
    Cntrl,
    Digit,
    Graph,
    Lower,
    Print,
    Punct,
    Space,
    Upper,
    Xdigit,
    /// `\w`
    Word,
}

const NAMES: [(&str, Class); 12] = [
    ("alnum", Class::Alnum),
    ("alpha", Class::Alpha),
    ("blank", Class::Blank),
    ("cntrl", Class::Cntrl),
    ("digit", Class::Digit),
    ("graph", Class::Graph),
    ("lower", Class::Lower),
    ("print", Class::Print),
    ("punct", Class::Punct),
    ("space", Class::Space),
    ("upper", Class::Upper),
    ("xdigit", Class::Xdigit),
];

impl Class {
    /// The class of `[:name:]`.
    pub fn named(name: &str) -> Option<Class> {
        NAMES.iter().find(|(known, _)| *known == name).map(|(_, class)| *class)
    }

    /// Whether a character is of it.
    pub fn has(self, c: char) -> bool {
        match self {
            Class::Alnum => c.is_alphanumeric(),
            Class::Alpha => c.is_alphabetic(),
            Class::Blank => matches!(c, ' ' | '\t'),
            Class::Cntrl => c.is_control(),
            Class::Digit => c.is_ascii_digit(),
            Class::Graph => !c.is_control() && !c.is_whitespace(),
            Class::Lower => c.is_lowercase(),
            Class::Print => !c.is_control(),
            Class::Punct => c.is_ascii_punctuation() || (!c.is_ascii() && !c.is_alphanumeric() && !c.is_whitespace()),
            Class::Space => c.is_whitespace(),
            Class::Upper => c.is_uppercase(),
            Class::Xdigit => c.is_ascii_hexdigit(),
            Class::Word => c.is_alphanumeric() || c == '_',
        }
    }
}

/// A set.
#[derive(Clone, Debug, Default)]
pub struct Set {
    /// All but these.
    pub negative: bool,
    /// Small and capital letters are the same.
    pub fold: bool,
    /// From one character to another.
    pub ranges: Vec<(char, char)>,
    /// Classes, and whether it is all but theirs.
    pub classes: Vec<(Class, bool)>,
}

impl Set {
    /// A class by itself.
    pub fn from_class(class: Class, negative: bool) -> Set {
        Set { classes: vec![(class, negative)], ..Set::default() }
    }

    fn names(&self, c: char) -> bool {
        self.ranges.iter().any(|(first, last)| (*first..=*last).contains(&c))
            || self.classes.iter().any(|(class, negative)| class.has(c) != *negative)
    }

    /// Whether a character is in it.
    pub fn has(&self, c: char) -> bool {
        let named = self.names(c) || (self.fold && (self.names(lower(c)) || self.names(upper(c))));
        named != self.negative
    }
}

/// The small letter of a character, where it is one.
pub fn lower(c: char) -> char {
    let mut all = c.to_lowercase();
    all.next().filter(|_| all.len() == 0).unwrap_or(c)
}

/// The capital letter of a character, where it is one.
pub fn upper(c: char) -> char {
    let mut all = c.to_uppercase();
    all.next().filter(|_| all.len() == 0).unwrap_or(c)
}
