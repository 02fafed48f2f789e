//! Whose way of naming variables a container or a variable follows.

use super::variable::{MARKS, prefixes};
use super::{Facts, IMAGES, apache, bitnami};

/// The image whose variables a container has. For an unknown image, their `names` decide. `None` if they do not become
/// settings.
pub fn of_container<'a>(
    image: &'static Facts,
    names: impl Iterator<Item = &'a str>,
) -> Option<&'static Facts> {
    if !image.is_unknown() {
        return image.prefix.and(Some(image));
    }

    let mut is_server = false;
    for name in names {
        let Some(rest) = name.strip_prefix("KAFKA_") else { continue };
        if rest.starts_with("CFG_") {
            return Some(&bitnami::KAFKA);
        }
        is_server |= MARKS.contains(&rest);
    }
    is_server.then_some(usual())
}

/// The first image with the prefix that the variable `name` has, or else the [`usual`] one.
pub fn of_variable(name: &str) -> &'static Facts {
    let Some(prefix) = prefixes().iter().copied().find(|prefix| name.starts_with(prefix)) else {
        return usual();
    };
    IMAGES.iter().copied().find(|image| image.prefix == Some(prefix)).unwrap_or(usual())
}

/// The image whose names apply if nothing points to another one.
pub fn usual() -> &'static Facts {
    &apache::KAFKA
}
