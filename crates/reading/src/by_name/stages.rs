//! Recognises stages, such as `dev` and `prod`, and the files and folders that are named after them or shared between them.

use super::purposes::{folders_between, is_for_examples, is_for_tests};
use super::{is_any_of, words};
use crate::source::path;

const LOCAL_STAGES: [&str; 4] = ["dev", "develop", "development", "local"];
const PRE_PRODUCTION_STAGES: [&str; 10] =
    ["test", "testing", "ci", "qa", "uat", "sandbox", "stage", "staging", "stg", "preprod"];
const PRODUCTION_STAGES: [&str; 4] = ["prod", "production", "prd", "live"];

/// Returns `true` if `name` is that of a stage, such as `dev` or `Production`, in any case.
pub fn is_stage(name: &str) -> bool {
    is_any_of(name, &LOCAL_STAGES)
        || is_any_of(name, &PRE_PRODUCTION_STAGES)
        || is_any_of(name, &PRODUCTION_STAGES)
}

/// Returns `true` if `name` is a lower-case name of the production stage, such as `prod`.
pub fn is_production_stage(name: &str) -> bool {
    PRODUCTION_STAGES.contains(&name)
}

/// Returns `true` if a path or name suggests development, debugging, tests or CI, as `compose.e2e.yml` does, and not production.
pub fn is_for_development(name: &str) -> bool {
    const DEBUG_AND_TEST_WORDS: [&str; 8] =
        ["ci", "debug", "devcontainer", "e2e", "integration", "test", "testing", "tests"];
    !is_for_production(name)
        && words(name).any(|word| is_any_of(word, &LOCAL_STAGES) || is_any_of(word, &DEBUG_AND_TEST_WORDS))
}

/// Returns `true` if a path or name suggests development, or another stage before production, such as `staging`.
pub fn is_for_non_production(name: &str) -> bool {
    is_for_development(name) || (!is_for_production(name) && words(name).any(is_stage))
}

/// Returns `true` if a path or name has a word for production.
pub fn is_for_production(name: &str) -> bool {
    words(name).any(|word| is_any_of(word, &PRODUCTION_STAGES))
}

/// Returns `true` if a path or name has the word `prod` or `production`, and no word that contradicts it.
pub fn is_clearly_production(name: &str) -> bool {
    let name = name.to_ascii_lowercase();
    let words = || name.split(|c: char| !c.is_ascii_alphabetic());
    words().any(|word| matches!(word, "prod" | "production")) && !words().any(contradicts_production)
}

/// Returns `true` for a word such as the `non` of `non-prod` or the `examples` of `examples/prod`.
fn contradicts_production(word: &str) -> bool {
    matches!(word, "non" | "not" | "pre" | "like" | "ready" | "grade" | "demo" | "sample" | "minikube")
        || matches!(word, "sim" | "emulation" | "fake" | "mock")
        || word.starts_with("simulat")
        || (is_stage(word) && !is_production_stage(word))
        || is_for_examples(word)
        || is_for_tests(word)
}

/// Returns `true` for the name of a stage or profile that runs on the developer's machine.
pub fn is_local_stage(name: &str) -> bool {
    LOCAL_STAGES.contains(&name) || name == "localhost"
}

/// Returns `true` if `word` names an environment outside a developer's Compose project: a deployment such as `prod` or `k8s`,
/// or the host machine itself (`local`).
pub fn is_non_compose_environment(word: &str) -> bool {
    PRODUCTION_STAGES.contains(&word) || matches!(word, "staging" | "local" | "k8s" | "kubernetes" | "cloud")
}

/// Returns `true` for the name of a step in a migration, such as `phase-2`.
pub fn is_migration_step(name: &str) -> bool {
    let mut suffixes = ["step", "phase", "stage"].into_iter().filter_map(|word| name.strip_prefix(word));
    suffixes.any(|suffix| suffix.trim_start_matches(['-', '_']).starts_with(|c: char| c.is_ascii_digit()))
}

/// Returns the profile in a file name, such as `cloud` for `application-cloud.yml`.
pub fn application_profile(file: &str) -> Option<&str> {
    path::file_name(file).strip_prefix("application-")?.split('.').next()
}

/// Returns the stage in a path such as `prod/app.toml` or `appsettings.Production.json`, in lower case.
///
/// The file name is searched first, and then the folders from the innermost outwards.
pub fn stage_in_path(file: &str) -> Option<String> {
    let mut words = path::file_name(file).split(['.', '-', '_']).chain(folders_between("", file).rsplit('/'));
    words.find(|word| is_stage(word)).map(str::to_ascii_lowercase)
}

/// Returns `true` for a folder name, or a word in a file name, that marks the Compose file that all stages share.
pub fn is_base_name(name: &str) -> bool {
    matches!(name, "base" | "common" | "shared")
}

/// Returns `true` for the name of the Compose file that all stages share, such as `compose.base.yml`.
pub fn is_base_file(name: &str) -> bool {
    words(name).any(is_base_name)
}

/// Returns `true` for the name of a folder with the Compose overlays of one or more stages.
pub fn is_overlay_folder(name: &str) -> bool {
    is_stage(name)
        || (is_for_development(name) && words(name).count() == 1)
        || matches!(name, "overlays" | "overrides" | "stages" | "env" | "envs" | "environments")
}
