//! The JAAS file of a JVM: which option names it, and which sections it has.

use kraftlint_knowledge::kafka::jaas::{self, JaasSection};
use kraftlint_reading::comments;
use kraftlint_reading::text::Text;

/// The JAAS file that the JVM of a node reads.
#[derive(Debug)]
pub struct JaasFile {
    /// Its text.
    text: Text,
    sections: Vec<JaasSection>,
}

impl JaasFile {
    /// Parses the file. `None` if the JVM cannot read it.
    pub fn parse(text: Text) -> Option<JaasFile> {
        let sections = jaas::sections(text.known()?)?;
        Some(JaasFile { text, sections })
    }

    /// The same for a file that was filled in. Its values may be unknown, but nothing else.
    pub fn rendered(text: Text) -> Option<JaasFile> {
        if text.known().is_none() && jaas::is_open(&comments::blank(".jaas", text.as_str())) {
            return None;
        }
        Some(JaasFile { sections: jaas::sections(text.as_str())?, text })
    }

    /// Its whole text.
    pub fn text(&self) -> &Text {
        &self.text
    }

    /// The file that JVM options name.
    pub fn named_in(options: &str) -> Option<&str> {
        const OPTION: &str = "-Djava.security.auth.login.config=";
        // Unlike `rsplit_once`, this costs nothing for the many values that are shorter.
        let may_have = options.contains('=') && options.contains(OPTION);
        let (_, path) = may_have.then(|| options.rsplit_once(OPTION))??;
        // A second `=` means that only this file counts.
        let path = path.strip_prefix('=').unwrap_or(path);
        path.split_whitespace().next().map(|path| path.trim_matches(['"', '\'']))
    }

    /// The section for a listener: `internal.KafkaServer`, or else `KafkaServer`.
    pub fn section(&self, listener: &str) -> Option<&JaasSection> {
        let own = format!("{}.KafkaServer", listener.to_lowercase());
        let named = |name: &str| self.sections.iter().find(|s| s.name == name);
        named(&own).or_else(|| named("KafkaServer"))
    }
}
