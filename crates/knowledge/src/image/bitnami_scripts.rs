//! Tells which version of Bitnami's scripts an image has: how they choose between KRaft and ZooKeeper, and whether they edit a mounted
//! file. The scripts changed twice in 2023, and tags without a revision moved to the newer images.
//!
//! Source: "Notable changes" in the README of bitnami/containers, `bitnami/kafka`.

use super::reference::ImageReference;

/// How the scripts choose between KRaft and ZooKeeper.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum BitnamiModeSelection {
    /// From April 2023 on: KRaft, unless `KAFKA_ENABLE_KRAFT` says no. Roles, id and voters have defaults.
    KraftByDefault,
    /// From August 2023 on: KRaft if roles are set. Nothing has a default.
    WithoutDefaults,
}

/// The revisions of one release in which the scripts changed. The revision is the number after `-r` in a tag.
struct ScriptChanges {
    release: &'static str,
    /// The first revision with KRaft by default.
    kraft_by_default: u32,
    /// The first revision without defaults, if the release has one.
    without_defaults: Option<u32>,
}

const SCRIPT_CHANGES: [ScriptChanges; 5] = [
    ScriptChanges { release: "3.2.3", kraft_by_default: 73, without_defaults: Some(161) },
    ScriptChanges { release: "3.3.2", kraft_by_default: 29, without_defaults: Some(176) },
    ScriptChanges { release: "3.4.0", kraft_by_default: 23, without_defaults: None },
    ScriptChanges { release: "3.4.1", kraft_by_default: 0, without_defaults: Some(50) },
    ScriptChanges { release: "3.5.0", kraft_by_default: 0, without_defaults: None },
];

/// Stands for the last revision of a release, whatever its number is.
const LAST_REVISION: u32 = u32::MAX;

impl BitnamiModeSelection {
    /// Returns the behaviour of the scripts in `image`. `None` for earlier and later images, and if the tag does not show it.
    pub fn of(image: &ImageReference<'_>) -> Option<BitnamiModeSelection> {
        if image.has_digest {
            return None;
        }

        let tag = image.tag?;
        let (release, suffix) = tag.split_once('-').unwrap_or((tag, ""));
        // A tag without a patch number points to the last patch release.
        let release = match release {
            "3.2" => "3.2.3",
            "3.3" => "3.3.2",
            "3.4" => "3.4.1",
            release => release,
        };

        let changes = SCRIPT_CHANGES.iter().find(|changes| changes.release == release)?;
        let are_revisions_alike = changes.kraft_by_default == 0 && changes.without_defaults.is_none();
        let revision = match suffix.rsplit_once("-r") {
            // Revision numbers restarted with Debian 12, as in `3.4.1-debian-12-r2`.
            _ if suffix.starts_with("debian-12") => LAST_REVISION,
            Some((_, number)) => number.parse().ok()?,
            // `bitnamilegacy` has the last revision, and all revisions of 3.5.0 behave alike. Any other tag may be any revision.
            None if image.namespace == "bitnamilegacy" || are_revisions_alike => LAST_REVISION,
            None => return None,
        };
        match changes.without_defaults {
            Some(first) if revision >= first => Some(BitnamiModeSelection::WithoutDefaults),
            _ => (revision >= changes.kraft_by_default).then_some(BitnamiModeSelection::KraftByDefault),
        }
    }
}

/// Returns `true` if the scripts of `image` certainly edit a server.properties that is mounted over their own. Since August 2023,
/// they leave it alone (`kafka/setup.sh`).
pub fn edits_mounted_file(image: &ImageReference<'_>) -> bool {
    if let Some(scripts) = BitnamiModeSelection::of(image) {
        return scripts == BitnamiModeSelection::KraftByDefault;
    }
    match *image.version_numbers() {
        // Without a revision, these tags moved on to the later scripts.
        [3, 2..=4] | [3, 2, 3] | [3, 3, 2] | [3, 4, 1] => {
            !image.has_digest && image.tag.is_some_and(|tag| tag.contains("-r"))
        }
        [0..=2, ..] | [3, 0..=4, ..] => true,
        _ => false,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_early_tags_edit_a_mounted_file() {
        let edits = |tag| edits_mounted_file(&ImageReference::parse(&format!("bitnami/kafka:{tag}")));
        for tag in ["2.8.1", "3.1", "3.3.1", "3.3.2-debian-11-r5", "3.4.0", "3.4.1-debian-11-r49", "3.5.0"] {
            assert!(edits(tag), "{tag}");
        }
        for tag in ["3", "3.3.2", "3.4", "3.4.1-debian-11-r50", "3.5", "3.5.1", "4.0.0", "latest"] {
            assert!(!edits(tag), "{tag}");
        }
    }

    #[test]
    fn tells_scripts_by_tag() {
        for (image, scripts) in [
            ("bitnami/kafka:3.4.0-debian-11-r22", None),
            ("bitnami/kafka:3.4.0-debian-11-r23", Some(BitnamiModeSelection::KraftByDefault)),
            ("bitnami/kafka:3.4.1-debian-11-r49", Some(BitnamiModeSelection::KraftByDefault)),
            ("bitnami/kafka:3.4.1-debian-11-r50", Some(BitnamiModeSelection::WithoutDefaults)),
            ("bitnami/kafka:3.4.1-debian-12-r2", Some(BitnamiModeSelection::WithoutDefaults)),
            ("bitnami/kafka:3.4", None),
            ("bitnami/kafka:3.5.0", Some(BitnamiModeSelection::KraftByDefault)),
            ("bitnamilegacy/kafka:3.4", Some(BitnamiModeSelection::WithoutDefaults)),
            ("bitnamilegacy/kafka:3.4.0", Some(BitnamiModeSelection::KraftByDefault)),
            ("bitnamilegacy/kafka:3.3.1", None),
            ("bitnamilegacy/kafka:3.5", None),
        ] {
            assert_eq!(BitnamiModeSelection::of(&ImageReference::parse(image)), scripts, "{image}");
        }
    }
}
