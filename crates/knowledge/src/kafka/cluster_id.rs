//! Cluster ids: where a node gets its id, what `kafka-storage format` accepts, and what it writes. Also derives a valid id from
//! other text.
//!
//! Up to 3.6, the id must be a 16-byte UUID in URL-safe base64, and is written in canonical form; since 3.7,
//! any string is written unchanged (`StorageTool`, `Uuid.fromString`).

use super::base64::{URL_SAFE, decode};
use super::version::VersionSet;
use base64::Engine as _;
use kraftlint_reading::source::Span;
use kraftlint_reading::text::Text;

/// The variables that people set by mistake for an image that only reads `CLUSTER_ID`.
pub const MISTAKEN_VARIABLES: [&str; 3] =
    ["KAFKA_CLUSTER_ID", "KAFKA_KRAFT_CLUSTER_ID", "KAFKA_CFG_CLUSTER_ID"];

/// A cluster id for a node.
#[derive(Debug, Clone)]
pub struct NodeClusterId {
    pub value: IdValue,
    pub source: IdSource,
    /// Where the id is set.
    pub span: Span,
}

/// The value of a cluster id.
#[derive(Debug, Clone)]
pub enum IdValue {
    Known(Text),
    /// The output of `random-uuid`, which differs on each run.
    Random,
    Unknown,
}

/// Where a cluster id comes from.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum IdSource {
    /// An environment variable that the image uses for formatting.
    Variable,
    /// The image supplies the id, because the variable is not set.
    Image,
    /// A `kafka-storage format` command.
    Format,
    /// `meta.properties` of a formatted directory.
    Meta,
}

/// Returns the releases that require the cluster id to be a UUID.
pub fn releases_requiring_uuid() -> VersionSet {
    VersionSet::before((3, 7, 0))
}

/// Derives a valid cluster id from a hash of `texts`, so that the same input always gives the same id.
pub fn derive_from<'t>(texts: impl Iterator<Item = &'t [u8]>) -> String {
    // FNV-1a with 128 bits.
    const OFFSET_BASIS: u128 = 0x6c62_272e_07bb_0142_62b8_2175_6295_c58d;
    const PRIME: u128 = 0x0000_0000_0100_0000_0000_0000_0000_013b;

    let mut hash = OFFSET_BASIS;
    for byte in texts.flatten() {
        hash = (hash ^ u128::from(*byte)).wrapping_mul(PRIME);
    }
    // Clearing the highest bit makes the id start with a letter. Tools would read a leading dash as an option.
    URL_SAFE.encode((hash & (u128::MAX >> 1)).to_be_bytes())
}

/// Returns the id as releases up to 3.6 store it.
///
/// # Errors
/// Why those releases reject the id, as a phrase that follows "it": "decodes to 7 bytes; a UUID has 16".
pub fn canonical(id: &str) -> Result<String, String> {
    parse_uuid(id).map(|uuid| URL_SAFE.encode(uuid.to_be_bytes()))
}

/// Parses `id` as Kafka's `Uuid.fromString` does. The errors are those of [`canonical`].
pub(super) fn parse_uuid(id: &str) -> Result<u128, String> {
    // 22 digits, and two optional padding characters.
    const MAX_LENGTH: usize = 24;
    if id.len() > MAX_LENGTH {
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

/// Returns the id that a node stores when it is formatted with `id`.
///
/// Returns `None` if the id is rejected, or if the result differs between `releases`.
pub fn stored_form(id: &str, releases: VersionSet) -> Option<String> {
    if !releases.intersects(releases_requiring_uuid()) {
        return Some(id.to_owned());
    }
    let canonical = canonical(id).ok();
    if releases.is_subset_of(releases_requiring_uuid()) {
        return canonical;
    }
    canonical.filter(|canonical| canonical == id)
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
