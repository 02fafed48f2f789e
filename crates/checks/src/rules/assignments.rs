//! Values that advice gives to the settings of a node: as lines to paste into its file, and as a fix.

use super::key_spelling::spelled;
use super::new_lines::{self, Sample};
use super::notation::Notation;
use super::platform::wording::of_operator;
use super::prelude::*;
use knowledge::image::variable;
use knowledge::spelling::is_near;

/// What apache/kafka no longer takes from its own file once it has a variable, and Kafka has no fitting default for.
const DEFAULTS_OF_IMAGE: [&str; 13] = [
    "node.id",
    "process.roles",
    "controller.quorum.voters",
    "controller.listener.names",
    "listeners",
    "advertised.listeners",
    "listener.security.protocol.map",
    "log.dirs",
    "offsets.topic.replication.factor",
    "transaction.state.log.replication.factor",
    "transaction.state.log.min.isr",
    "share.coordinator.state.topic.replication.factor",
    "share.coordinator.state.topic.min.isr",
];

/// The settings that a node should get.
pub(super) struct Assignments<'m> {
    node: &'m Node,
    values: Vec<(String, String)>,
    /// A value has a part that the user must fill in.
    has_blank: bool,
    /// A published port that must lead to this port of the container instead.
    moved: Option<(&'m Port, u16)>,
}

impl<'m> Assignments<'m> {
    /// None yet, unless the first variable would cost the node the configuration that it has from its image.
    pub(super) fn of(node: &'m Node) -> Assignments<'m> {
        let is_stock = matches!(node.image.family, Family::Apache | Family::ApacheNative)
            && node.settings.iter().all(|setting| setting.origin == Origin::Image);
        let kept = DEFAULTS_OF_IMAGE.iter().filter(|_| is_stock).filter_map(|key| node.settings.get(key));
        let values = kept.map(|s| (s.key().to_owned(), s.value.as_str().to_owned())).collect();
        Assignments { node, values, has_blank: false, moved: None }
    }

    /// The same number for each of `keys`.
    pub(super) fn numbers(node: &'m Node, keys: &[&str], number: impl ToString) -> Assignments<'m> {
        let mut all = Assignments::of(node);
        keys.iter().for_each(|key| all.set(key, number.to_string()));
        all
    }

    /// Gives `key` this value, unless the node has it already.
    pub(super) fn set(&mut self, key: &str, value: impl Into<String>) {
        let value = value.into();
        let is_there =
            self.node.settings.get(key).is_some_and(|setting| setting.value.as_str().trim() == value);
        match self.values.iter_mut().find(|(known, _)| known == key) {
            Some((_, old)) => *old = value,
            None if is_there => {}
            None => self.values.push((key.to_owned(), value)),
        }
    }

    /// The same for a value that the user has to complete. There is no fix then.
    pub(super) fn sketch(&mut self, key: &str, value: impl Into<String>) {
        self.has_blank = true;
        self.set(key, value);
    }

    /// Lets a published port lead to `target`.
    pub(super) fn move_port(&mut self, published: &'m Port, target: u16) {
        self.moved = Some((published, target));
    }

    /// Has the user tried to set `key`, under a wrong name? Then the fix is to rename that.
    fn is_misspelt(&self, key: &str) -> bool {
        let mut unknown = self
            .node
            .settings
            .iter()
            .map(Setting::key)
            .filter(|own| catalog::defs(Scope::Server, own).is_empty());
        unknown.any(|own| is_near(own, key) || own.ends_with(key))
    }

    fn written(&self, key: &str) -> Option<&'m Setting> {
        self.node.settings.get(key).filter(|setting| setting.origin != Origin::Image)
    }

    /// The name under which the node gets `key` in the place of `sample`.
    fn name(&self, key: &str, sample: Option<&Sample<'_>>) -> Option<String> {
        if sample.map_or(self.node.entry.is_none(), |sample| !sample.is_variable) {
            return Some(key.to_owned());
        }
        let names = self.node.settings.iter().filter(|s| s.mapped.is_some()).map(|s| s.name.as_str());
        variable::variable(variable::style(self.node.image.family, names)?, key, self.node.versions)
    }

    /// `add these lines: …`, each in backticks. Outputs with room for it show them one below the other.
    pub(super) fn lines(&self, cx: &Context<'_>) -> String {
        // The values of a chart have no such lines. Another sentence names their key.
        if cx.model.is_from_values(self.node) {
            let each = self.values.iter().map(|(key, value)| format!("{key} to {value}"));
            return format!("set {}", join_names(&Vec::from_iter(each)));
        }
        let sample = Sample::of_node(cx, self.node);
        let operator = of_operator(self.node);
        let usual = match &sample {
            Some(sample) => sample.notation,
            None if self.node.entry.is_some() => cx.wording(self.node.process).notation,
            None => operator.map_or(Notation::PROPERTY, |operator| operator.notation),
        };
        let line = |(key, value): &(String, String)| {
            let own = self
                .written(key)
                .and_then(|s| Some((s.name.as_str(), Sample::of_setting(cx, self.node, s)?)));
            let line = match own {
                Some((name, own)) => own.notation.write(name, value),
                None => {
                    let name = self.name(key, sample.as_ref());
                    usual.write(&name.unwrap_or_else(|| spelled(self.node, key)), value)
                }
            };
            format!("`{line}`")
        };
        let changed = self.values.iter().filter(|(key, _)| self.written(key).is_some()).count();
        let what = match (changed, self.values.len()) {
            (0, 1) => "add this line",
            (0, _) => "add these lines",
            (1, 1) => "replace the setting with this line",
            (changed, all) if changed == all => "replace the settings with these lines",
            _ => "change or add these lines",
        };
        let port = self.moved.and_then(|(published, target)| {
            let (outer, old) = (published.published?.start, published.target.start);
            Some(format!("publish \"{outer}:{target}\" in place of \"{outer}:{old}\", and "))
        });
        let place = operator.map(|operator| format!("under {}, ", operator.settings));
        format!(
            "{}{what}: {}",
            port.or(place).unwrap_or_default(),
            Vec::from_iter(self.values.iter().map(line)).join(", ")
        )
    }

    /// The same as a sentence.
    pub(super) fn sentence(&self, cx: &Context<'_>) -> String {
        let mut sentence = self.lines(cx) + ".";
        sentence.get_mut(..1).into_iter().for_each(str::make_ascii_uppercase);
        sentence
    }

    /// `None` if a value is not known, or cannot be written where it counts.
    pub(super) fn edits(&self, cx: &Context<'_>) -> Option<Vec<Edit>> {
        if self.has_blank || self.values.iter().any(|(_, value)| value.has_hole()) {
            return None;
        }
        let sample = Sample::of_node(cx, self.node);
        let (mut edits, mut new) = (Vec::new(), Vec::new());
        for (key, value) in &self.values {
            match self.written(key) {
                Some(setting) => {
                    edits.push(setting.value.edit(setting.value.slice().trim().bounds(), value)?)
                }
                None if self.is_misspelt(key) => return None,
                None => new.push((self.name(key, sample.as_ref())?, value.as_str())),
            }
        }
        if !new.is_empty() {
            edits.push(sample?.insert(&new)?);
        }
        if let Some((published, target)) = self.moved {
            let old = published.text.slice().rsplit_once(b':').filter(|_| published.long.is_none())?.1;
            old.known()?.parse::<u16>().ok()?;
            edits.push(published.text.edit(old.bounds(), &target.to_string())?);
        }
        Some(edits)
    }

    /// The fix for this node alone. There is none if it would change a line that other nodes use, too.
    pub(super) fn fix(&self, cx: &Context<'_>) -> Option<Fix> {
        let mut changed = self.values.iter().filter_map(|(key, _)| self.written(key));
        if changed.any(|setting| new_lines::sharing(cx, self.node, setting).next().is_some()) {
            return None;
        }
        Assignments::fix_all(cx, std::slice::from_ref(self))
    }

    /// One fix for several nodes, which may share their lines.
    pub(super) fn fix_all(cx: &Context<'_>, all: &[Assignments<'_>]) -> Option<Fix> {
        let edits: Vec<Vec<Edit>> = all.iter().map(|one| one.edits(cx)).collect::<Option<_>>()?;
        let keys = all.iter().flat_map(|one| &one.values).map(|(key, _)| key.as_str());
        let mut seen = HashSet::default();
        let message = format!("set {}", join_names(&Vec::from_iter(keys.filter(|key| seen.insert(*key)))));
        Fix::of(message, edits.into_iter().flatten())
    }

    /// The fix that gives each of `nodes` the same number for `keys`.
    pub(super) fn fix_numbers(
        cx: &Context<'_>,
        nodes: impl IntoIterator<Item = &'m Node>,
        keys: &[&str],
        number: impl ToString + Copy,
    ) -> Option<Fix> {
        let all = nodes.into_iter().map(|node| Assignments::numbers(node, keys, number));
        Assignments::fix_all(cx, &Vec::from_iter(all))
    }
}
