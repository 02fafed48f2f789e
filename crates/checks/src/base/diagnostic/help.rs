//! The parts of a help, for outputs that have room for lists.

/// A part of a help.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub enum HelpPart {
    /// Prose.
    Text(String),
    /// Lines to paste into a file.
    Lines(Vec<String>),
    /// What to do in this order, without the numbers.
    Steps(Vec<String>),
}

impl HelpPart {
    /// Its text, lines or steps, to change them.
    pub fn texts_mut(&mut self) -> &mut [String] {
        match self {
            HelpPart::Text(text) => std::slice::from_mut(text),
            HelpPart::Lines(texts) | HelpPart::Steps(texts) => texts,
        }
    }

    /// `parts` as one line of prose.
    pub fn join(parts: &[HelpPart]) -> String {
        let mut sentences = Vec::new();
        for part in parts {
            match part {
                HelpPart::Text(text) => sentences.push(text.clone()),
                HelpPart::Lines(lines) => sentences.push(format!("`{}`.", lines.join("`, `"))),
                HelpPart::Steps(steps) => {
                    sentences.extend(steps.iter().zip(1..).map(|(step, number)| format!("{number}. {step}")));
                }
            }
        }
        sentences.join(" ")
    }
}

/// The parts that a help was made of. It is empty for plain prose.
#[derive(Debug, Clone, Default)]
pub struct HelpLayout(pub(crate) Vec<HelpPart>);

impl HelpLayout {
    /// A program may have replaced the `help`, which is then plain prose.
    pub(super) fn parts(&self, help: &str) -> Vec<HelpPart> {
        if HelpPart::join(&self.0) == help { self.0.clone() } else { vec![HelpPart::Text(help.to_owned())] }
    }
}
