//! What the owner can do to close a gap, and the words for it.
//!
//! A supply has a first *step*, and the files of running nodes as its *last resort*.

/// How to supply what kraftlint does not know.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct Supply {
    /// What to try first.
    pub first: Option<Step>,
    /// What to copy if that is not possible.
    pub last_resort: Option<NodeFiles>,
}

/// Something to do about a gap.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Step {
    /// Give values to variables of Compose.
    SetVariables,
    /// Check all nodes in one run.
    AddNodes,
    /// Add the script that formats the disks.
    AddFormatScript,
    /// The same, if the files show some id: a `cluster.id` which Kafka does not read, or that of other nodes.
    AddFormatScriptForId,
    /// Add a file that a container needs.
    AddMissingFile,
    /// Use one cluster id, which a pasted text need not show.
    FormatAlike,
    /// Replace the placeholders in a pasted text.
    FillText,
    /// Say which version of Bitnami's chart is installed.
    PinChartVersion,
    /// Leave out a file that no node uses.
    ExcludeFile,
    /// Check filled copies of a template.
    FillTemplate,
    /// Name the Dockerfile of an image, or the known image that it extends.
    DescribeImage,
    /// Name the Dockerfile of an image.
    NameDockerfile,
    /// Copy the files of the running nodes, and add what their commands override.
    CopyWithOverrides,
    /// Copy the files of the running nodes, and check nothing else.
    CheckOnlyCopies,
    /// A step on which nothing else depends, in whole sentences.
    Other(&'static str),
}

/// The files of running nodes that would close a gap.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum NodeFiles {
    /// Only `meta.properties`.
    Meta,
    /// `server.properties`, too.
    All,
}

impl Supply {
    /// The first step and the last resort, in sentences.
    pub(crate) fn text(self) -> String {
        match (self.first, self.last_resort) {
            (Some(step), Some(files)) => format!("{} Otherwise, copy {}.", step.text(), files.with_target()),
            (None, Some(files)) => format!("Copy {}.", files.with_target()),
            (first, None) => first.map(Step::text).unwrap_or_default(),
        }
    }
}

impl From<&'static str> for Supply {
    fn from(advice: &'static str) -> Supply {
        Step::Other(advice).alone()
    }
}

impl Step {
    pub(crate) const fn alone(self) -> Supply {
        Supply { first: Some(self), last_resort: None }
    }

    /// For a step that does not always work.
    pub(crate) const fn or_copy(self, files: NodeFiles) -> Supply {
        Supply { first: Some(self), last_resort: Some(files) }
    }

    /// In whole sentences.
    pub fn text(self) -> String {
        let copy = |rest| format!("Copy {}{rest}", NodeFiles::All.with_target());
        let text = match self {
            Step::SetVariables => "Set the variables in .env, or pass them with --env.",
            Step::AddNodes => {
                "If the other nodes are defined elsewhere, pass the files of all nodes to kraftlint in one run."
            }
            Step::AddFormatScript | Step::AddFormatScriptForId => {
                "If the script that formats the node is elsewhere, put it next to the node's settings."
            }
            Step::PinChartVersion => {
                "Save your `helm install` command for these values, including --version, in a script in the checked folder."
            }
            Step::AddMissingFile => "Add the missing file, or correct its path.",
            Step::FormatAlike => "Format every node with the same id.",
            Step::FillText => "Replace each placeholder with a real value.",
            Step::ExcludeFile => "If no node uses the file, skip it with --exclude.",
            Step::FillTemplate => {
                "To check it, fill in the placeholders in a copy for each node, and run kraftlint on a folder with those copies."
            }
            Step::DescribeImage => {
                "Map the image to its Dockerfile under [images] in kraftlint.toml, as in `\"my/kafka\" = \"image/Dockerfile\"`. If it only adds files to a known image, you can map it to `\"apache\"`, `\"confluent\"` or `\"bitnami\"` instead."
            }
            Step::NameDockerfile => {
                "If you have the image's Dockerfile, name it under [images] in kraftlint.toml, as in `\"my/kafka\" = \"image/Dockerfile\"`."
            }
            Step::CopyWithOverrides => {
                return copy(". Add each node's --override settings to the end of its copy.");
            }
            Step::CheckOnlyCopies => return copy(", and run kraftlint on kraftlint-nodes alone."),
            Step::Other(text) => text,
        };
        text.to_owned()
    }
}

impl NodeFiles {
    /// What to copy, and where to.
    pub fn with_target(self) -> String {
        let files = match self {
            NodeFiles::Meta => "meta.properties",
            NodeFiles::All => "server.properties (with passwords masked) and meta.properties",
        };
        format!(
            "each running node's {files} to kraftlint-nodes/NODE/ in the checked folder, where NODE is the node's name"
        )
    }
}

/// The advice to create the `.env` that is missing next to `example`.
pub fn copy_dotenv_example(example: &str) -> String {
    let real = reading::source::path::child(reading::source::path::parent(example), ".env");
    format!("Copy {example} to {real}. If the cluster has data, keep its cluster id and node ids.")
}
