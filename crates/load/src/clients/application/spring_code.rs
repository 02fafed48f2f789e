//! What a Spring application needs, and has neither in its settings nor in its code: for `@KafkaListener`, and for its serializers.

use std::collections::BTreeMap;

use super::code;
use crate::shared::files::setup_folders::SetupFolders;
use crate::shared::prelude::*;
use kraftlint_knowledge::neighbour::SPRING;
use kraftlint_knowledge::neighbour::variables::bare;
use kraftlint_model::{OwnCode, SpringListener};
use kraftlint_reading::comments;

/// Settings that bring in others.
const ELSEWHERE: [&str; 7] = [
    "configimport",
    "cloudconfig",
    "cloudconsul",
    "cloudkubernetes",
    "cloudnacos",
    "cloudzookeeper",
    "apollo",
];

/// Packages whose classes are trusted anyway, or that belong to the framework.
const OF_OTHERS: [&str; 4] = ["java.", "org.springframework.", "org.apache.", "com.fasterxml."];

/// What the files of an application may set for all of its listeners.
#[derive(Clone, Copy, Default)]
struct Sets {
    /// More settings may come from elsewhere.
    more: bool,
    group: bool,
    /// Which classes messages may have.
    types: bool,
    /// The address of a schema registry.
    registry: bool,
}

impl Sets {
    fn or(self, other: Sets) -> Sets {
        Sets {
            more: self.more || other.more,
            group: self.group || other.group,
            types: self.types || other.types,
            registry: self.registry || other.registry,
        }
    }

    fn in_settings(spring: &Neighbour) -> Sets {
        let keys: Vec<String> = spring.settings.iter().map(|setting| bare(setting.key())).collect();
        let has = |word: &str| keys.iter().any(|key| key.contains(word));
        Sets {
            more: ELSEWHERE.into_iter().any(has),
            group: has("groupid"),
            types: has("springjson"),
            registry: has("schemaregistry"),
        }
    }

    fn in_code(code: &Text) -> Sets {
        let says = |words: [&str; 3]| words.iter().any(|word| code.as_str().contains(word));
        Sets {
            more: false,
            group: says(["GROUP_ID", "\"group.id\"", "setGroupId"]),
            types: says(["TRUSTED_PACKAGES", "rustedPackages", "JsonDeserializer"]),
            registry: says(["SCHEMA_REGISTRY", "schema.registry", "chemaRegistry"]),
        }
    }
}

/// What each neighbour lacks. Only the first file of a Spring application lacks anything.
pub(super) fn find(reader: &mut Reader<'_>, model: &Model) -> Vec<OwnCode> {
    // The variables of a container may be for any application.
    let mut for_all = Sets::default();
    // By the folder above `src`: the first file with settings, and what all of them set.
    let mut applications: BTreeMap<&str, (&Neighbour, Sets)> = BTreeMap::new();
    for spring in model.neighbours.iter().filter(|n| n.program.name == SPRING) {
        let own = Sets::in_settings(spring);
        // Modules may share the file with the registry through a profile.
        for_all.registry |= own.registry;
        if spring.process.is_some() {
            for_all = for_all.or(own);
        } else if let Some((top, _)) = spring.folder.split_once("src/main/resources") {
            let (_, sets) = applications.entry(top).or_insert((spring, Sets::default()));
            *sets = sets.or(own);
        }
    }
    // It exists to get settings from a server.
    let has_bootstrap = |spring: &Neighbour| {
        by_name::find_in(reader.files, &spring.folder, &by_name::SPRING_BOOTSTRAP_FILES).is_some()
    };
    applications.retain(|_, (spring, sets)| !for_all.or(*sets).more && !has_bootstrap(spring));
    if applications.is_empty() {
        return model.neighbours.iter().map(|_| OwnCode::default()).collect();
    }
    let setups = SetupFolders::around(applications.values().map(|(spring, _)| spring.folder.as_str()));
    let [group, types, registry] = ["groupid", "springjson", "schemaregistry"].map(|part| {
        let giving = model.processes().filter(|(_, process)| has_argument(process, part));
        setups.reach(giving.map(|(_, process)| reader.sources.name(process.file)))
    });
    for (spring, sets) in applications.values_mut() {
        sets.group |= group.covers(&spring.folder);
        sets.types |= types.covers(&spring.folder);
        sets.registry |= registry.covers(&spring.folder);
    }

    let code = texts(reader);
    let started = code.iter().filter(|(_, text)| text.as_str().contains("@SpringBootApplication"));
    let started: HashSet<&str> = started.filter_map(|(name, _)| top(name)).collect();
    // A library of the project may create the consumers, so all code counts but that of other applications.
    for (name, text) in &code {
        let sets = match top(name).filter(|top| started.contains(top)) {
            Some(top) => applications.get_mut(top).map(|(_, sets)| sets),
            None => Some(&mut for_all),
        };
        if let Some(sets) = sets {
            *sets = sets.or(Sets::in_code(text));
        }
    }
    let lacks = |spring: &Neighbour| {
        let (own, _) = spring.folder.split_once("src/main/resources")?;
        let sets = for_all.or(applications.get(own).filter(|(first, _)| std::ptr::eq(*first, spring))?.1);
        let texts = code.iter().filter(|(name, _)| top(name) == Some(own));
        let listeners = texts.flat_map(|(_, text)| listeners(text, sets)).collect();
        Some(OwnCode {
            listeners,
            without_registry: if sets.registry { None } else { needs_registry(spring) },
            ..OwnCode::default()
        })
    };
    model.neighbours.iter().map(|neighbour| lacks(neighbour).unwrap_or_default()).collect()
}

/// The class of a serializer or deserializer of Confluent that looks up its schemas.
fn needs_registry(spring: &Neighbour) -> Option<Text> {
    let is_it = |class: &str| {
        let name =
            class.strip_prefix("io.confluent.kafka.serializers.").and_then(|rest| rest.rsplit('.').next());
        name.is_some_and(|name| starts_with_any(name, &["KafkaAvro", "KafkaProtobuf", "KafkaJsonSchema"]))
    };
    let mut classes = spring
        .settings
        .iter()
        .filter(|setting| setting.key().ends_with("erializer"))
        .map(|setting| &setting.value);
    classes.find(|class| class.known().is_some_and(|class| is_it(class.trim()))).cloned()
}

/// The folder above `src`, as the start of the file's name.
fn top(file: &str) -> Option<&str> {
    Some(file.split_once("src/main/")?.0)
}

/// The listeners in a file with code that may lack a setting.
fn listeners(text: &Text, sets: Sets) -> Vec<SpringListener> {
    const NAMES_GROUP: [&str; 4] = ["groupId", "id", "topicPartitions", "containerFactory"];
    let listener = |start: usize| {
        let annotation = text.slice().range(start..start + "@KafkaListener".len()).to_text();
        let (Some(arguments), rest) = parentheses(text.as_str(), start) else { return None };
        let mut words = arguments.split(|c: char| !c.is_alphanumeric());
        let lacks_group =
            !sets.group && !arguments.contains("group.id") && !words.any(|word| NAMES_GROUP.contains(&word));
        let names_types =
            sets.types || arguments.contains("spring.json.") || arguments.contains("deserializer");
        let class = if names_types { None } else { class(text, rest) };
        (lacks_group || class.is_some()).then_some(SpringListener { annotation, lacks_group, class })
    };
    text.as_str().match_indices("@KafkaListener(").filter_map(|(start, _)| listener(start)).collect()
}

/// Does a container give its program such a setting in the command, or in an option for Java? `part` is a [`bare`] part of its key.
fn has_argument(process: &Process, part: &str) -> bool {
    process.actions().operands().chain(process.values()).any(|text| {
        text.as_str().contains("spring")
            && bare(&comments::blank(comments::ANY_FORMAT, text.as_str())).contains(part)
    })
}

/// The code in Java and Kotlin, with the names of the files.
fn texts(reader: &mut Reader<'_>) -> Vec<(String, Text)> {
    let files = reader.files.listed(&by_name::is_for_jvm);
    files.into_iter().filter_map(|name| Some((name.clone(), code::read(reader, &name)?))).collect()
}

/// The text in the next parentheses, and the place behind them.
fn parentheses(text: &str, start: usize) -> (Option<&str>, usize) {
    let mut depth = 0u32;
    let Some(open) = text.get(start..).and_then(|rest| rest.find('(')).map(|at| start + at) else {
        return (None, start);
    };
    for (at, c) in text.get(open..).unwrap_or_default().char_indices() {
        depth = match c {
            '(' => depth + 1,
            ')' => depth - 1,
            _ => depth,
        };
        if depth == 0 {
            return (text.get(open + 1..open + at), open + at + 1);
        }
    }
    (None, start)
}

/// The class of the first parameter of the method that begins at `from`, and its package.
fn class(text: &Text, from: usize) -> Option<(Text, String)> {
    const OTHERS: [&str; 4] = ["String", "Object", "Integer", "Long"];
    let all = text.as_str();
    let head = all.get(from..)?.split('{').next()?;
    let is_method = !head.contains(['@', ';']) && !head.split_whitespace().any(|word| word == "class");
    let (parameters, end) = parentheses(all, from);
    let parameters = parameters.filter(|p| is_method && !p.contains(['<', '@']))?;
    let start = end - 1 - parameters.len();
    let first = parameters.split(',').next()?;
    // `order: OrderPlaced` in Kotlin, `final OrderPlaced order` in Java.
    let name = match first.split_once(':') {
        Some((_, class)) => class.trim(),
        None => first.split_whitespace().rev().nth(1)?,
    };
    let is_class =
        name.starts_with(|c: char| c.is_ascii_uppercase()) && name.chars().all(char::is_alphanumeric);
    if !is_class || OTHERS.contains(&name) {
        return None;
    }
    let after = |line: &str, word: &str| {
        Some(line.trim().strip_prefix(word)?.trim().trim_end_matches(';').trim_end().to_owned())
    };
    let imported = all.lines().filter_map(|line| after(line, "import "));
    let is_of_others = |package: &String| starts_with_any(package, &OF_OTHERS);
    let named =
        imported.clone().find_map(|import| Some(import.strip_suffix(name)?.strip_suffix('.')?.to_owned()));
    // The class may come from any of `import com.example.events.*`.
    let is_open = named.is_none()
        && imported.into_iter().any(|import| import.ends_with(".*") && !is_of_others(&import));
    let package = named.or_else(|| all.lines().find_map(|line| after(line, "package ")))?;
    if is_open || is_of_others(&package) {
        return None;
    }
    let at = start + parameters.find(name)?;
    Some((text.slice().range(at..at + name.len()).to_text(), package))
}
