//! Property files inside the value of a setting: as they are (Conduktor), or in base64 (Kafdrop).

use crate::kafka::pem;
use crate::kafka::setting::{Setting, SettingOrigin};
use kraftlint_reading::properties;
use kraftlint_reading::text::Text;

/// The settings in the property file that is the value of `packed`. Their keys begin with its key.
pub fn settings(packed: &Setting, is_base64: bool) -> Vec<Setting> {
    let text = match is_base64 {
        false => packed.value.clone(),
        true => {
            match packed.value.known().and_then(pem::decode).and_then(|bytes| String::from_utf8(bytes).ok()) {
                Some(text) => Text::decoded(text, packed.value.place()),
                None => return Vec::new(),
            }
        }
    };
    let parsed = properties::parse_text(text.slice());
    let setting = |p: properties::Property| {
        let name = Text::decoded(format!("{}.{}", packed.key(), p.key), p.key.place());
        Setting::new(name, p.value, SettingOrigin::File)
    };
    parsed.properties.into_iter().map(setting).collect()
}
