//! Dialects: the families of images that map their variables alike.

use super::family::style;
use crate::image::{Family, confluent, of_family};
use crate::kafka::version::VersionSet;

/// How the variables of an image become properties. New programs use [`Family`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Dialect {
    /// As in apache/kafka.
    Apache,
    /// As in cp-kafka.
    Confluent,
    /// As in cp-server.
    ConfluentServer,
    /// As in confluent-local.
    ConfluentLocal,
    /// As in Bitnami's image.
    Bitnami,
    /// As in the images of wurstmeister and Debezium.
    Plain,
    /// They do not become properties.
    None,
}

impl From<Dialect> for Family {
    fn from(dialect: Dialect) -> Family {
        match dialect {
            Dialect::Apache => Family::Apache,
            Dialect::Confluent => Family::Confluent,
            Dialect::ConfluentServer => Family::ConfluentServer,
            Dialect::ConfluentLocal => Family::ConfluentLocal,
            Dialect::Bitnami => Family::Bitnami,
            Dialect::Plain => Family::Wurstmeister,
            Dialect::None => Family::NotKafka,
        }
    }
}

/// The dialect of a family. For an unknown one, the `names` of the variables decide.
pub fn dialect<'a>(family: Family, names: impl Iterator<Item = &'a str>) -> Dialect {
    match style(family, names) {
        Some(Family::Apache | Family::ApacheNative | Family::Ubuntu) => Dialect::Apache,
        Some(Family::Confluent) => Dialect::Confluent,
        Some(Family::ConfluentServer) => Dialect::ConfluentServer,
        Some(Family::ConfluentLocal) => Dialect::ConfluentLocal,
        Some(Family::Bitnami) => Dialect::Bitnami,
        Some(Family::Wurstmeister | Family::Debezium) => Dialect::Plain,
        _ => Dialect::None,
    }
}

/// The property that the variable `name` becomes in a [`Family`] or a [`Dialect`], if any.
pub fn property(family: impl Into<Family>, name: &str, versions: VersionSet) -> Option<String> {
    of_family(family.into()).property(name, versions)
}

/// The variable that becomes `key` in a [`Family`] or a [`Dialect`], if there is one.
pub fn variable(family: impl Into<Family>, key: &str, versions: VersionSet) -> Option<String> {
    of_family(family.into()).variable(key, versions)
}

/// True if the entrypoint writes a blank line after each property.
pub fn parts_lines(dialect: Dialect, versions: VersionSet) -> bool {
    matches!(dialect, Dialect::Confluent | Dialect::ConfluentServer) && confluent::has_spaced_lines(versions)
}
