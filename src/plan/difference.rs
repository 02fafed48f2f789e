//! What differs for one node, and how much of that may be shown.

use std::collections::BTreeSet;

use engine::cluster::{Model, Node, Process};
use engine::diagnostic::{Secrets, mask};
use engine::effective::{Program, Value};
use engine::kafka::catalog::{self, Scope, Type};
use engine::rules::join_names;
use reading::source::{Sources, Span};
use reading::text::HOLE;

/// One thing that differs.
#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Difference {
    pub(crate) kind: Kind,
    /// A key of Kafka, a variable, or a word such as `image`.
    pub(crate) key: String,
    /// The old and the new one; `None` if one of them may be a secret.
    pub(crate) values: Option<(Shown, Shown)>,
    /// What a new default does, if that is known.
    pub(crate) why: Vec<&'static str>,
}

/// What kind of thing differs. All but the first take a restart.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Kind {
    /// How many copies of a node run.
    Count,
    /// The release, or a part of the container: image, mounts, ports.
    Runtime,
    Setting,
    /// A variable that does not become a setting.
    Variable,
    /// A setting that is not set, in another release.
    Default,
}

/// A value that is known to be harmless.
#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Shown {
    /// It may have holes.
    Set(String),
    Default(&'static str),
    Unset,
    Unknown,
}

/// What the comparison needs of one revision.
pub(super) struct State<'r> {
    pub(super) model: &'r Model,
    pub(super) sources: &'r Sources,
    pub(super) secrets: Secrets<'r>,
    pub(super) programs: Vec<Program<'r>>,
}

/// A node in its revision.
#[derive(Clone, Copy)]
pub(super) struct Side<'s, 'r> {
    pub(super) state: &'s State<'r>,
    pub(super) node: &'r Node,
}

/// One node in both revisions, and what has been found to differ.
pub(super) struct Pair<'s, 'r> {
    pub(super) old: Side<'s, 'r>,
    pub(super) new: Side<'s, 'r>,
    pub(super) differences: Vec<Difference>,
    /// The keys whose values have holes.
    open: BTreeSet<String>,
}

impl<'s, 'r> Pair<'s, 'r> {
    pub(super) fn new(old: (&'s State<'r>, &'r Node), new: (&'s State<'r>, &'r Node)) -> Pair<'s, 'r> {
        let [old, new] = [old, new].map(|(state, node)| Side { state, node });
        Pair { old, new, differences: Vec::new(), open: BTreeSet::new() }
    }

    /// Records the values of `key`, unless they are the same in their `usual` spelling.
    pub(super) fn compare(
        &mut self,
        kind: Kind,
        key: &str,
        (old, new): (&Value, &Value),
        usual: impl Fn(&str) -> String,
    ) {
        let is_open = [old, new].into_iter().filter_map(Value::text).any(|text| text.contains(HOLE));
        // What a config provider fills in may change while the reference stays.
        let is_provided =
            [self.old, self.new].iter().flat_map(|side| &side.node.provided).any(|own| own.key() == key);
        if is_open || is_provided {
            self.open.insert(self.name(key));
        }
        if old.text() != new.text() && old.text().map(&usual) != new.text().map(&usual) {
            self.add(kind, key, self.old.shown(kind, key, old).zip(self.new.shown(kind, key, new)));
        } else if is_open && self.old.written(old) != self.new.written(new) {
            // Another variable fills the hole.
            self.add(kind, key, None);
        }
    }

    pub(super) fn add(&mut self, kind: Kind, key: &str, values: Option<(Shown, Shown)>) {
        self.differences.push(Difference { kind, key: self.name(key), values, why: Vec::new() });
    }

    /// In an env file, a line of a private key looks like the name of a variable.
    fn name(&self, key: &str) -> String {
        let is_harmless = mask::is_ordinary(key) && !self.old.hides_name(key) && !self.new.hides_name(key);
        if is_harmless { key } else { mask::HIDDEN }.to_owned()
    }

    /// Why the node may differ in more.
    pub(super) fn gaps(&self) -> BTreeSet<String> {
        let of_node = |node: &Node| match &node.incomplete {
            Some(gap) => Some(mask::mask_message(&gap.why).into_owned()),
            None => (!node.image_known).then(|| "an unknown image may add settings".to_owned()),
        };
        let values = match Vec::from_iter(&self.open).as_slice() {
            [] => None,
            [one] => Some(format!("the value of {one} is not in the files")),
            many => Some(format!("the values of {} are not in the files", join_names(many))),
        };
        [of_node(self.old.node), of_node(self.new.node), values].into_iter().flatten().collect()
    }
}

impl<'r> Side<'_, 'r> {
    pub(super) fn process(self) -> Option<&'r Process> {
        self.state.model.process_of(self.node)
    }

    /// A plan lists values unasked, so it only shows what is known to be harmless. The parts of a container are names.
    fn shown(self, kind: Kind, key: &str, value: &Value) -> Option<Shown> {
        let own = catalog::strip_listener_prefix(key).map_or(key, |(_, own)| own);
        if mask::is_secret_key(key)
            || catalog::defs(Scope::Server, own).iter().any(|def| def.ty == Type::Password)
        {
            return None;
        }
        Some(match value {
            Value::Set(text, span) => {
                let is_harmless = self.state.secrets.value(key, text, &self.parts(key, *span)) == **text
                    && (kind == Kind::Runtime || mask::only_harmless(key, text) == **text);
                Shown::Set(is_harmless.then(|| text.clone())?)
            }
            Value::Default(text) => Shown::Default(text),
            Value::Unset => Shown::Unset,
            Value::Unknown => Shown::Unknown,
        })
    }

    /// The places from which the value at `span` was put together.
    fn parts(self, key: &str, span: Span) -> Vec<Span> {
        let variable = || self.process()?.variable(key)?.value.as_ref();
        let text = self.node.settings.get(key).map(|setting| &setting.value).or_else(variable);
        text.map_or_else(|| vec![span], |text| text.slice().spans())
    }

    fn hides_name(self, key: &str) -> bool {
        let variable = || Some(&self.process()?.variable(key)?.name);
        let span = self
            .node
            .settings
            .get(key)
            .map(|setting| &setting.name)
            .or_else(variable)
            .map(|name| name.span());
        span.is_some_and(|span| !self.state.secrets.touching(span.file, span.range()).is_empty())
    }

    /// The variables that the files have in place of the holes of `value`.
    fn written(self, value: &Value) -> Vec<String> {
        let Value::Set(_, span) = value else { return Vec::new() };
        let name = |rest: &str| {
            rest.trim_start_matches(['{', '('])
                .chars()
                .take_while(|c| c.is_alphanumeric() || *c == '_')
                .collect()
        };
        self.state.sources.text(*span).split('$').skip(1).map(name).collect()
    }
}
