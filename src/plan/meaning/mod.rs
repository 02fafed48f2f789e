//! Whether a difference is known to be harmless, is judged by a rule, or is not understood.
//!
//! Only its subject decides, and never a name that the user has chosen. What is not understood makes the verdict uncertain.

mod fields;
mod files;
mod objects;
mod pointers;
mod settings;

use super::difference::{DifferenceKind, PlanDifference, PrintableValue};
use super::node_differences::NodeDifferences;
use super::side::NodeInRevision;
use kraftlint_model::diff::subject::{InputSubject, TaskEffect};
use kraftlint_model::storage::disks::Disk;
use kraftlint_model::storage::partly_known::PartlyKnown;
use kraftlint_reading::container::MountSource;
use pointers::FilePointers;

pub(super) use files::is_start_script;

/// These modules of Ansible install something, or set up the machine.
const INSTALLING: &str = "\
    apt dnf file firewalld get_url group package pam_limits pip service set_fact sysctl systemd \
    systemd_service ufw unarchive user yum";

/// Of several, the last one counts.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Meaning {
    /// It loses no data, splits no cluster, and neither opens the cluster nor locks anybody out.
    Harmless,
    /// A rule would report it if it did.
    Judged,
    NotUnderstood,
}

impl Meaning {
    fn harmless_if(is_harmless: bool) -> Meaning {
        if is_harmless { Meaning::Harmless } else { Meaning::NotUnderstood }
    }

    fn judged_if(is_judged: bool) -> Meaning {
        if is_judged { Meaning::Judged } else { Meaning::NotUnderstood }
    }
}

/// The keys of the differences of a node that nothing has judged.
pub(super) fn not_understood(pair: &NodeDifferences<'_, '_>) -> Vec<String> {
    let pointers = FilePointers::new(pair);
    let mut open = Vec::from_iter(&pair.differences);
    open.retain(|difference| meaning(pair, &pointers, difference) == Meaning::NotUnderstood);
    let mut keys = Vec::from_iter(open.iter().map(|difference| difference.key.clone()));

    // A variable may switch on a part of a script that has not changed.
    if keys.is_empty() && has_other_variable(pair) && by_commands(pair) == Meaning::NotUnderstood {
        keys.push("its start-up commands".to_owned());
    }

    let (old, new) = (&pair.old.node.deploy_effects, &pair.new.node.deploy_effects);
    let owners = Vec::from_iter(
        open.iter().filter_map(|difference| pair.parts.get(difference)?.owner).map(|part| &part.subject),
    );
    for (service, commands) in &new.other_services {
        let is_named = owners.contains(&&InputSubject::Service(service.clone()));
        if !is_named && old.other_services.get(service) != Some(commands) {
            keys.push(format!("the service {service}"));
        }
    }
    if pair.new.is_in_kubernetes() && has_other_own_image(pair) {
        keys.push("its image tag".to_owned());
    }
    keys
}

/// Another tag may have been built from other files than those that are here.
fn has_other_own_image(pair: &NodeDifferences<'_, '_>) -> bool {
    let [old, new] = [pair.old, pair.new].map(|side| Some(side.process()?.image.as_ref()?.as_str()));
    pair.new.node.built_image.is_some() && old != new
}

fn has_other_variable(pair: &NodeDifferences<'_, '_>) -> bool {
    pair.new.process().is_some()
        && pair.differences.iter().any(|difference| difference.kind == DifferenceKind::Variable)
}

fn meaning(
    pair: &NodeDifferences<'_, '_>,
    pointers: &FilePointers<'_, '_>,
    difference: &PlanDifference,
) -> Meaning {
    if matches!(difference.kind, DifferenceKind::Count | DifferenceKind::Default) {
        return Meaning::Judged;
    }
    let part = pair.parts.get(difference);
    let owner = part.and_then(|part| part.owner);
    if let Some(meaning) = objects::meaning(owner, difference) {
        return meaning;
    }

    match &difference.subject {
        InputSubject::Setting(key) => settings::meaning(pair, key),
        // Nobody knows what another service does with it.
        InputSubject::Variable(_) if owner.is_some() => Meaning::NotUnderstood,
        // The model follows what the image's own entrypoint does with each variable.
        InputSubject::Variable(_) if part.is_none() && pair.new.node.entrypoint.is_some() => Meaning::Judged,
        InputSubject::Variable(name) => fields::of_variable(pair, name),
        InputSubject::Field(path) => fields::meaning(pair, path),
        InputSubject::Command => by_commands(pair),
        InputSubject::StartScript => of_start_on_host(pair, difference),
        InputSubject::UnitKey(key) if key.starts_with("ExecStart") => of_start_on_host(pair, difference),
        InputSubject::UnitKey(key) if !difference.needs_restart => {
            Meaning::harmless_if(!key.starts_with("Exec"))
        }
        InputSubject::UnitKey(key) => fields::meaning(pair, key),
        InputSubject::Mount(_) => Meaning::judged_if(knows_disks(pair)),
        InputSubject::File(_, path) => {
            part.map_or(Meaning::NotUnderstood, |part| files::meaning(pair, pointers, path, part))
        }
        InputSubject::Dockerfile => {
            Meaning::harmless_if(part.is_some_and(|part| files::builds_the_same(pair, part)))
        }
        InputSubject::Resource { kind, field, .. } => {
            Meaning::judged_if(kind == "volume" && (field != "external" || is_added(difference)))
        }
        InputSubject::Task(_, TaskEffect::Reads | TaskEffect::EditsSettings) => Meaning::Judged,
        InputSubject::Task(module, TaskEffect::Usual) => Meaning::harmless_if(is_in(INSTALLING, module)),
        InputSubject::TaskForFile(_) | InputSubject::Definition(_) => Meaning::Harmless,
        InputSubject::ValueIn(subject) => match subject.as_ref() {
            InputSubject::Field(path) => fields::meaning(pair, path),
            InputSubject::File(_, path) => pointers.meaning(path).unwrap_or(Meaning::NotUnderstood),
            _ => Meaning::NotUnderstood,
        },
        InputSubject::Task(_, TaskEffect::Removes)
        | InputSubject::BaseImage(_)
        | InputSubject::Service(_)
        | InputSubject::Object { .. }
        | InputSubject::Other(_) => Meaning::NotUnderstood,
    }
}

fn of_start_on_host(pair: &NodeDifferences<'_, '_>, difference: &PlanDifference) -> Meaning {
    let sources = pair.new.sources();
    let mut scripts = pair.new.node.starts.iter().map(|start| sources.name(sources.origin(start.span).file));
    match &difference.place {
        Some(place) if scripts.any(|script| script == place.file) => by_commands(pair),
        _ => Meaning::NotUnderstood,
    }
}

/// An edit of the start is understood if it only touches commands that are.
fn by_commands(pair: &NodeDifferences<'_, '_>) -> Meaning {
    Meaning::judged_if(
        pair.old.node.deploy_effects.unknown_commands == pair.new.node.deploy_effects.unknown_commands,
    )
}

/// The rules about directories need to know the disks behind them, and take it that Kafka may write there.
fn knows_disks(pair: &NodeDifferences<'_, '_>) -> bool {
    if mounts_from_variables(pair.old) != mounts_from_variables(pair.new) {
        return false;
    }
    [pair.old, pair.new].into_iter().all(|side| {
        let dirs = side.model().data_dirs(side.node);
        let is_known =
            !dirs.is_empty() && dirs.iter().all(|dir| dir.disk != Disk::Unknown && dir.path.starts_with('/'));
        let is_writable = dirs.iter().filter_map(|dir| dir.mount).all(|mount| !mount.read_only);
        (is_known && is_writable) || side.model().strimzi_cluster(side.node).is_some()
    })
}

/// The mounts such as `${CONFIG}:/etc/kafka`, whose content is unknown, without those that lead to a data directory.
fn mounts_from_variables<'r>(side: NodeInRevision<'_, 'r>) -> Vec<(&'r str, PartlyKnown)> {
    let dirs = side.model().data_dirs(side.node);
    let mut mounts = Vec::new();
    for mount in side.process().into_iter().flat_map(|process| &process.mounts) {
        let has_data = dirs.iter().filter_map(|dir| dir.mount).any(|own| own.path() == mount.path());
        if let (MountSource::Variable(source), false) = (&mount.source, has_data) {
            mounts.push((mount.path(), PartlyKnown::new(source.slice(), &side.model().hole_sources)));
        }
    }
    mounts
}

fn is_added(difference: &PlanDifference) -> bool {
    difference.values.as_ref().is_some_and(|values| values.old == PrintableValue::Unset)
}

/// Is it one of the words in `list`?
fn is_in(list: &str, word: &str) -> bool {
    list.split(' ').any(|listed| listed == word)
}
