//! A doubt in the form in which `kraftlint show` and the library list it. It is derived from the [internal record](crate::doubts).

use reading::source::Span;

/// What may differ, and what the subject of such a doubt is.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Aspect {
    /// How many instances run.
    Count,
    /// Which host names exist. The subject is a name.
    Names,
    /// Which ports lead somewhere. The subject is a port.
    Ports,
    /// Who may use a file. The subject is a path.
    Owners,
    /// Which files may be executed. The subject is a path.
    Modes,
    /// Which settings a program gets. The subject is a key.
    Settings,
    /// Which files exist, and what is in them. The subject is a path.
    Files,
    /// Which topics exist. The subject is a topic.
    Topics,
    /// Which users exist, and what they may do. The subject is a user.
    Rights,
}

impl Aspect {
    /// The name used in output.
    pub fn name(self) -> &'static str {
        match self {
            Aspect::Count => "count",
            Aspect::Names => "names",
            Aspect::Ports => "ports",
            Aspect::Owners => "owners",
            Aspect::Modes => "modes",
            Aspect::Settings => "settings",
            Aspect::Files => "files",
            Aspect::Topics => "topics",
            Aspect::Rights => "rights",
        }
    }
}

/// Why something may differ from the files. It comes from a key, a command or code, never from a comment.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Doubt {
    /// The key or command.
    pub span: Span,
    /// What may differ.
    pub about: Aspect,
    /// Which one of its kind; `None` if it may be any. It is shown, so it is never the value of a setting.
    pub subject: Option<String>,
    /// The name of the workload that it concerns; `None` if it may be any.
    pub workload: Option<String>,
}

impl Doubt {
    /// A doubt about any subject and any workload.
    pub fn new(about: Aspect, span: Span) -> Doubt {
        Doubt { about, subject: None, workload: None, span }
    }

    /// Limits it to one subject, if that is known.
    pub fn subject(self, subject: Option<&str>) -> Doubt {
        Doubt { subject: subject.map(str::to_owned), ..self }
    }

    /// Limits it to one workload, if that is known.
    pub fn workload(self, name: Option<&str>) -> Doubt {
        Doubt { workload: name.map(str::to_owned), ..self }
    }
}
