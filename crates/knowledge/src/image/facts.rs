//! What there is to know about a family of images.

use super::demand::Demand;
use super::reference::Reference;
use super::start::Start;
use crate::kafka::version::{Named, VersionSet};

/// A family of images, which have the same entrypoint. What a family leaves out is as in [`Facts::NONE`].
#[derive(Debug)]
pub(super) struct Facts {
    /// The name in JSON and in `kraftlint.toml`.
    pub(super) name: &'static str,
    /// The name in a sentence.
    pub(super) title: &'static str,
    /// The vendor's repositories: namespace and name.
    pub(super) official: &'static [(&'static str, &'static str)],
    /// Other repositories with this entrypoint. The namespace `*` stands for any: the name alone is enough.
    pub(super) others: &'static [(&'static str, &'static str)],
    /// The Kafka release that the tag names.
    pub(super) release: fn(&Reference<'_>) -> Option<Named>,
    /// The releases that the image may contain if the tag names none.
    pub(super) unnamed: fn(&Reference<'_>) -> VersionSet,
    /// The scripts that a command may mention to run the entrypoint.
    pub(super) entrypoint: &'static [&'static str],
    /// Where the entrypoint looks for a complete configuration file.
    pub(super) config_files: &'static [&'static str],
    /// The file that it uses if there is none of these, and no variable becomes a setting.
    pub(super) default_file: Option<&'static str>,
    /// The variable that names another folder with this file.
    pub(super) config_folder: Option<&'static str>,
    /// Whether the entrypoint starts a server if this is the first word of the command. `None` if it runs the command instead.
    pub(super) command: fn(&str) -> Option<bool>,
    /// What the entrypoint makes of a container.
    pub(super) start: fn(&mut Start<'_>),
    /// The property that a variable becomes.
    pub(super) property: fn(&str, VersionSet) -> Option<String>,
    /// The variable that becomes a property, if there is one.
    pub(super) variable: fn(&str) -> String,
    /// The variables that it requires. KL131 handles the cluster id.
    pub(super) demands: &'static [&'static [Demand]],
    /// Variables that must be empty, or the entrypoint stops; this is true for every release. With the names that it uses for them.
    pub(super) refused: &'static [(&'static str, &'static str)],
    /// The releases whose entrypoint rejects KAFKA_ADVERTISED_LISTENERS if KAFKA_PROCESS_ROLES is `controller`.
    pub(super) refuses_advertised_on_controller: fn() -> VersionSet,
}

impl Facts {
    /// An image of which nothing is known.
    pub(super) const NONE: Facts = Facts {
        name: "",
        title: "this image",
        official: &[],
        others: &[],
        release: |_| None,
        unnamed: |_| VersionSet::all(),
        entrypoint: &[],
        config_files: &[],
        default_file: None,
        config_folder: None,
        command: |_| None,
        start: |_| {},
        property: |_, _| None,
        variable: |_| String::new(),
        demands: &[],
        refused: &[],
        refuses_advertised_on_controller: || VersionSet::NONE,
    };
}
