//! Cluster ids: what `kafka-storage format` accepts, and what it writes.
//!
//! Up to 3.6, the id must be a 16-byte UUID in URL-safe base64, and is written in canonical form; since 3.7,
//! any string is written unchanged (`StorageTool`, `Uuid.fromString`).

use super::base64::{URL_SAFE, decode};
use super::version::VersionSet;
use base64::Engine as _;
use kraftlint_reading::source::Span;
use kraftlint_reading::text::Text;

/// The variables in which people give the id to an image that only reads `CLUSTER_ID`.
pub const OTHER_VARIABLES: [&str; 3] = ["KAFKA_CLUSTER_ID", "KAFKA_KRAFT_CLUSTER_ID", "KAFKA_CFG_CLUSTER_ID"];

/// A cluster id for a node.
#[derive(Debug, Clone)]
pub struct NodeClusterId {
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
pub fn checking_releases() -> VersionSet {
    VersionSet::before((3, 7, 0))
}

/// An id that depends on `texts` only: a 16-byte UUID in URL-safe base64.
pub fn made_from<'t>(texts: impl Iterator<Item = &'t [u8]>) -> String {
    // FNV-1a with 128 bits.
    let mut hash: u128 = 0x6c62_272e_07bb_0142_62b8_2175_6295_c58d;
    for byte in texts.flatten() {
        hash = (hash ^ u128::from(*byte)).wrapping_mul(0x0000_0000_0100_0000_0000_0000_0000_013b);
    }
    // Without the highest bit it starts with a letter. Tools would take a dash for an option.
    URL_SAFE.encode((hash & (u128::MAX >> 1)).to_be_bytes())
}

/// The id as releases up to 3.6 store it.
///
/// # Errors
/// Why they reject it, as a phrase that follows "it": "has 7 bytes when decoded, not 16".
pub fn canonical(id: &str) -> Result<String, String> {
    uuid(id).map(|uuid| URL_SAFE.encode(uuid.to_be_bytes()))
}

/// `Uuid.fromString`
pub(super) fn uuid(id: &str) -> Result<u128, String> {
    if id.len() > 24 {
        return Err(format!("has {} characters; a base64 UUID has 22", id.len()));
    }
    let digits = id.trim_end_matches('=');
    if let Some(c) = digits.chars().find(|c| !c.is_ascii_alphanumeric() && !matches!(c, '-' | '_')) {
        return Err(format!("contains `{c}`, which is not a URL-safe base64 character"));
    }
    let bytes = decode(&URL_SAFE, id).and_then(|bytes| bytes.try_into().ok());
    bytes
        .map(u128::from_be_bytes)
        .ok_or_else(|| format!("decodes to {} bytes; a UUID has 16", digits.len() * 6 / 8))
}

/// The resulting id of a node with one of `releases`; `None` if that depends on the release or is rejected.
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
