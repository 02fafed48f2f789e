//! Configuration files of applications whose framework creates the Kafka clients: Spring's `application.yml`
//! and similar, as properties or YAML.
//!
//! A file may have several documents, and a document may be for one profile only: it then overrides those for
//! all profiles. In the same way, `application-prod.yml` overrides `application.yml` next to it.

use super::program::{self, EmbeddedClientSettings, ProgramEntry};
use super::spring_binding;
use crate::shared::files::node_names::NodeNamer;
use crate::shared::files::reader::Reader;
use crate::shared::prelude::*;
use crate::shared::search::addresses::is_local;
use kraftlint_knowledge::neighbour::variables::names_servers;
use kraftlint_knowledge::neighbour::{self, KnownProgram, PropertiesParser, application};
use kraftlint_reading::yaml::{NodeId, YamlKind};

/// What the configuration file of an application sets for one profile, or for all.
pub(crate) struct ApplicationProfile {
    pub(crate) file: FileId,
    pub(crate) program: &'static KnownProgram,
    pub(crate) entries: Vec<ProgramEntry>,
    /// The profile that its documents name.
    pub(crate) profile: Option<String>,
}

impl ApplicationProfile {
    /// From a property file, in which `#---` separates documents.
    pub(crate) fn of_properties(
        file: FileId,
        program: &'static KnownProgram,
        properties: &Properties,
        sources: &Sources,
    ) -> Vec<ApplicationProfile> {
        let is_border = |comment: &&Span| matches!(sources.text(**comment).trim_end(), "#---" | "!---");
        let mut borders = properties.comments.iter().filter(is_border).map(|c| c.start).peekable();
        let mut documents = vec![Vec::new()];
        for property in &properties.properties {
            while borders.next_if(|border| *border < property.line.start).is_some() {
                documents.push(Vec::new());
            }
            if let Some(document) = documents.last_mut() {
                document.push(ProgramEntry { key: property.key.clone(), value: property.value.clone() });
            }
        }
        ApplicationProfile::by_profile(file, program, documents)
    }

    /// From a YAML file, if it configures an application.
    pub(crate) fn of_yaml(tree: &YamlTree) -> Option<Vec<ApplicationProfile>> {
        top_keys(tree).find(|key| neighbour::may_be_for_framework(key))?;
        let read = |form: Form| -> Vec<_> { documents(tree, form).collect() };
        let written = read(Form::Written);
        let keys: Vec<&str> = written.iter().flatten().map(|entry| entry.key.as_str()).collect();
        let program =
            neighbour::of_keys(&keys).filter(|program| program.parser == PropertiesParser::Framework)?;
        let documents = if program.name == application::QUARKUS.name { written } else { read(Form::Typed) };
        Some(ApplicationProfile::by_profile(tree.file(), program, documents))
    }

    fn by_profile(
        file: FileId,
        program: &'static KnownProgram,
        documents: Vec<Vec<ProgramEntry>>,
    ) -> Vec<ApplicationProfile> {
        let mut all = Groups::default();
        for document in documents.into_iter().map(spring_binding::keys) {
            let named = document
                .iter()
                .find(|entry| names_profile(entry))
                .map(|entry| entry.value.as_str().to_owned());
            for entry in document {
                let profile = profile_of_address(&entry).map(str::to_owned).or_else(|| named.clone());
                all.add(profile, entry);
            }
        }
        all.into_iter()
            .map(|(profile, entries)| ApplicationProfile { file, program, entries, profile })
            .collect()
    }

    /// Its name, for display.
    pub(crate) fn name(&self, sources: &Sources, names: NodeNamer<'_>) -> String {
        let file = names.of_file(sources.name(self.file));
        self.profile.as_ref().map_or_else(|| file.clone(), |profile| format!("{file}:{profile}"))
    }

    /// What the files of one application have in common, `folder/application`, and the profile that this is for.
    fn place<'a>(&'a self, sources: &'a Sources) -> (String, Option<&'a str>) {
        let name = sources.name(self.file);
        let stem = path::file_name(name).split('.').next().unwrap_or("");
        let parts = stem.split_once('-').filter(|(stem, _)| matches!(*stem, "application" | "bootstrap"));
        let (stem, of_file) = parts.map_or((stem, None), |(stem, profile)| (stem, Some(profile)));
        (path::join(path::parent(name), stem), self.profile.as_deref().or(of_file))
    }
}

/// Quarkus puts the profile before a key. On `localhost`, another profile than `dev` has a broker of its own.
fn profile_of_address(entry: &ProgramEntry) -> Option<&str> {
    let (profile, key) = entry.key.as_str().strip_prefix('%')?.split_once('.')?;
    (profile != "dev" && names_servers(key) && is_local(&entry.value)).then_some(profile)
}

/// The settings in a YAML or JSON file that hold for all profiles.
pub(crate) fn common(tree: &YamlTree) -> Vec<ProgramEntry> {
    documents(tree, Form::Written).filter(|entries| !entries.iter().any(names_profile)).flatten().collect()
}

/// Adds the applications that YAML files configure. Files of Compose projects are excluded.
pub(crate) fn read_yaml(
    reader: &mut Reader<'_>,
    model: &Model,
    candidates: &[(Candidate, FileId)],
    applications: &mut Vec<ApplicationProfile>,
) {
    let used = model.files_of_deployments();
    for (_, file) in candidates.iter().filter(|(c, file)| c.role == Role::Yaml && !used.contains(file)) {
        // Most YAML files are for something else.
        if !reader.mentions(*file, &["kafka"]) || reader.is_manifest_or_workflow(*file) {
            continue;
        }
        let tree = reader.yaml(*file);
        if let Some(found) = ApplicationProfile::of_yaml(&tree) {
            reader.log.comments.extend(tree.comments());
            applications.extend(found);
        }
    }
}

/// The clients in each application, if it has any, and the profile that somebody has to choose for it.
pub(crate) fn clients(
    applications: &[ApplicationProfile],
    sources: &Sources,
) -> Vec<(Option<EmbeddedClientSettings>, Option<String>)> {
    let mut common: HashMap<String, Vec<ProgramEntry>> = HashMap::default();
    let mut with_address: HashSet<(String, &str)> = HashSet::default();
    for application in applications {
        match application.place(sources) {
            (home, None) => common.entry(home).or_default().extend(application.entries.iter().cloned()),
            (_, Some(_)) if program::bootstrap(&application.entries).is_empty() => {}
            (home, Some(profile)) => _ = with_address.insert((home, profile)),
        }
    }
    let inside = |application: &ApplicationProfile| {
        let ApplicationProfile { program, entries, .. } = application;
        // A later document overrides an earlier one.
        let mut keys = HashSet::default();
        let mut bootstrap =
            program::bootstrap(entries.iter().rev().filter(|entry| keys.insert(entry.key.as_str())));
        bootstrap.reverse();
        let (home, profile) = application.place(sources);
        let below: &[ProgramEntry] = common.get(&home).map_or(&[], Vec::as_slice);
        let parts = match profile {
            None => program::parts(program, below),
            Some(_) if program::parts(program, entries).is_empty() => Vec::new(),
            Some(_) => program::parts(program, &[below, entries].concat()),
        };
        let inside = EmbeddedClientSettings { bootstrap, parts };
        let active = active(below);
        let to_choose = match profile {
            Some(profile) => (!is_on(profile, &active)).then(|| profile.to_owned()),
            // Its address only counts without the profile that replaces it.
            None => {
                let replaces = |name: &&&str| {
                    !inside.bootstrap.is_empty() && with_address.contains(&(home.clone(), **name))
                };
                active.iter().find(replaces).map(|name| format!("!{name}"))
            }
        };
        (inside.filled(), to_choose)
    };
    applications.iter().map(inside).collect()
}

/// The profiles that these settings turn on, also as the default of a variable.
fn active(entries: &[ProgramEntry]) -> Vec<&str> {
    const KEYS: [&str; 3] = ["spring.profiles.active", "spring.profiles.default", "spring.profiles.include"];
    let values = entries.iter().filter(|entry| KEYS.contains(&entry.key.as_str()));
    let lists = values.filter_map(|entry| entry.value.as_str().trim_end_matches('}').rsplit(':').next());
    lists.flat_map(|list| list.split(',')).map(str::trim).collect()
}

/// Does a list such as `dev, !cloud` apply? Longer expressions count as off.
pub(crate) fn is_on(profiles: &str, active: &[&str]) -> bool {
    profiles.split([',', '|']).map(str::trim).any(|name| match name.strip_prefix('!') {
        Some(name) => is_one_profile(name) && !active.contains(&name),
        None => active.contains(&name),
    })
}

fn names_profile(entry: &ProgramEntry) -> bool {
    let key = entry.key.as_str();
    key == "spring.profiles" || key.starts_with("spring.config.activate.")
}

/// Not a list, and not an expression such as `!test`.
pub(crate) fn is_one_profile(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|b| b.is_ascii_alphanumeric() || b == b'-')
}

/// The entries of the documents for this profile; `None` if it is unclear which these are.
pub(crate) fn for_profile(tree: &YamlTree, profile: &str) -> Option<Vec<ProgramEntry>> {
    let mut all = Vec::new();
    for mut entries in documents(tree, Form::Written) {
        let Some(named) = entries.iter().position(names_profile).map(|at| entries.remove(at).value) else {
            continue;
        };
        if Some(named.as_str()).filter(|named| is_one_profile(named))? == profile {
            all.append(&mut entries);
        }
    }
    Some(all)
}

/// All settings of a YAML file. In a list of mappings, the number of an item is a part of its keys: `kafka.clusters.0.name`.
pub(crate) fn settings(tree: &YamlTree) -> Vec<ProgramEntry> {
    documents(tree, Form::WithLists).flatten().collect()
}

/// How YAML becomes settings.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Form {
    /// Values as they are written. Lists of mappings are skipped, because applications have no client settings in them.
    Written,
    /// Values as Spring reads them.
    Typed,
    /// With lists of mappings.
    WithLists,
}

fn documents(tree: &YamlTree, form: Form) -> impl Iterator<Item = Vec<ProgramEntry>> {
    tree.documents().iter().map(move |root| {
        let mut entries = Vec::new();
        flatten(tree, *root, "", form, &mut entries);
        entries
    })
}

/// Keys joined by dots, as Spring and Quarkus read YAML. A list of plain values becomes a single value with commas.
fn flatten(tree: &YamlTree, node: NodeId, above: &str, form: Form, out: &mut Vec<ProgramEntry>) {
    for entry in tree.entries(node) {
        let Some(name) = tree.str(entry.key) else { continue };
        // `"[a.b]"` is a key that contains a dot.
        let name = name.strip_prefix('[').and_then(|name| name.strip_suffix(']')).unwrap_or(name);
        let key = if above.is_empty() { name.to_owned() } else { [above, ".", name].concat() };
        let value = match tree.resolve(entry.value).map(|id| tree.kind(id)) {
            Some(YamlKind::Mapping(_)) => {
                flatten(tree, entry.value, &key, form, out);
                continue;
            }
            Some(YamlKind::Sequence(items))
                if form == Form::WithLists && items.iter().any(|item| tree.is_mapping(*item)) =>
            {
                for (i, item) in items.iter().enumerate() {
                    flatten(tree, *item, &format!("{key}.{i}"), form, out);
                }
                continue;
            }
            Some(YamlKind::Sequence(items)) => {
                let mut list = Text::at(tree.span(entry.value));
                for (i, item) in items.iter().filter_map(|item| tree.text(*item)).enumerate() {
                    if i > 0 {
                        list.push_decoded(",", item.place());
                    }
                    list.push(item.slice());
                }
                Some(list)
            }
            _ if form == Form::Typed => spring_binding::value(tree, entry.value),
            _ => tree.text(entry.value),
        };
        let Some(value) = value else { continue };
        out.push(ProgramEntry { key: Text::decoded(key, tree.span(entry.key)), value });
    }
}

/// The keys with which all settings start. They rule out most files.
pub(crate) fn top_keys(tree: &YamlTree) -> impl Iterator<Item = &str> {
    let entries = tree.documents().iter().flat_map(|root| tree.entries(*root));
    entries.filter_map(|entry| tree.str(entry.key)).map(|key| key.trim_matches(['[', ']']))
}
