//! Finds the settings that a Spring application needs for its `@KafkaListener` methods and its serializers, but that neither its
//! configuration nor its code provides.

mod listeners;
mod provided;

use std::collections::BTreeMap;

use super::code_files::read_code;
use crate::shared::files::setup_folders::SetupFolders;
use crate::shared::prelude::*;
use kraftlint_knowledge::neighbour::SPRING;
use kraftlint_model::NeighbourCode;
use listeners::find_incomplete_listeners;
use provided::{GROUP_ID, JSON_TYPES, ProvidedSettings, SCHEMA_REGISTRY, passes_spring_setting};

/// Returns the missing settings for each of the model's neighbours. They are only recorded for the first configuration file of each
/// Spring application.
pub(super) fn find(reader: &mut Reader<'_>, model: &Model) -> Vec<NeighbourCode> {
    let mut applications = Applications::from_settings(model);
    applications.remove_externally_configured(reader);
    if applications.by_module.is_empty() {
        return model.neighbours.iter().map(|_| NeighbourCode::default()).collect();
    }

    applications.add_container_arguments(reader, model);
    let source_files = read_jvm_sources(reader);
    applications.add_code(&source_files);

    model
        .neighbours
        .iter()
        .map(|neighbour| applications.missing_settings(neighbour, &source_files).unwrap_or_default())
        .collect()
}

struct Application<'m> {
    /// The first of the application's configuration files.
    first_file: &'m Neighbour,
    provided: ProvidedSettings,
}

/// All Spring applications, and the settings that are provided to them.
#[derive(Default)]
struct Applications<'m> {
    /// The applications by the part of their paths before `src/main/`.
    by_module: BTreeMap<&'m str, Application<'m>>,
    /// The settings that any of the applications may get.
    shared: ProvidedSettings,
}

impl<'m> Applications<'m> {
    /// Collects the applications, and what the Spring configuration files and the variables of Spring containers provide.
    fn from_settings(model: &'m Model) -> Self {
        let mut applications = Self::default();
        for spring in model.neighbours.iter().filter(|neighbour| neighbour.program.name == SPRING) {
            let provided = ProvidedSettings::in_settings(spring);
            // Modules may share the file with the registry's address through a profile.
            applications.shared.schema_registry |= provided.schema_registry;

            if spring.process.is_some() {
                // It is unknown which application the container runs.
                applications.shared.add(provided);
            } else if let Some(module) = module_of_settings(spring) {
                let new = Application { first_file: spring, provided: ProvidedSettings::default() };
                applications.by_module.entry(module).or_insert(new).provided.add(provided);
            }
        }
        applications
    }

    /// Removes the applications that may get further settings from elsewhere, such as a configuration server.
    fn remove_externally_configured(&mut self, reader: &Reader<'_>) {
        self.by_module.retain(|_, application| {
            if self.shared.external_settings || application.provided.external_settings {
                return false;
            }
            // The purpose of `bootstrap.yml` is to load settings from a server.
            by_name::find_in(reader.files, &application.first_file.folder, &by_name::SPRING_BOOTSTRAP_FILES)
                .is_none()
        });
    }

    /// Adds the settings that containers near an application pass as arguments or Java options.
    fn add_container_arguments(&mut self, reader: &Reader<'_>, model: &Model) {
        let folders = self.by_module.values().map(|application| application.first_file.folder.as_str());
        let setups = SetupFolders::from_item_folders(folders);
        let [group_id, json_types, schema_registry] =
            [GROUP_ID, JSON_TYPES, SCHEMA_REGISTRY].map(|key_part| {
                let containers =
                    model.processes().filter(|(_, process)| passes_spring_setting(process, key_part));
                setups.affected_by(containers.map(|(_, process)| reader.sources.name(process.file)))
            });

        for Application { first_file, provided } in self.by_module.values_mut() {
            provided.group_id |= group_id.covers(&first_file.folder);
            provided.json_types |= json_types.covers(&first_file.folder);
            provided.schema_registry |= schema_registry.covers(&first_file.folder);
        }
    }

    /// Adds the settings in source code. Code outside the modules with a `@SpringBootApplication` may be a library that creates the
    /// consumers of any application.
    fn add_code(&mut self, source_files: &[JvmSource]) {
        let main_classes =
            source_files.iter().filter(|file| file.code.as_str().contains("@SpringBootApplication"));
        let executable_modules: HashSet<&str> = main_classes.filter_map(JvmSource::module).collect();

        for file in source_files {
            match file.module() {
                Some(module) if executable_modules.contains(module) => {
                    if let Some(application) = self.by_module.get_mut(module) {
                        application.provided.add(ProvidedSettings::in_code(file.code.as_str()));
                    }
                }
                _ => self.shared.add(ProvidedSettings::in_code(file.code.as_str())),
            }
        }
    }

    /// Returns what an application lacks, if `neighbour` is the first configuration file of that application.
    fn missing_settings(&self, neighbour: &Neighbour, source_files: &[JvmSource]) -> Option<NeighbourCode> {
        let module = module_of_settings(neighbour)?;
        let application = self.by_module.get(module)?;
        if !std::ptr::eq(application.first_file, neighbour) {
            return None;
        }

        let mut provided = application.provided;
        provided.add(self.shared);
        let own_files = source_files.iter().filter(|file| file.module() == Some(module));
        Some(NeighbourCode {
            listeners: own_files.flat_map(|file| find_incomplete_listeners(&file.code, provided)).collect(),
            serializer_without_registry: if provided.schema_registry {
                None
            } else {
                serializer_needing_registry(neighbour)
            },
            ..NeighbourCode::default()
        })
    }
}

/// Returns the part of a configuration file's path before `src/main/resources`.
fn module_of_settings(file: &Neighbour) -> Option<&str> {
    file.folder.split_once("src/main/resources").map(|(module, _)| module)
}

/// A Java or Kotlin file.
struct JvmSource {
    path: String,
    code: Text,
}

impl JvmSource {
    /// Returns the part of the path before `src/main/`.
    fn module(&self) -> Option<&str> {
        self.path.split_once("src/main/").map(|(module, _)| module)
    }
}

fn read_jvm_sources(reader: &mut Reader<'_>) -> Vec<JvmSource> {
    let paths = reader.files.listed(&by_name::is_java_or_kotlin);
    paths
        .into_iter()
        .filter_map(|path| read_code(reader, &path).map(|code| JvmSource { path, code }))
        .collect()
}

/// Returns the first configured serializer or deserializer class that looks up its schemas in a Schema Registry.
fn serializer_needing_registry(spring: &Neighbour) -> Option<Text> {
    // This suffix matches `serializer` and `deserializer` in any spelling, such as `valueSerializer`.
    let serializers = spring.settings.iter().filter(|setting| setting.key().ends_with("erializer"));
    serializers
        .map(|setting| &setting.value)
        .find(|class| class.known_str().is_some_and(uses_schema_registry))
        .cloned()
}

fn uses_schema_registry(class: &str) -> bool {
    let Some(relative_name) = class.trim().strip_prefix("io.confluent.kafka.serializers.") else {
        return false;
    };
    let simple_name = relative_name.rsplit('.').next().unwrap_or(relative_name);
    starts_with_any(simple_name, &["KafkaAvro", "KafkaProtobuf", "KafkaJsonSchema"])
}
