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

/// What depends on the unset variable that a finding is about.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum UnsetVariableUse {
    /// A setting of a node or a client. The variable is the key of the finding.
    Setting,
    /// Only the tag of a known image.
    ImageTag,
    /// No setting of a node or a client.
    Other,
}
