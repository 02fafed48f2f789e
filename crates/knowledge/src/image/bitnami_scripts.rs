//! Which of Bitnami's scripts are in an image of 2023. They changed twice in that year, and tags without a revision moved along.
//!
//! Source: "Notable changes" in the README of bitnami/containers, `bitnami/kafka`.

use super::reference::Reference;

/// How the scripts choose between KRaft and ZooKeeper.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Scripts {
    /// From April 2023 on: KRaft, unless `KAFKA_ENABLE_KRAFT` says no. Roles, id and voters have defaults.
    KraftByDefault,
    /// From August 2023 on: KRaft if roles are set. Nothing has a default.
    WithoutDefaults,
}

/// A release, its first revision with KRaft by default, and its first one without defaults.
const REVISIONS: [(&str, u32, Option<u32>); 5] = [
    ("3.2.3", 73, Some(161)),
    ("3.3.2", 29, Some(176)),
    ("3.4.0", 23, None),
    ("3.4.1", 0, Some(50)),
    ("3.5.0", 0, None),
];

impl Scripts {
    /// `None` for earlier and later images, and if the tag does not say.
    pub fn of(image: &Reference<'_>) -> Option<Scripts> {
        if image.digest {
            return None;
        }

        let tag = image.tag?;
        let (name, rest) = tag.split_once('-').unwrap_or((tag, ""));
        let name = match name {
            "3.2" => "3.2.3",
            "3.3" => "3.3.2",
            "3.4" => "3.4.1",
            name => name,
        };

        let (_, by_default, without_defaults) =
            REVISIONS.into_iter().find(|(release, ..)| *release == name)?;
        let revision = match rest.rsplit_once("-r") {
            // The numbers began again with Debian 12.
            _ if rest.starts_with("debian-12") => u32::MAX,
            Some((_, number)) => number.parse().ok()?,
            // The archive has the last revision. Whoever still has `bitnami/kafka` may have any.
            None if image.space == "bitnamilegacy" || by_default == 0 && without_defaults.is_none() => {
                u32::MAX
            }
            None => return None,
        };
        match without_defaults {
            Some(first) if revision >= first => Some(Scripts::WithoutDefaults),
            _ => (revision >= by_default).then_some(Scripts::KraftByDefault),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn tells_scripts_by_tag() {
        for (image, scripts) in [
            ("bitnami/kafka:3.4.0-debian-11-r22", None),
            ("bitnami/kafka:3.4.0-debian-11-r23", Some(Scripts::KraftByDefault)),
            ("bitnami/kafka:3.4.1-debian-11-r49", Some(Scripts::KraftByDefault)),
            ("bitnami/kafka:3.4.1-debian-11-r50", Some(Scripts::WithoutDefaults)),
            ("bitnami/kafka:3.4.1-debian-12-r2", Some(Scripts::WithoutDefaults)),
            ("bitnami/kafka:3.4", None),
            ("bitnami/kafka:3.5.0", Some(Scripts::KraftByDefault)),
            ("bitnamilegacy/kafka:3.4", Some(Scripts::WithoutDefaults)),
            ("bitnamilegacy/kafka:3.4.0", Some(Scripts::KraftByDefault)),
            ("bitnamilegacy/kafka:3.3.1", None),
            ("bitnamilegacy/kafka:3.5", None),
        ] {
            assert_eq!(Scripts::of(&Reference::parse(image)), scripts, "{image}");
        }
    }
}
