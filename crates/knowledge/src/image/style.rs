//! Decides which image's naming convention turns environment variables into Kafka settings, such as `KAFKA_NODE_ID` into `node.id`.

use super::variable::{SERVER_VARIABLES, prefixes};
use super::{IMAGES, ImageFacts, apache, bitnami};

/// The image whose naming convention a container's variables follow. For an unknown image, it is guessed from the variable `names`.
/// `None` if the variables do not become Kafka settings.
pub fn of_container<'a>(
    image: &'static ImageFacts,
    names: impl Iterator<Item = &'a str>,
) -> Option<&'static ImageFacts> {
    if !image.is_unknown() {
        return image.prefix.is_some().then_some(image);
    }

    let mut is_server = false;
    for name in names {
        let Some(rest) = name.strip_prefix("KAFKA_") else { continue };
        if rest.starts_with("CFG_") {
            return Some(&bitnami::KAFKA);
        }
        // Clients have `KAFKA_` variables too, so the prefix alone does not show a server.
        is_server |= SERVER_VARIABLES.contains(&rest);
    }
    is_server.then_some(default_convention())
}

/// The first image whose prefix matches the variable `name`, or else the [`default_convention`] image.
pub fn of_variable(name: &str) -> &'static ImageFacts {
    let Some(prefix) = prefixes().iter().copied().find(|prefix| name.starts_with(prefix)) else {
        return default_convention();
    };
    IMAGES.iter().copied().find(|image| image.prefix == Some(prefix)).unwrap_or(default_convention())
}

/// The image whose naming convention applies by default: `apache/kafka`.
pub fn default_convention() -> &'static ImageFacts {
    &apache::KAFKA
}
