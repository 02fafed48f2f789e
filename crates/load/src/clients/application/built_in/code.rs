//! Searches the code in an image's build context for signs that it overrides the addresses in the application's settings.

use std::cell::OnceCell;

use crate::clients::application::broker_addresses::leads_to_broker;
use crate::clients::application::code_files::read_code;
use crate::shared::prelude::*;
use crate::shared::search::addresses::find_host_ports;

/// Words that show that code sets the brokers itself, or replaces Spring's auto-configuration. `ootstrap` matches both `bootstrap` and
/// `Bootstrap`.
const CUSTOM_CONFIGURATION_MARKERS: [&str; 10] = [
    "BOOTSTRAP_SERVERS",
    "KAFKA_BROKERS",
    "kafka.brokers",
    "ootstrap-servers",
    "ootstrap.servers",
    "ootstrapServers",
    "@PropertySource",
    "KafkaAutoConfiguration",
    "ProducerFactory",
    "ConsumerFactory",
];

/// The source files and start scripts of one image. They are only read when a query needs them.
pub(super) struct ImageCode<'a> {
    /// The paths of such files in the whole repository, which are listed once for all images.
    all_paths: &'a OnceCell<Vec<String>>,
    build_context: &'a str,
    files: Option<Vec<Text>>,
}

impl<'a> ImageCode<'a> {
    pub(super) fn new(all_paths: &'a OnceCell<Vec<String>>, build_context: &'a str) -> Self {
        Self { all_paths, build_context, files: None }
    }

    /// Returns `true` if a line has both an HTTP URL and the word `registry`.
    pub(super) fn has_registry_url(&mut self, reader: &mut Reader<'_>) -> bool {
        self.code_lines(reader)
            .any(|line| line.contains("\"http") && line.to_ascii_lowercase().contains("registry"))
    }

    /// Returns `true` if the code uses Spring's Kafka support, and leaves it to the auto-configuration to find the brokers.
    pub(super) fn relies_on_spring_for_brokers(&mut self, reader: &mut Reader<'_>) -> bool {
        let mut mentions = |words: &[&str]| self.code_lines(reader).any(|line| contains_any(line, words));
        mentions(&["@KafkaListener", "KafkaTemplate"]) && !mentions(&CUSTOM_CONFIGURATION_MARKERS)
    }

    /// Returns `true` if the code has an address that reaches a broker from the container, or sets the brokers for a Spring profile.
    pub(super) fn may_choose_brokers(
        &mut self,
        reader: &mut Reader<'_>,
        model: &Model,
        container: ProcessRef,
    ) -> bool {
        self.read_files(reader).iter().any(|code| {
            has_working_address(model, container, code) || sets_brokers_for_profile(code.as_str())
        })
    }

    fn code_lines(&mut self, reader: &mut Reader<'_>) -> impl Iterator<Item = &str> {
        self.read_files(reader).iter().flat_map(|code| code.as_str().lines())
    }

    fn read_files(&mut self, reader: &mut Reader<'_>) -> &[Text] {
        self.files.get_or_insert_with(|| {
            let is_code = |name: &str| ends_with_any(name, &by_name::FRAMEWORK_CODE_EXTENSIONS);
            let all_paths = self.all_paths.get_or_init(|| reader.files.listed(&is_code));
            path::all_below(all_paths, self.build_context)
                .filter(|file| by_name::belongs_to_program(file, self.build_context))
                .filter_map(|file| read_code(reader, file))
                .collect()
        })
    }
}

fn has_working_address(model: &Model, container: ProcessRef, code: &Text) -> bool {
    // An address in `${key:default}` is overridden by the settings.
    let lines = code.slice().split(b'\n').filter(|line| !line.as_str().contains("${"));
    lines.flat_map(find_host_ports).any(|address| leads_to_broker(model, container, &address.to_text()))
}

/// Returns `true` if a file sets `BOOTSTRAP_SERVERS` and has a `@Profile`, but not a negated one such as `@Profile("!test")`.
fn sets_brokers_for_profile(code: &str) -> bool {
    code.contains("@Profile(") && !code.contains("@Profile(\"!") && code.contains("BOOTSTRAP_SERVERS")
}
