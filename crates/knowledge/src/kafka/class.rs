//! The classes that a setting may name: which exist in a release, and what they can be used for.
//!
//! Source: `catalog/classes.tsv`, exported from the released jars by `oracle/kafka`. Users' own classes
//! are unknown.

use super::catalog;
use super::version::{KafkaRelease, VersionSet};
use crate::spelling;

/// The simple names of the classes in the catalog that cannot be instantiated from a setting.
const NOT_INSTANTIABLE: [&str; 3] =
    ["ClientTelemetryReporter", "HttpJwtRetriever", "ScramServerCallbackHandler"];

/// The packages whose plugins are all known.
const KAFKA_PACKAGES: [&str; 2] = ["org.apache.kafka.clients.", "org.apache.kafka.common."];
const JAVA_PACKAGES: [&str; 2] = ["java.", "javax."];

/// JDK classes that people use as a dummy value where a setting needs some class.
const DUMMY_CLASSES: [&str; 6] = [
    "java.lang.Object",
    "java.lang.String",
    "java.lang.Integer",
    "java.lang.Void",
    "java.util.ArrayList",
    "java.util.HashMap",
];

/// The result of looking up a class in one release.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ClassLookup {
    /// The class exists and is of the requested kind.
    Usable,
    /// The class exists, but is of another kind or cannot be instantiated.
    Unsuitable,
    /// The class only exists in other releases.
    NotInRelease,
    /// Neither Kafka nor Java has a plugin with this name. A class that is not a plugin may still have it.
    NoPlugin,
    /// The name is not a fully qualified class name.
    InvalidName,
    /// A user's class, or one from a library that may be installed.
    Unknown,
}

/// Looks up the class `name` in `release`, for use as one of the catalog's kinds, such as `serializer` or `login`.
pub fn look_up(name: &str, kind: &str, release: KafkaRelease) -> ClassLookup {
    if let Some(class) = catalog::class(name) {
        let is_in_release = VersionSet::from_bits(class.releases).intersects(release.into());
        if !is_in_release {
            return ClassLookup::NotInRelease;
        }
        let is_instantiable = !NOT_INSTANTIABLE.contains(&simple_name(name));
        return if class.is_of_kind(kind) && is_instantiable {
            ClassLookup::Usable
        } else {
            ClassLookup::Unsuitable
        };
    }
    if DUMMY_CLASSES.contains(&name) {
        return ClassLookup::Unsuitable;
    }
    if !is_qualified_name(name) {
        return ClassLookup::InvalidName;
    }
    let is_in_known_package =
        KAFKA_PACKAGES.iter().chain(&JAVA_PACKAGES).any(|package| name.starts_with(package));
    if is_in_known_package || intended_class(name).is_some() {
        ClassLookup::NoPlugin
    } else {
        ClassLookup::Unknown
    }
}

/// Returns `true` if `name`, which is not one of Kafka's plugins, is a misspelling, so that no such class exists.
///
/// The 3,500 other classes in the jars from 3.0.0 to 4.4.0 start with a capital letter, and none has a name similar to that of a
/// plugin.
pub fn is_misspelt(name: &str) -> bool {
    if intended_class(name).is_some() {
        return true;
    }
    if !KAFKA_PACKAGES.iter().any(|package| name.starts_with(package)) {
        return false;
    }
    let class = innermost_name(name);
    class.starts_with(char::is_lowercase)
        || catalog::classes().any(|plugin| spelling::is_near(class, innermost_name(plugin)))
}

/// Returns the Kafka plugin that `name` was probably meant to be, if `name` has the wrong package or is a misspelt login module.
///
/// A package is wrong if a letter or two differ, as in `corg.apache.kafka…`, if a segment is missing, or if a login module is in
/// another package of Kafka or Java. Shaded copies of Kafka's classes have longer names, so they do not match.
pub fn intended_class(name: &str) -> Option<&'static str> {
    let (package, class) = name.rsplit_once('.')?;
    for plugin in catalog::classes() {
        if let Some(plugin_package) = plugin.strip_suffix(class).and_then(|rest| rest.strip_suffix('.'))
            && is_mistaken_package(class, package, plugin_package)
        {
            return Some(plugin);
        }
        // A typo such as `PlainLoginModul`. A name that only adds a prefix, such as `MyPlainLoginModule`, is the user's class.
        if plugin.ends_with("LoginModule")
            && !class.ends_with(simple_name(plugin))
            && spelling::is_near(plugin, name)
        {
            return Some(plugin);
        }
    }
    None
}

/// Returns `true` if `package` was written by mistake for `plugin_package`, which has a plugin named `class`.
fn is_mistaken_package(class: &str, package: &str, plugin_package: &str) -> bool {
    if package == plugin_package {
        return false;
    }
    // A login module in a package of Kafka or the JDK is not the user's class, however much the packages differ.
    let is_builtin_login_module = class.ends_with("LoginModule")
        && ["org.apache.kafka.", "com.sun.security."].iter().any(|prefix| package.starts_with(prefix));
    is_builtin_login_module
        || is_shortened_security_package(package, plugin_package)
        || spelling::is_near(plugin_package, package)
}

/// Returns `true` if `package` is a security package whose segments all occur in `full_package`, in the same order.
fn is_shortened_security_package(package: &str, full_package: &str) -> bool {
    let mut full_segments = full_package.split('.');
    package.starts_with("org.")
        && package.contains(".security.")
        && package.split('.').all(|segment| full_segments.any(|full_segment| full_segment == segment))
}

/// Returns the name of a class without its package.
fn simple_name(name: &str) -> &str {
    name.rsplit('.').next().unwrap_or(name)
}

/// Returns the name of a class without its package and outer classes: `Inner` for `a.Outer$Inner`.
fn innermost_name(name: &str) -> &str {
    name.rsplit(['.', '$']).next().unwrap_or(name)
}

/// Returns `true` if `name` is a fully qualified class name. A class without a package is not a plugin, because Java cannot import it.
pub fn is_qualified_name(name: &str) -> bool {
    name.contains('.') && name.split('.').all(is_identifier)
}

fn is_identifier(text: &str) -> bool {
    let is_start = |c: char| c.is_alphabetic() || matches!(c, '_' | '$');
    let mut characters = text.chars();
    characters.next().is_some_and(is_start) && characters.all(|c| is_start(c) || c.is_numeric())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_shortened_package_keeps_the_order_of_segments() {
        let full = "org.apache.kafka.common.security.plain";
        assert!(is_shortened_security_package("org.apache.kafka.security.plain", full));
        assert!(!is_shortened_security_package("org.kafka.apache.security.plain", full));
    }
}
