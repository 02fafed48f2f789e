//! The facts about an image, asked by its family. Newer images have no family of their own, so kraftlint asks `Facts`.

use crate::image::contents::Contents;
use crate::image::demand::Demand;
use crate::image::{self, Container, Family, Formatting, Started, of_family};
use crate::kafka::version::VersionSet;

impl Family {
    /// Every family of Kafka images.
    pub const NAMED: [Family; 10] = [
        Family::Apache,
        Family::ApacheNative,
        Family::Confluent,
        Family::ConfluentServer,
        Family::ConfluentLocal,
        Family::Bitnami,
        Family::Wurstmeister,
        Family::Debezium,
        Family::Ubuntu,
        Family::FileOnly,
    ];

    /// The name for display and JSON; `None` if the family is unknown.
    pub fn name(self) -> Option<&'static str> {
        of_family(self).name()
    }

    /// The family of that [`name`](Family::name).
    pub fn named(name: &str) -> Option<Family> {
        Family::NAMED.iter().copied().find(|f| f.name() == Some(name))
    }

    /// The image's name in a sentence.
    pub fn title(self) -> &'static str {
        of_family(self).title
    }

    /// True for an image whose default entrypoint starts a Kafka server.
    pub fn is_kafka(self) -> bool {
        of_family(self).is_kafka()
    }

    /// Does the entrypoint format a new data directory with the cluster id alone, without users or initial voters?
    pub fn formats_plainly(self) -> bool {
        of_family(self).formatting == Formatting::Plain
    }

    /// Where the entrypoint looks for a complete configuration file.
    pub fn config_files(self) -> &'static [&'static str] {
        of_family(self).config_files
    }

    /// The file that its entrypoint uses if there is none of these, and no variable becomes a setting.
    pub fn default_file(self) -> Option<&'static str> {
        of_family(self).default_file
    }

    /// The variable that names another folder with this file.
    pub fn config_folder(self) -> Option<&'static str> {
        of_family(self).config_folder
    }

    /// Whether the entrypoint starts a server if the command begins with `word`. `None` if it runs the command instead.
    pub fn serves(self, word: &str) -> Option<bool> {
        of_family(self).serves(word)
    }

    /// The variables without which the entrypoint stops, apart from the cluster id.
    pub fn demands(self) -> impl Iterator<Item = &'static Demand> {
        of_family(self).demands()
    }

    /// Variables that must be empty, or the entrypoint stops, in every release. With the names that it uses for them.
    pub fn refused_variables(self) -> &'static [(&'static str, &'static str)] {
        of_family(self).refused_variables
    }

    /// The releases whose entrypoint rejects KAFKA_ADVERTISED_LISTENERS if KAFKA_PROCESS_ROLES is `controller`.
    pub fn refuses_advertised_on_controller(self) -> VersionSet {
        (of_family(self).refuses_advertised_on_controller)()
    }
}

/// What the image's own entrypoint makes of `container`.
pub fn start(container: Container<'_>) -> Started {
    of_family(container.family).start(container)
}

/// The family whose variables a container has. For an unknown image, the variables themselves decide. `None` if they do not become
/// settings.
pub fn style<'a>(family: Family, names: impl Iterator<Item = &'a str>) -> Option<Family> {
    Some(image::style::of_container(of_family(family), names)?.family)
}

/// The folder in which images of this family expect data, and the uid that needs it, whatever the image is called.
pub fn data(family: Family) -> Option<(&'static str, u32)> {
    let data = of_family(family).data?;
    Some((data.folder, data.user))
}

/// The inside of the image `reference`; `None` if it is unknown.
pub fn contents_of(reference: &str, family: Family, versions: VersionSet) -> Option<&'static Contents> {
    of_family(family).contents(reference, versions)
}
