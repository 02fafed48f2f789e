//! The names that tools and conventions give to files.

use crate::source::{Files, Kind, path};

/// The file that a build uses if it names none.
pub const DOCKERFILE: &str = "Dockerfile";

/// The names under which Docker and Podman look for the recipe of an image.
pub const DOCKERFILES: [&str; 3] = [DOCKERFILE, "dockerfile", "Containerfile"];

/// The names that Compose looks for, in order of preference (compose-go `cli/options.go`).
pub const COMPOSE_FILES: [&str; 4] =
    ["compose.yaml", "compose.yml", "docker-compose.yml", "docker-compose.yaml"];

/// A folder with one of these has a program that is built by itself.
pub const BUILD_FILES: [&str; 7] =
    ["pom.xml", "build.gradle", "build.gradle.kts", "package.json", "go.mod", "Cargo.toml", "pyproject.toml"];

/// Whether a file of this name makes its folder a project: one of [`BUILD_FILES`], or a project of .NET.
pub fn is_project_file(name: &str) -> bool {
    BUILD_FILES.contains(&name) || name.ends_with(".csproj") || name.ends_with(".fsproj")
}

/// Whether a source file of this name shows that its project is a program, and not a library.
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

/// The files for a node that come with Kafka.
pub const KAFKA_SAMPLES: [&str; 3] = ["broker.properties", "controller.properties", "server.properties"];

/// Usual names for the settings of a node, besides `server.properties`.
pub const NODE_FILES: [&str; 3] = ["kafka.properties", "broker.properties", "controller.properties"];

/// Usual names for the JAAS file of a client.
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
pub const FOLDER_VARIABLES: [&str; 3] = [".envrc", ".mise.toml", "mise.toml"];

/// The code next to one of these files is for Pulumi, the AWS CDK or Chef.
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

/// Usual names for the settings of a program without a framework.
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
pub const ADDRESS_FILES: [&str; 12] = [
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

/// The settings of an application that runs on the machine of a developer. `.env.local` overrides `.env`.
pub const LOCAL_SETTINGS: [&str; 14] = [
    ".env",
    ".env.local",
    ".env.development",
    "appsettings.json",
    "appsettings.Development.json",
    "config.json",
    "config.yaml",
    "config.yml",
    // Those of node-config.
    "default.json",
    "default.yaml",
    "default.yml",
    "development.json",
    "development.yaml",
    "development.yml",
];

/// The path of the first file in `folder` that has one of these `names`.
pub fn find_in(files: &dyn Files, folder: &str, names: &[&str]) -> Option<String> {
    if files.lacks(folder, names) {
        return None;
    }
    names.iter().map(|name| path::child(folder, name)).find(|file| files.kind(file) == Kind::File)
}

/// What a file of this name is for, if it is a Dockerfile: `dev` for `Dockerfile.dev`; empty for `Dockerfile` and `kafka.Dockerfile`.
pub fn dockerfile_variant(name: &str) -> Option<&str> {
    match name.split_once(['.', '-', '_']) {
        Some((start, variant)) if DOCKERFILES.contains(&start) => Some(variant),
        _ => name.rsplit('.').next().filter(|end| DOCKERFILES.contains(end)).map(|_| ""),
    }
}
