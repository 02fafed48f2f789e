//! Whether a difference is known to be harmless, is judged by a rule, or is not understood.
//!
//! Whatever no list here names is not understood, and makes the verdict uncertain.

mod parts;
mod settings;

use super::difference::{Difference, Kind, Shown};
use super::pair::Pair;
use engine::cluster::storage::disks::Disk;
use engine::handling::Handling;

#[derive(Clone, Copy, PartialEq, Eq)]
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
pub(super) fn not_understood(pair: &Pair<'_, '_>) -> Vec<String> {
    let open = pair.differences.iter().filter(|one| meaning(pair, one) == Meaning::NotUnderstood);
    let mut keys = Vec::from_iter(open.map(|difference| difference.key.clone()));

    let [old, new] = [pair.old, pair.new].map(|side| Handling::of(side.model(), side.node.at));
    for (service, commands) in &new.other_services {
        if old.other_services.get(service) != Some(commands) {
            keys.push(format!("the service {service}"));
        }
    }
    if pair.new.is_in_kubernetes() && has_other_own_image(pair) {
        keys.push("the tag of its image".to_owned());
    }
    keys
}

/// Another tag may have been built from other files than those that are here.
fn has_other_own_image(pair: &Pair<'_, '_>) -> bool {
    let [old, new] = [pair.old, pair.new].map(|side| Some(side.process()?.image.as_ref()?.as_str()));
    pair.new.node.built.is_some() && old != new
}

fn meaning(pair: &Pair<'_, '_>, difference: &Difference) -> Meaning {
    match difference.kind {
        Kind::Count | Kind::Default => Meaning::Judged,
        Kind::Setting => settings::meaning(pair, &difference.key),
        // The model follows what the image's own entrypoint does with each variable.
        Kind::Variable if pair.new.node.entry.is_some() => Meaning::Judged,
        Kind::Variable | Kind::Runtime => parts::meaning(pair, difference),
    }
}

/// The rules about directories need to know the disks behind them, and take it that Kafka may write there.
fn knows_disks(pair: &Pair<'_, '_>) -> bool {
    [pair.old, pair.new].into_iter().all(|side| {
        let dirs = side.model().data_dirs(side.node);
        let is_known =
            !dirs.is_empty() && dirs.iter().all(|dir| dir.disk != Disk::Unknown && dir.path.starts_with('/'));
        let is_writable = dirs.iter().filter_map(|dir| dir.mount).all(|mount| !mount.read_only);
        (is_known && is_writable) || side.model().strimzi_cluster(side.node).is_some()
    })
}

fn is_added(difference: &Difference) -> bool {
    difference.values.as_ref().is_some_and(|values| values.old == Shown::Unset)
}

/// Is it one of the words in `list`?
fn is_in(list: &str, word: &str) -> bool {
    list.split(' ').any(|listed| listed == word)
}
