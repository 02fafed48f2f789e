//! Base64 as `java.util.Base64` reads it: padding is optional, but must be complete if there is any, and extra bits are ignored.

use base64::engine::{DecodePaddingMode, GeneralPurpose, GeneralPurposeConfig};
use base64::{Engine as _, alphabet};

const JAVA: GeneralPurposeConfig = GeneralPurposeConfig::new()
    .with_encode_padding(false)
    .with_decode_allow_trailing_bits(true)
    .with_decode_padding_mode(DecodePaddingMode::Indifferent);

pub(crate) static BASIC: GeneralPurpose = GeneralPurpose::new(&alphabet::STANDARD, JAVA);
pub(crate) static URL_SAFE: GeneralPurpose = GeneralPurpose::new(&alphabet::URL_SAFE, JAVA);

/// Decodes `text`. Returns `None` if Java rejects it.
pub(crate) fn decode(variant: &GeneralPurpose, text: &str) -> Option<Vec<u8>> {
    let has_short_padding = text.ends_with('=') && !text.len().is_multiple_of(4);
    if has_short_padding {
        return None;
    }
    variant.decode(text).ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn takes_what_java_takes() {
        for (text, length) in [("", 0), ("N3E=", 2), ("N3E", 2), ("N3", 1), ("N3==", 1)] {
            assert_eq!(decode(&BASIC, text).map(|bytes| bytes.len()), Some(length), "{text}");
        }
        for refused in ["N", "N3=", "N3E==", "N3Er=", "=", "N-_E", "N3 E"] {
            assert_eq!(decode(&BASIC, refused), None, "{refused}");
        }
    }
}
