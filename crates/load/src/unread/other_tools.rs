//! The files of deployment tools for which there is no reader.

use super::extension;
use crate::shared::code_files::is_code;
use crate::shared::prelude::*;
use crate::shared::reader::has_any;
use crate::shared::signs::{self, is_template};

/// How their names end.
const EXTENSIONS: [&str; 13] = [
    "tf",
    "tfvars",
    "tftpl",
    "hcl",
    "nomad",
    "jsonnet",
    "libsonnet",
    "cue",
    "nix",
    "pp",
    "sls",
    "bicep",
    "bu",
];

/// The later ones are scripts without an extension.
const NAMES: [&str; 10] = [
    "Vagrantfile",
    "Jenkinsfile",
    "Justfile",
    "justfile",
    "Tiltfile",
    "bootstrap",
    "deploy",
    "install",
    "provision",
    "setup",
];

/// The code beside these files is for Pulumi, the AWS CDK or Chef.
const PROJECTS: [&str; 4] = ["Pulumi.yaml", "cdk.json", "cdktf.json", "Berksfile"];

pub(crate) fn is_for_provisioning(name: &str) -> bool {
    EXTENSIONS.contains(&extension(name)) || NAMES.contains(&path::file_name(name))
}

/// The same, or a template. JSON is mostly data, so its name has to suggest a deployment.
pub(crate) fn is_for_other_tool(name: &str) -> bool {
    const WORDS: [&str; 11] = [
        "kafka",
        "kraft",
        "broker",
        "statefulset",
        "deployment",
        "manifest",
        "task",
        "stack",
        "template",
        "packer",
        "cloudformation",
    ];
    match extension(name) {
        "json" => WORDS.iter().any(|word| path::file_name(name).to_ascii_lowercase().contains(word)),
        _ => is_template(name) && !signs::is_env_file(name) || is_for_provisioning(name),
    }
}

/// Reports, baselines and dashboards name settings, too.
pub(super) fn is_data(name: &str, text: &[u8]) -> bool {
    extension(name) == "json" && !has_any(text, &["\"containerDefinitions\"", "\"AWS::", "\"provisioners\""])
}

/// Opens the source files that describe machines, and whose text `counts`.
pub(super) fn open_code(reader: &mut Reader<'_>, counts: fn(&[u8]) -> bool) -> Vec<FileId> {
    let projects = reader.files.listed(&|name| PROJECTS.contains(&name));
    if projects.is_empty() {
        return Vec::new();
    }
    let folders: HashSet<&str> = projects.iter().map(|file| path::parent(file)).collect();
    let is_in_project = |file: &String| {
        let folder = path::parent(file);
        let is_usual = matches!(path::file_name(folder), "lib" | "recipes" | "attributes");
        folders.contains(folder) || (is_usual && folders.contains(path::parent(folder)))
    };

    let files = reader.files;
    let mut names = files.listed(&is_code);
    names.retain(|name| {
        is_in_project(name) && files.read(name).is_ok_and(|text| counts(&text)) && !files.is_ignored(name)
    });
    names.iter().filter_map(|name| reader.open(name).ok()).collect()
}
