//! The file names that tools and conventions prescribe, and functions that recognise and find such files.

use crate::source::{Files, Kind, path};

/// The Dockerfile that a build uses by default.
pub const DOCKERFILE: &str = "Dockerfile";

/// The names under which Docker and Podman look for the recipe of an image.
pub const DOCKERFILES: [&str; 3] = [DOCKERFILE, "dockerfile", "Containerfile"];

/// The names that Compose looks for, in order of preference (compose-go `cli/options.go`).
pub const COMPOSE_FILES: [&str; 4] =
    ["compose.yaml", "compose.yml", "docker-compose.yml", "docker-compose.yaml"];

/// The build files that mark a folder as the root of a separately built program.
pub const BUILD_FILES: [&str; 7] =
    ["pom.xml", "build.gradle", "build.gradle.kts", "package.json", "go.mod", "Cargo.toml", "pyproject.toml"];

/// Returns `true` if a file with this name makes its folder a project: one of [`BUILD_FILES`], or a .NET project file.
pub fn is_project_file(name: &str) -> bool {
    BUILD_FILES.contains(&name) || name.ends_with(".csproj") || name.ends_with(".fsproj")
}

/// Returns `true` for a source file such as `main.go`, which shows that its project is a program and not a library.
pub fn is_entry_point(name: &str) -> bool {
    let stem = name.rsplit_once('.').map_or(name, |(stem, _)| stem);
    matches!(stem, "Program" | "Main" | "main" | "__main__") || stem.ends_with("Application")
}

/// The files that may name the libraries of a program, in the order in which they are searched.
pub const DEPENDENCY_FILES: [&str; 8] = [
    "pyproject.toml",
    "requirements.txt",
    "Dockerfile",
    "go.mod",
    "package.json",
    "pom.xml",
    "build.gradle",
    "build.gradle.kts",
];

/// The names under which Kustomize looks for its file, in that order.
pub const KUSTOMIZATIONS: [&str; 3] = ["kustomization.yaml", "kustomization.yml", "Kustomization"];

/// The sample node configurations that ship with Kafka.
pub const KAFKA_SAMPLES: [&str; 3] = ["broker.properties", "controller.properties", "server.properties"];

/// Common names for a node's configuration, besides `server.properties`.
pub const NODE_FILES: [&str; 3] = ["kafka.properties", "broker.properties", "controller.properties"];

/// Common names for a client's JAAS file.
pub const CLIENT_JAAS_FILES: [&str; 8] = [
    "kafka_client_jaas.conf",
    "client_jaas.conf",
    "kafka_jaas.conf",
    "jaas.conf",
    "producer_jaas.conf",
    "consumer_jaas.conf",
    "kafka_cli_jaas.conf",
    "client-jaas.conf",
];

/// The files with which direnv and mise set variables for every command in a folder.
pub const FOLDER_VARIABLE_FILES: [&str; 3] = [".envrc", ".mise.toml", "mise.toml"];

/// The files that mark a folder as a project of Pulumi, the AWS or Terraform CDK, or Chef.
pub const PROVISIONING_PROJECTS: [&str; 4] = ["Pulumi.yaml", "cdk.json", "cdktf.json", "Berksfile"];

/// JSON files that may define commands, besides `package.json`.
pub const JSON_WITH_TASKS: [&str; 3] = ["composer.json", "deno.json", "project.json"];

/// The build files of Maven and Gradle.
pub const JVM_BUILD_FILES: [&str; 3] = ["pom.xml", "build.gradle", "build.gradle.kts"];

/// The files that list the modules of a Maven or Gradle build.
pub const JVM_MODULE_LISTS: [&str; 3] = ["pom.xml", "settings.gradle", "settings.gradle.kts"];

/// The files with which a Spring application gets its settings from a server.
pub const SPRING_BOOTSTRAP_FILES: [&str; 3] = ["bootstrap.yml", "bootstrap.yaml", "bootstrap.properties"];

/// The settings for all profiles of Spring, Quarkus, Micronaut and .NET.
pub const APPLICATION_SETTINGS: [&str; 4] =
    ["application.yml", "application.yaml", "application.properties", "appsettings.json"];

/// Common names for the settings of a program without a framework.
pub const GENERAL_SETTINGS: [&str; 8] = [
    "config.yaml",
    "config.yml",
    "config.json",
    "config.toml",
    "settings.yaml",
    "settings.yml",
    "settings.json",
    "settings.toml",
];

/// The files in which programs usually keep the address of their brokers.
pub const BROKER_ADDRESS_FILES: [&str; 12] = [
    ".env",
    "appsettings.json",
    "config.js",
    "config.json",
    "config.py",
    "config.toml",
    "config.yaml",
    "config.yml",
    "settings.py",
    "src/main/resources/application.properties",
    "src/main/resources/application.yaml",
    "src/main/resources/application.yml",
];

/// The settings files of an application that runs on a developer's machine. `.env.local` overrides `.env`.
pub const LOCAL_SETTINGS: [&str; 14] = [
    ".env",
    ".env.local",
    ".env.development",
    "appsettings.json",
    "appsettings.Development.json",
    "config.json",
    "config.yaml",
    "config.yml",
    // The remaining names are those that the npm package `config` reads.
    "default.json",
    "default.yaml",
    "default.yml",
    "development.json",
    "development.yaml",
    "development.yml",
];

/// Returns the path of the first of `names` that exists as a file in `folder`.
pub fn find_in(files: &dyn Files, folder: &str, names: &[&str]) -> Option<String> {
    if files.lacks(folder, names) {
        return None;
    }
    names.iter().map(|name| path::child(folder, name)).find(|file| files.kind(file) == Kind::File)
}

/// Returns the variant in the name of a Dockerfile, such as `dev` for `Dockerfile.dev`, or `None` for any other file.
///
/// The variant of `Dockerfile` and `kafka.Dockerfile` is empty.
pub fn dockerfile_variant(name: &str) -> Option<&str> {
    if let Some((prefix, variant)) = name.split_once(['.', '-', '_'])
        && DOCKERFILES.contains(&prefix)
    {
        return Some(variant);
    }
    let last_part = name.rsplit('.').next()?;
    if DOCKERFILES.contains(&last_part) { Some("") } else { None }
}
