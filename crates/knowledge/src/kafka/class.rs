//! The classes that a setting may name: which exist in a release, and what they can be used for.
//!
//! Source: `catalog/classes.tsv`, exported from the released jars by `oracle/kafka`. Users' own classes
//! are unknown.

use super::catalog;
use super::version::KafkaRelease;
use crate::spelling;

/// Classes that cannot be instantiated from outside.
const UNMADE: [&str; 3] = ["ClientTelemetryReporter", "HttpJwtRetriever", "ScramServerCallbackHandler"];

/// The packages whose plugins are all known.
const KAFKA: [&str; 2] = ["org.apache.kafka.clients.", "org.apache.kafka.common."];
const JAVA: [&str; 2] = ["java.", "javax."];

/// Classes of every Java that people write where any class will do.
const FILLERS: [&str; 6] = [
    "java.lang.Object",
    "java.lang.String",
    "java.lang.Integer",
    "java.lang.Void",
    "java.util.ArrayList",
    "java.util.HashMap",
];

/// What is known of a class.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ClassLookup {
    /// It exists and has the requested kind.
    Fits,
    /// It exists but has another kind.
    Other,
    /// It is in another release, but not in this one.
    Not,
    /// Neither Kafka nor Java has a plugin with this name. There may still be another class with it.
    NoPlugin,
    /// This is not a valid class name.
    NoName,
    /// A user's class, or one from a library that may be installed.
    Unknown,
}

/// What `release` finds when it loads the class `name` for use as `kind`: `serializer`, `login`, as in the
/// catalog.
pub fn find(name: &str, kind: &str, release: KafkaRelease) -> ClassLookup {
    let own = catalog::class(name);
    if let Some(class) = own.filter(|class| class.releases >> release.index() & 1 == 1) {
        let made = name.rsplit('.').next().is_none_or(|simple| !UNMADE.contains(&simple));
        return if class.is(kind) && made { ClassLookup::Fits } else { ClassLookup::Other };
    }
    if own.is_some() {
        ClassLookup::Not
    } else if FILLERS.contains(&name) {
        ClassLookup::Other
    } else if !is_name(name) {
        ClassLookup::NoName
    } else if KAFKA.iter().chain(&JAVA).any(|package| name.starts_with(package)) || meant(name).is_some() {
        ClassLookup::NoPlugin
    } else {
        ClassLookup::Unknown
    }
}

/// Is `name`, which is not one of Kafka's plugins, a misspelling? Then there is no such class: the 3,500 other
/// classes in the jars from 3.0.0 to 4.4.0 start with a capital letter, and none has a name similar to that of
/// a plugin.
pub fn is_misspelt(name: &str) -> bool {
    fn last(name: &str) -> &str {
        name.rsplit(['.', '$']).next().unwrap_or(name)
    }
    let word = last(name);
    let near = |plugin: &str| spelling::is_near(word, plugin);
    meant(name).is_some()
        || KAFKA.iter().any(|package| name.starts_with(package))
            && (word.starts_with(char::is_lowercase) || catalog::classes().map(last).any(near))
}

/// The plugin of Kafka that a wrong package was probably meant for: a letter or two differ, as in `corg.apache.kafka…`, a part is missing, or a
/// login module is in another package of Kafka or of Java. Copies of Kafka's classes inside other libraries have longer names.
pub fn meant(name: &str) -> Option<&'static str> {
    let (package, word) = name.rsplit_once('.')?;
    let is_module = word.ends_with("LoginModule")
        && ["org.apache.kafka.", "com.sun.security."].iter().any(|start| package.starts_with(start));
    let lacks_part = |right: &str| {
        let mut parts = right.split('.');
        package.starts_with("org.")
            && package.contains(".security.")
            && package.split('.').all(|own| parts.any(|part| part == own))
    };
    catalog::classes().find(|plugin| {
        let other = plugin.strip_suffix(word).and_then(|rest| rest.strip_suffix('.'));
        other.is_some_and(|other| {
            other != package && (is_module || lacks_part(other) || spelling::is_near(other, package))
        }) || plugin.ends_with("LoginModule")
            && !word.ends_with(plugin.rsplit('.').next().unwrap_or(plugin))
            && spelling::is_near(plugin, name)
    })
}

/// Can a class have this name? A class without a package is not a plugin, because Java cannot even import it.
pub fn is_name(name: &str) -> bool {
    let begins = |c: char| c.is_alphabetic() || matches!(c, '_' | '$');
    name.contains('.')
        && name.split('.').all(|part| {
            let mut characters = part.chars();
            characters.next().is_some_and(begins) && characters.all(|c| begins(c) || c.is_numeric())
        })
}
