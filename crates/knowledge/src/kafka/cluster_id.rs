//! Cluster ids: what `kafka-storage format` accepts, and what it writes.
//!
//! Up to 3.6, the id must be a 16-byte UUID in URL-safe base64, and is written in canonical form; since 3.7,
//! any string is written unchanged (`StorageTool`, `Uuid.fromString`).

use super::version::VersionSet;
use reading::source::Span;
use reading::text::Text;

/// The variables in which people give the id to an image that only reads `CLUSTER_ID`.
pub const OTHER_VARIABLES: [&str; 3] = ["KAFKA_CLUSTER_ID", "KAFKA_KRAFT_CLUSTER_ID", "KAFKA_CFG_CLUSTER_ID"];

/// A cluster id for a node.
#[derive(Debug, Clone)]
pub struct ClusterId {
    /// The id.
    pub value: IdValue,
    /// Where it comes from.
    pub source: IdSource,
    /// The place that sets it.
    pub span: Span,
}

/// The value of an id.
#[derive(Debug, Clone)]
pub enum IdValue {
    /// This value.
    Known(Text),
    /// A different one each time (`random-uuid`).
    Random,
    /// Unknown.
    Unknown,
}

/// Where a cluster id comes from.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum IdSource {
    /// An environment variable that the image uses for formatting.
    Variable,
    /// The image, because the variable is missing.
    Image,
    /// A `kafka-storage format` command.
    Format,
    /// `meta.properties` of a formatted directory.
    Meta,
}

/// Releases that check the id.
#[must_use]
pub fn checking_releases() -> VersionSet {
    VersionSet::before((3, 7, 0))
}

/// An id that depends on `texts` only: a 16-byte UUID in URL-safe base64.
#[must_use]
pub fn made_from<'t>(texts: impl Iterator<Item = &'t [u8]>) -> String {
    // FNV-1a with 128 bits.
    let mut hash: u128 = 0x6c62_272e_07bb_0142_62b8_2175_6295_c58d;
    for byte in texts.flatten() {
        hash = (hash ^ u128::from(*byte)).wrapping_mul(0x0000_0000_0100_0000_0000_0000_0000_013b);
    }
    const DIGITS: &[u8; 64] = b"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";
    // The last digit has two bits. The first is a letter, because tools would take a dash for an option.
    let digit = |shift: u32| (hash >> shift) as usize & if shift == 122 { 31 } else { 63 };
    let shifts = (0..21).map(|i| digit(122 - 6 * i)).chain([(hash as usize & 3) << 4]);
    shifts.filter_map(|digit| DIGITS.get(digit)).map(|digit| char::from(*digit)).collect()
}

/// The id as releases up to 3.6 store it.
///
/// # Errors
/// Why they reject it, as a phrase that follows "it": "has 7 bytes when decoded, not 16".
pub fn canonical(id: &str) -> Result<String, String> {
    if id.len() > 24 {
        return Err(format!("has {} characters; a base64 UUID has 22", id.len()));
    }
    let digits = id.trim_end_matches('=');
    let padding = id.len() - digits.len();
    let mut bits = Vec::with_capacity(22);
    for c in digits.chars() {
        match value(c) {
            Some(v) => bits.push(v),
            None => return Err(format!("contains `{c}`, which is not a URL-safe base64 character")),
        }
    }
    let bytes = bits.len() * 6 / 8;
    if bits.len() % 4 == 1 || padding != 0 && !(bits.len() + padding).is_multiple_of(4) || bytes != 16 {
        return Err(format!("decodes to {bytes} bytes; a UUID has 16"));
    }
    // The last character has four unused bits.
    if let Some(last) = bits.last_mut() {
        *last &= 0b11_0000;
    }
    Ok(bits.into_iter().map(letter).collect())
}

/// The resulting id of a node with one of `releases`; `None` if that depends on the release or is rejected.
#[must_use]
pub fn stored(id: &str, releases: VersionSet) -> Option<String> {
    if !releases.meets(checking_releases()) {
        return Some(id.to_owned());
    }
    let canonical = canonical(id).ok();
    if releases.within(checking_releases()) {
        return canonical;
    }
    canonical.filter(|c| c == id)
}

fn value(c: char) -> Option<u8> {
    match c {
        'A'..='Z' => Some(c as u8 - b'A'),
        'a'..='z' => Some(c as u8 - b'a' + 26),
        '0'..='9' => Some(c as u8 - b'0' + 52),
        '-' => Some(62),
        '_' => Some(63),
        _ => None,
    }
}

fn letter(v: u8) -> char {
    char::from(match v {
        0..=25 => b'A' + v,
        26..=51 => b'a' + (v - 26),
        52..=61 => b'0' + (v - 52),
        62 => b'-',
        _ => b'_',
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn canonical_form() {
        assert_eq!(canonical("MkU3OEVBNTcwNTJENDM2Qk").as_deref(), Ok("MkU3OEVBNTcwNTJENDM2Qg"));
        assert_eq!(canonical("LelM2dIFQkiUFVXCECqRWA").as_deref(), Ok("LelM2dIFQkiUFVXCECqRWA"));
        assert_eq!(canonical("LelM2dIFQkiUFVXCECqRWA==").as_deref(), Ok("LelM2dIFQkiUFVXCECqRWA"));
        assert!(canonical("my-cluster").is_err());
        assert!(canonical("123e4567-e89b-12d3-a456-426614174000").is_err());
        assert!(canonical("LelM2dIFQkiUFVXCECqRW").is_err());
        assert!(canonical("LelM2dIFQkiUFVXCECqR+A").is_err());
        assert!(canonical("").is_err());
    }
}
