//! Values that advice gives to the settings of a node: as lines to paste into its file, and as a fix.

use super::new_lines::{self, SampleEntry, name_beside, written};
use crate::base::finding::advice::{MovedPort, NewValues};
use crate::base::prelude::*;
use kraftlint_knowledge::spelling::is_near;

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
pub(crate) struct SettingAssignments<'m> {
    node: &'m Node,
    values: Vec<(String, String)>,
    /// A value has a part that the user must fill in.
    has_blank: bool,
    /// A published port that must lead to this port of the container instead.
    moved: Option<(&'m PortMapping, u16)>,
}

impl<'m> SettingAssignments<'m> {
    /// Starts empty, unless the first variable would discard the image's defaults. Then it starts with those.
    pub(crate) fn of(node: &'m Node) -> SettingAssignments<'m> {
        let is_stock = node.image.facts.default_file.is_some()
            && !new_lines::starts_with_sample(node)
            && node.settings.iter().all(|setting| setting.origin == SettingOrigin::Image);

        let keys: &[&str] = if is_stock { &DEFAULTS_OF_IMAGE } else { &[] };
        let kept = keys.iter().filter_map(|key| node.settings.get(key));
        let values = kept.map(|s| (s.key().to_owned(), s.value.as_str().to_owned())).collect();
        SettingAssignments { node, values, has_blank: false, moved: None }
    }

    /// The same number for each of `keys`.
    pub(crate) fn numbers(node: &'m Node, keys: &[&str], number: impl ToString) -> SettingAssignments<'m> {
        let mut all = SettingAssignments::of(node);
        keys.iter().for_each(|key| all.set(key, number.to_string()));
        all
    }

    /// One value for one key.
    pub(crate) fn one(node: &'m Node, key: &str, value: impl ToString) -> SettingAssignments<'m> {
        let mut all = SettingAssignments::of(node);
        all.set(key, value.to_string());
        all
    }

    /// Gives `key` this value, unless the node has it already.
    pub(crate) fn set(&mut self, key: &str, value: impl Into<String>) {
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
    pub(crate) fn sketch(&mut self, key: &str, value: impl Into<String>) {
        self.has_blank = true;
        self.set(key, value);
    }

    /// Lets a published port lead to `target`.
    pub(crate) fn move_port(&mut self, published: &'m PortMapping, target: u16) {
        self.moved = Some((published, target));
    }

    /// Has the user tried to set `key`, under a wrong name? Then the fix is to rename that.
    fn is_misspelt(&self, key: &str) -> bool {
        let mut unknown = self
            .node
            .settings
            .iter()
            .map(Setting::key)
            .filter(|own| catalog::defs(ConfigScope::Server, own).is_empty());
        unknown.any(|own| is_near(own, key) || own.ends_with(key))
    }

    /// For the help. The platform of the node says where and how to write them.
    pub(crate) fn advice(&self) -> Advice {
        self.advice_after("")
    }

    /// The same as the end of a sentence that starts with `lead`: `On every broker,`.
    pub(crate) fn advice_after(&self, lead: impl Into<String>) -> Advice {
        let moved_port = self.moved.and_then(|(port, to)| {
            Some(MovedPort { published: port.published?.start, from: port.target.start, to })
        });
        Advice::Set(NewValues {
            node: self.node.node_ref,
            lead: lead.into(),
            values: self.values.clone(),
            has_blank: self.has_blank,
            moved_port,
        })
    }

    /// `None` if a value is not known, or cannot be written where it counts.
    pub(crate) fn edits(&self, cx: &Context<'_>) -> Option<Vec<Edit>> {
        if self.has_blank || self.values.iter().any(|(_, value)| value.has_hole()) {
            return None;
        }

        let sample = SampleEntry::of_node(cx, self.node);
        let (mut edits, mut new) = (Vec::new(), Vec::new());
        for (key, value) in &self.values {
            match written(self.node, key) {
                Some(setting) => {
                    edits.push(setting.value.edit(setting.value.slice().trim().bounds(), value)?)
                }
                None if self.is_misspelt(key) => return None,
                None => new.push((name_beside(self.node, key, sample.as_ref())?, value.as_str())),
            }
        }

        // A variable that is there, but does not reach the node, is not cured by a second one.
        let process = cx.process_of(self.node);
        let mut variables = process.into_iter().flat_map(|process| process.environment.iter());
        if variables.any(|old| !old.is_from_env_file && new.iter().any(|(name, _)| name == old.name.as_str()))
        {
            return None;
        }
        if !new.is_empty() {
            edits.push(sample?.insert(&new)?);
        }

        if let Some((published, target)) = self.moved {
            if published.long_form.is_some() {
                return None;
            }

            let (_, old) = published.text.slice().rsplit_once(b':')?;
            old.known_str()?.parse::<u16>().ok()?;
            edits.push(published.text.edit(old.bounds(), &target.to_string())?);
        }
        Some(edits)
    }

    /// The fix for this node alone. There is none if it would change a line that other nodes use, too.
    pub(crate) fn fix(&self, cx: &Context<'_>) -> Option<Fix> {
        let mut changed = self.values.iter().filter_map(|(key, _)| written(self.node, key));
        if changed.any(|setting| new_lines::sharing(cx, self.node, setting).next().is_some()) {
            return None;
        }
        SettingAssignments::fix_all(cx, std::slice::from_ref(self))
    }

    /// One fix for several nodes, which may share their lines.
    pub(crate) fn fix_all(cx: &Context<'_>, all: &[SettingAssignments<'_>]) -> Option<Fix> {
        let edits: Vec<Vec<Edit>> = all.iter().map(|one| one.edits(cx)).collect::<Option<_>>()?;
        let keys = all.iter().flat_map(|one| &one.values).map(|(key, _)| key.as_str());
        let mut seen = HashSet::default();
        let message = format!("set {}", join_names(&Vec::from_iter(keys.filter(|key| seen.insert(*key)))));
        Fix::of(message, edits.into_iter().flatten())
    }

    /// The fix that gives each of `nodes` the same number for `keys`.
    pub(crate) fn fix_numbers(
        cx: &Context<'_>,
        nodes: impl IntoIterator<Item = &'m Node>,
        keys: &[&str],
        number: impl ToString + Copy,
    ) -> Option<Fix> {
        let all = nodes.into_iter().map(|node| SettingAssignments::numbers(node, keys, number));
        SettingAssignments::fix_all(cx, &Vec::from_iter(all))
    }
}
