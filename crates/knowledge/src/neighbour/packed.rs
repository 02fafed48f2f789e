//! Property files inside the value of a setting, either as plain text (Conduktor) or in base64 (Kafdrop).

use crate::kafka::pem;
use crate::kafka::setting::{Setting, SettingOrigin};
use kraftlint_reading::properties;
use kraftlint_reading::text::Text;

/// Parses the value of `packed` as a property file. The key of `packed` becomes a prefix of each key in the result.
pub fn settings(packed: &Setting, is_base64: bool) -> Vec<Setting> {
    let text = if is_base64 { decode_base64(&packed.value) } else { Some(packed.value.clone()) };
    let Some(text) = text else { return Vec::new() };

    let parsed = properties::parse_text(text.slice());
    let to_setting = |property: properties::Property| {
        let name = Text::decoded(format!("{}.{}", packed.key(), property.key), property.key.place());
        Setting::new(name, property.value, SettingOrigin::File)
    };
    parsed.properties.into_iter().map(to_setting).collect()
}

/// Returns `None` if the value is unknown, or is not UTF-8 text in base64.
fn decode_base64(value: &Text) -> Option<Text> {
    let bytes = pem::decode(value.known_str()?)?;
    let decoded = String::from_utf8(bytes).ok()?;
    Some(Text::decoded(decoded, value.place()))
}
