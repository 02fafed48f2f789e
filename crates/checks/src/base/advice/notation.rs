//! The ways in which files write a setting or a variable.

/// How one entry is written.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum EntryNotation {
    /// `key=value`, after a word such as the dash of a list, and perhaps in quotes.
    Assignment { after: &'static str, quote: Option<char> },
    /// `key: value`. Most readers of YAML but Compose want numbers in quotes.
    Mapping { quotes_numbers: bool },
    /// `- {name: KEY, value: "value"}`
    Object,
}

/// What may come before an assignment, and whether a shell or something like it reads the value.
const WORDS: [(&str, bool); 6] = [
    ("- ", false),
    ("-e ", true),
    ("--env ", true),
    ("export ", true),
    ("ENV ", true),
    ("Environment=", true),
];

impl EntryNotation {
    /// A line of a property file.
    pub(crate) const PROPERTY: EntryNotation = EntryNotation::Assignment { after: "", quote: None };

    /// That of an assignment with the text `before` it on its line.
    pub(crate) fn assignment(before: &str, quote: Option<char>) -> EntryNotation {
        let word = WORDS.iter().map(|(word, _)| *word).find(|word| before.ends_with(word));
        match word.or(before.contains('[').then_some("- ")) {
            Some(after) => EntryNotation::Assignment { after, quote },
            None => EntryNotation::PROPERTY,
        }
    }

    /// The entry, without indentation.
    pub(crate) fn write(self, name: &str, value: &str) -> String {
        let mark = if value.contains('"') { '\'' } else { '"' };
        match self {
            EntryNotation::Assignment { after, quote } => {
                let needs_quotes = WORDS.contains(&(after, true)) && value.contains([' ', '"', ';']);
                match quote {
                    None if !needs_quotes => format!("{after}{name}={value}"),
                    None | Some('"') => format!("{after}{mark}{name}={value}{mark}"),
                    Some(mark) => format!("{after}{mark}{name}={value}{mark}"),
                }
            }
            EntryNotation::Mapping { quotes_numbers: true } if value.parse::<i64>().is_ok() => {
                format!("{name}: \"{value}\"")
            }
            EntryNotation::Mapping { .. } => format!("{name}: {value}"),
            EntryNotation::Object => format!("- {{name: {name}, value: {mark}{value}{mark}}}"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn values_get_the_quotes_that_they_need() {
        for (notation, value, written) in [
            (EntryNotation::PROPERTY, "a b;", "K=a b;"),
            (EntryNotation::assignment("  - ", None), "a b;", "- K=a b;"),
            (EntryNotation::assignment("  - ", Some('"')), "u=\"a\"", "- 'K=u=\"a\"'"),
            (EntryNotation::assignment("environment: [", Some('\'')), "1", "- 'K=1'"),
            (EntryNotation::assignment("docker run -e ", None), "1", "-e K=1"),
            (EntryNotation::assignment("export ", None), "u=\"a\";", "export 'K=u=\"a\";'"),
            (EntryNotation::assignment("echo ", Some('"')), "1", "K=1"),
            (EntryNotation::Mapping { quotes_numbers: true }, "1", "K: \"1\""),
            (EntryNotation::Mapping { quotes_numbers: false }, "1", "K: 1"),
            (EntryNotation::Object, "1", "- {name: K, value: \"1\"}"),
        ] {
            assert_eq!(notation.write("K", value), written);
        }
    }
}
