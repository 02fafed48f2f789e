//! The JAAS file of a JVM: which option names it, and which sections it has.

use kraftlint_knowledge::kafka::jaas::{self, JaasSection};
use kraftlint_reading::comments;
use kraftlint_reading::text::Text;

/// The JAAS file that the JVM of a node reads.
#[derive(Debug)]
pub struct JaasFile {
    text: Text,
    sections: Vec<JaasSection>,
}

impl JaasFile {
    /// Parses the file. `None` if the JVM cannot read it.
    pub fn parse(text: Text) -> Option<JaasFile> {
        let sections = jaas::parse_sections(text.known_str()?)?;
        Some(JaasFile { text, sections })
    }

    /// Like [`JaasFile::parse`], but for a rendered template, in which quoted values may be unknown.
    pub fn parse_rendered(text: Text) -> Option<JaasFile> {
        // An unknown part outside quotes could add sections or options.
        if text.known_str().is_none()
            && jaas::has_unknown_structure(&comments::blank_comments(".jaas", text.as_str()))
        {
            return None;
        }
        Some(JaasFile { sections: jaas::parse_sections(text.as_str())?, text })
    }

    pub fn text(&self) -> &Text {
        &self.text
    }

    /// The path of the JAAS file that the JVM `options` name. If they name several, the last one applies.
    pub fn path_in_options(options: &str) -> Option<&str> {
        const OPTION: &str = "-Djava.security.auth.login.config=";
        // A fast path: unlike `rsplit_once`, `contains` is nearly free for the many values that are shorter than the option.
        if !options.contains('=') || !options.contains(OPTION) {
            return None;
        }
        let (_, path) = options.rsplit_once(OPTION)?;
        // With `config==path`, the JVM reads only this file.
        let path = path.strip_prefix('=').unwrap_or(path);
        path.split_whitespace().next().map(|path| path.trim_matches(['"', '\'']))
    }

    /// The section for a listener: `internal.KafkaServer`, or else `KafkaServer`.
    pub fn section(&self, listener: &str) -> Option<&JaasSection> {
        let listener_section = format!("{}.KafkaServer", listener.to_lowercase());
        let named = |name: &str| self.sections.iter().find(|section| section.name == name);
        named(&listener_section).or_else(|| named("KafkaServer"))
    }
}
