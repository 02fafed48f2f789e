//! What a file is for: a stage, a test, an example, or the program of somebody else.

use super::{is_among, words};
use crate::source::path;

const AT_HOME: [&str; 4] = ["dev", "develop", "development", "local"];
const TRIAL: [&str; 10] =
    ["test", "testing", "ci", "qa", "uat", "sandbox", "stage", "staging", "stg", "preprod"];
const LIVE: [&str; 4] = ["prod", "production", "prd", "live"];

/// The folders of unit tests.
const TESTS: [&str; 4] = ["test", "tests", "__tests__", "testFixtures"];

/// Is this the name of a stage, such as `dev` or `production`?
pub fn is_stage(name: &str) -> bool {
    is_among(name, &AT_HOME) || is_among(name, &TRIAL) || is_among(name, &LIVE)
}

/// Is this a word for production?
pub fn is_live(name: &str) -> bool {
    LIVE.contains(&name)
}

/// Whether a path or a name says that it is for development, debugging, tests or CI, as `compose.e2e.yml` does.
pub fn is_for_development(name: &str) -> bool {
    const OTHERS: [&str; 8] =
        ["ci", "debug", "devcontainer", "e2e", "integration", "test", "testing", "tests"];
    !is_for_production(name) && words(name).any(|word| is_among(word, &AT_HOME) || is_among(word, &OTHERS))
}

/// Whether a path or a name says that it is for development, or for another stage before production, such as `staging`.
pub fn is_for_trials(name: &str) -> bool {
    is_for_development(name) || !is_for_production(name) && words(name).any(is_stage)
}

/// Whether a path or a name has a word for production.
pub fn is_for_production(name: &str) -> bool {
    words(name).any(|word| is_among(word, &LIVE))
}

/// Whether a name or path says `prod` or `production`, and nothing that contradicts it, as `non-prod` and `examples/prod` do.
pub fn is_clearly_production(name: &str) -> bool {
    let name = name.to_ascii_lowercase();
    let words = || name.split(|c: char| !c.is_ascii_alphabetic());
    let is_other_stage = |word: &str| is_stage(word) && !is_live(word);
    let contradicts = |word: &str| {
        matches!(word, "non" | "not" | "pre" | "like" | "ready" | "grade" | "demo" | "sample" | "minikube")
            || is_other_stage(word)
            || is_for_examples(word)
            || is_for_tests(word)
    };
    words().any(|word| matches!(word, "prod" | "production")) && !words().any(contradicts)
}

/// Is this a stage or profile for a run on the developer's machine?
pub fn is_at_home(name: &str) -> bool {
    AT_HOME.contains(&name) || name == "localhost"
}

/// Is this a word for another place than the containers of a developer?
pub fn is_outside_compose(word: &str) -> bool {
    LIVE.contains(&word) || matches!(word, "staging" | "local" | "k8s" | "kubernetes" | "cloud")
}

/// Is it a step of a migration, such as `phase-2`?
pub fn is_step(name: &str) -> bool {
    let mut rests = ["step", "phase", "stage"].into_iter().filter_map(|word| name.strip_prefix(word));
    rests.any(|rest| rest.trim_start_matches(['-', '_']).starts_with(|c: char| c.is_ascii_digit()))
}

/// The profile in a name such as `application-cloud.yml`.
pub fn profile(file: &str) -> Option<&str> {
    path::file_name(file).strip_prefix("application-")?.split('.').next()
}

/// The stage in a path such as `prod/app.toml` or `appsettings.Production.json`.
pub fn stage(file: &str) -> Option<String> {
    let mut words = path::file_name(file).split(['.', '-', '_']).chain(folders_between("", file).rsplit('/'));
    words.find(|word| is_stage(word)).map(str::to_ascii_lowercase)
}

/// Does a folder on this path hold tests?
pub fn is_for_tests(path: &str) -> bool {
    const NAMES: [&str; 9] =
        ["test", "tests", "__tests__", "testing", "testdata", "testFixtures", "fixtures", "it", "e2e"];
    const ENDS: [&str; 6] = ["-tests", "_tests", "Tests", "integration-test", "integrationTest", "intTest"];
    path.split('/').any(|name| NAMES.contains(&name) || ENDS.iter().any(|end| name.ends_with(end)))
}

/// Is this the name of a file for tests, such as `compose.e2e.yml` or `OrdersTest.java`?
pub fn is_test(name: &str) -> bool {
    name.contains("Test")
        || name.split(['.', '-', '_']).any(|word| is_for_tests(word) || matches!(word, "spec" | "conftest"))
}

/// Does a folder of this name, inside one called `above`, hold the data of tests?
pub fn is_for_test_data(name: &str, above: &str) -> bool {
    const NAMES: [&str; 7] =
        ["testdata", "test-data", "test_data", "fixtures", "__fixtures__", "test-fixtures", "test-resources"];
    NAMES.contains(&name) || matches!(name, "data" | "resources") && TESTS.contains(&above)
}

/// Is this a word for what is only there to show something?
pub fn is_for_examples(word: &str) -> bool {
    matches!(word, "example" | "examples" | "samples" | "demos" | "docs")
}

/// The folders between `folder` and a file, without those of a Java package, such as `it/acme/vendor`.
pub fn folders_between<'f>(folder: &str, file: &'f str) -> &'f str {
    let between = path::parent(file.strip_prefix(folder).unwrap_or(file));
    between.split("src/main/").next().unwrap_or(between)
}

/// Does the file belong to the program in `folder`, and not to its tests or libraries? The folders above may have any name.
pub fn is_own(file: &str, folder: &str) -> bool {
    let is_for_trying = |name| TESTS.contains(&name) || matches!(name, "examples" | "docs");
    !is_copied_or_built(file, folder) && !folders_between(folder, file).split('/').any(is_for_trying)
}

/// Is the file in a library that the program in `folder` only uses, or in the output of its build?
pub fn is_copied_or_built(file: &str, folder: &str) -> bool {
    const COPIED: [&str; 6] = ["vendor", "_vendor", "vendored", "third_party", "third-party", "thirdparty"];
    const MADE: [&str; 7] = ["node_modules", "venv", ".venv", "site-packages", "deps", "dist", "target"];
    folders_between(folder, file).split('/').any(|name| COPIED.contains(&name) || MADE.contains(&name))
}

/// Does a build copy the settings of its program to a folder of this name?
pub fn is_build_output(name: &str) -> bool {
    matches!(name, "build" | "bin" | "obj")
}

/// Why a file is not the user's, in the words of `--show-files`.
pub fn why_foreign(file: &str) -> Option<&'static str> {
    let mut rest = file;
    while !rest.is_empty() {
        let (name, below) = rest.split_once('/').unwrap_or((rest, ""));
        match name {
            "vendor" if below.split_once('/').is_some_and(|(host, _)| is_domain(host)) => {
                return Some("belongs to a Go module in vendor");
            }
            // `TestRaftServer` adds the settings that a node would need.
            "raft" if below == "config/kraft.properties" => {
                return Some("belongs to a test tool in Kafka's sources");
            }
            _ if is_of_editor(name) => return Some("a copy that an editor or file manager keeps"),
            _ => rest = below,
        }
    }
    None
}

/// `github.com`, but not `kafka-3.9`.
fn is_domain(name: &str) -> bool {
    name.rsplit_once('.').is_some_and(|(_, last)| last.starts_with(char::is_alphabetic))
}

/// Does an editor or a file manager keep its own copies under this name?
fn is_of_editor(name: &str) -> bool {
    // Emacs keeps unsaved edits in `#NAME#`.
    if name.starts_with('#') {
        return name.ends_with('#');
    }

    let Some(hidden) = name.strip_prefix('.') else { return name == "__MACOSX" };
    matches!(hidden, "history" | "lh" | "localhistory" | "vshistory" | "ipynb_checkpoints" | "stversions")
        || hidden.starts_with(['#', '_'])
        || hidden.starts_with("Trash")
}

/// Whether a folder of this name has the compose file that the stages share.
pub fn is_for_base(name: &str) -> bool {
    matches!(name, "base" | "common" | "shared")
}

/// Whether a compose file of this name is the one that the stages share, as `compose.base.yml` is.
pub fn is_base_file(name: &str) -> bool {
    words(name).any(is_for_base)
}

/// Whether a folder of this name has the overlays of one stage or of several.
pub fn is_for_overlays(name: &str) -> bool {
    is_stage(name)
        || is_for_development(name) && words(name).count() == 1
        || matches!(name, "overlays" | "overrides" | "stages" | "env" | "envs" | "environments")
}

/// Does this folder hold the scripts of those beside it?
pub fn is_for_scripts(folder: &str) -> bool {
    matches!(path::file_name(folder), "scripts" | "bin")
}

/// The folder of the application that the files in `folder` belong to, skipping folders that only describe
/// their contents.
pub fn home(mut folder: &str) -> &str {
    const KINDS: [&[&str]; 4] = [
        &["src", "main", "test", "tests", "resources", "client"],
        &["config", "configs", "configuration", "conf", "etc", "env", "kafka", "kraft"],
        &["docker", "compose", "docker-compose", "local"],
        &["deploy", "deployment", "deployments", "infra", "infrastructure"],
    ];
    while KINDS.iter().any(|kind| kind.contains(&path::file_name(folder))) {
        folder = path::parent(folder);
    }
    folder
}
