//! Whether settings may get their values from a configuration provider.

use crate::base::prelude::*;

/// Is there a configuration provider, so that a `${…}` may stand for anything? A name without a class does not count.
pub(crate) fn has_providers(settings: &KafkaSettings) -> bool {
    let named = settings.get("config.providers").map_or("", |s| s.value.as_str());
    named.split(',').any(|name| settings.get(&format!("config.providers.{name}.class")).is_some())
}
