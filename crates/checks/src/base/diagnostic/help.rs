//! The parts of a help, for outputs that have room for lists.

use super::supply::Supply;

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

/// `parts` with each run of prose as one text.
pub fn paragraphs(parts: Vec<HelpPart>) -> Vec<HelpPart> {
    let mut joined = Vec::new();
    for part in parts {
        match (joined.last_mut(), part) {
            (Some(HelpPart::Text(paragraph)), HelpPart::Text(text)) => paragraph.extend([" ", &text]),
            (_, part) => joined.push(part),
        }
    }
    joined
}

/// A part of the command line that advice asks for. The playground has none of them.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum ProgramOption {
    /// `--env` or `--env-file`
    Env,
    /// `--render`
    Render,
    /// `--exclude`
    Exclude,
    /// `--kafka-version`
    KafkaVersion,
    /// `--one-cluster`
    OneCluster,
    /// `--deployment`
    Deployment,
    /// A folder as PATH.
    Folder,
    /// A file as PATH.
    File,
}

/// What would close a gap.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Remedy {
    /// A value for the variable that is the key of the finding.
    Variable,
    /// The same, but it only hides the tag of a known image.
    ImageTag,
    /// The same, but no setting of a node or client depends on it.
    OtherVariable,
    /// Values for the variables in the image at which it points.
    ImageVariables,
    /// To do this.
    Advice(Supply),
    /// The same for a gap that only hides the values of certain settings.
    ForValues(Supply),
}
