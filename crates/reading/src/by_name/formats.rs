//! The language of a file: source code, a script, a template, or the input of a deployment tool.

use super::{is_among, letters};
use crate::source::BYTE_ORDER_MARK;
use crate::source::{File, Role, path, role_of};
use crate::words::contains_any;

/// What follows the last dot in the name of a file.
pub fn extension(file: &str) -> &str {
    let last = file.bytes().rposition(|byte| matches!(byte, b'.' | b'/'));
    last.and_then(|at| file.get(at..)?.strip_prefix('.')).unwrap_or_default()
}

/// Is it in a language whose Kafka clients are known?
pub fn is_code(file: &str) -> bool {
    const KNOWN: [&str; 12] = ["py", "js", "mjs", "cjs", "ts", "go", "java", "kt", "cs", "rb", "php", "rs"];
    KNOWN.contains(&extension(file))
}

/// Is it in any programming language?
pub fn is_source(file: &str) -> bool {
    const OTHERS: [&str; 9] = ["scala", "groovy", "gradle", "kts", "c", "cc", "cpp", "ex", "exs"];
    is_code(file) || OTHERS.contains(&extension(file))
}

/// The same, or SQL, in which Flink and ksqlDB configure their clients.
pub fn is_program(file: &str) -> bool {
    is_source(file) || file.ends_with(".sql")
}

/// Is it source code whose path does not suggest that it deploys or looks after something?
pub fn is_application_code(file: &str) -> bool {
    const OF_OPERATIONS: &str = "\
        ansible bin cdk ci clean cleanup compose deploy deployment devops docker fabfile github gruntfile gulpfile \
        hack infra infrastructure install jenkins magefile noxfile ops provision pulumi release reset script \
        scripts setup tasks teardown tools";
    let is_for_operations =
        |word: &str| OF_OPERATIONS.split(' ').any(|known| known.eq_ignore_ascii_case(word));
    let is_build_script = matches!(extension(file), "gradle" | "groovy" | "kts");
    let has_other_language = matches!(extension(file), "svelte" | "h" | "hpp" | "swift" | "dart");
    (is_source(file) || has_other_language) && !is_build_script && !super::words(file).any(is_for_operations)
}

/// Is it in Java or Kotlin?
pub fn is_for_jvm(file: &str) -> bool {
    matches!(extension(file), "java" | "kt")
}

/// Whether the file has one of YAML's two extensions.
pub fn is_yaml(file: &str) -> bool {
    matches!(extension(file), "yml" | "yaml")
}

/// Whether the file is parsed as YAML. Unlike [`is_yaml`], that includes upper case and the `user-data` of cloud-init.
pub fn is_read_as_yaml(file: &str) -> bool {
    role_of(file) == Some(Role::Yaml)
}

/// Whether the name ends in `.sh`. [`is_shell`] also looks at the shebang.
pub fn is_sh(file: &str) -> bool {
    file.ends_with(".sh")
}

/// The name of a script without `.sh`. Kafka's tools have that extension in some images, and not in others.
pub fn without_sh(file: &str) -> &str {
    file.strip_suffix(".sh").unwrap_or(file)
}

/// Does the first line of a text name a shell?
pub fn has_shebang(text: &[u8]) -> bool {
    let shebang =
        text.strip_prefix(BYTE_ORDER_MARK.as_bytes()).unwrap_or(text).strip_prefix(b"#!").unwrap_or_default();
    let line = shebang.split(|byte| *byte == b'\n').next().unwrap_or_default();
    let mut words = line.split(|byte| !byte.is_ascii_alphabetic());
    words.any(|word| matches!(word, b"sh" | b"bash" | b"ash" | b"dash" | b"ksh" | b"zsh"))
}

/// Is it a shell script, by its extension or its shebang? The template of one is not.
pub fn is_shell(file: &File) -> bool {
    matches!(extension(file.name()), "sh" | "bash") || has_shebang(file.bytes()) && may_be_shell(file.name())
}

/// Is the file worth a look for a shebang? Build tools bring long scripts that are not the user's.
pub fn may_be_shell(file: &str) -> bool {
    matches!(letters(extension(file)), "" | "zsh" | "ksh" | "command" | "init" | "run")
        && !matches!(path::file_name(file), "gradlew" | "mvnw" | "configure")
}

/// Is a file whose commands were read a shell script, and not a unit, a makefile or YAML?
pub fn is_for_shell(file: &str) -> bool {
    matches!(extension(file), "sh" | "bash") || may_be_shell(file) && role_of(file).is_none()
}

/// Is it read as a script? Units and makefiles are, too.
pub fn is_script(file: &File) -> bool {
    role_of(file.name()) == Some(Role::Script) || is_shell(file)
}

/// Is it a script for Windows?
pub fn is_for_windows(file: &str) -> bool {
    matches!(extension(file), "ps1" | "bat" | "cmd")
}

/// Is it a script of any kind, a pipeline, or a file with tasks for a build tool?
pub fn has_commands(file: &str) -> bool {
    const PIPELINES: [&str; 5] = [".github/", ".gitlab-ci", ".circleci/", "azure-pipelines", "-ci."];
    let name = path::file_name(file);
    let stem = name.split(['.', '-', '_']).next().unwrap_or(name);
    matches!(extension(name), "sh" | "bash" | "zsh" | "bats" | "service" | "mk")
        || is_for_windows(name)
        || is_among(stem, &["makefile", "gnumakefile", "justfile", "taskfile", "jenkinsfile"])
        || name == "package.json"
        || is_yaml(name) && contains_any(file, &PIPELINES)
}

/// Is it a name that people give to a report, such as `findings.json` or `out`?
pub fn may_be_report(file: &str) -> bool {
    const EXTENSIONS: [&str; 10] = ["", "json", "sarif", "rdjson", "xml", "html", "svg", "md", "txt", "log"];
    let stem = path::file_name(file).split('.').next().unwrap_or("");
    is_among(extension(file), &EXTENSIONS)
        && !has_commands(file)
        && !is_among(stem, &["", "readme", "dockerfile", "containerfile"])
}

/// The program that runs the commands in a file.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum CommandRunner {
    /// For a makefile.
    Make,
    /// For a justfile.
    Just,
    /// For a Taskfile.
    Task,
    /// npm, Yarn or pnpm, for `package.json`.
    Npm,
    /// For a Jenkinsfile.
    Jenkins,
}

/// The program that a file with this name is for.
pub fn runner_of(file: &str) -> Option<CommandRunner> {
    let name = path::file_name(file);
    let is_jenkinsfile = name.split(['.', '-', '_']).any(|word| word.eq_ignore_ascii_case("jenkinsfile"));
    match name {
        "package.json" => Some(CommandRunner::Npm),
        "justfile" | "Justfile" | ".justfile" => Some(CommandRunner::Just),
        _ if crate::source::is_makefile(name) => Some(CommandRunner::Make),
        _ if is_yaml(name) => {
            name.to_ascii_lowercase().starts_with("taskfile.").then_some(CommandRunner::Task)
        }
        _ if is_jenkinsfile && extension(name) != "md" => Some(CommandRunner::Jenkins),
        _ => None,
    }
}

/// Does the name end in an extension that says nothing about the format?
pub fn has_plain_extension(name: &str) -> bool {
    is_among(extension(name), &["conf", "cfg", "config", "cnf", "ini", "txt", "props", "prop"])
}

/// `.env.node1`, `node1.env` or `env/node1`
pub fn is_env_file(file: &str) -> bool {
    let name = path::file_name(file);
    name.split(['.', '-', '_']).any(|word| word == "env")
        || !name.contains('.') && matches!(path::file_name(path::parent(file)), "env" | "envs")
}

/// Is it a template, by its extension?
pub fn is_template(file: &str) -> bool {
    const EXTENSIONS: [&str; 10] =
        ["j2", "jinja", "jinja2", "tpl", "tmpl", "tftpl", "template", "gotmpl", "erb", "epp"];
    EXTENSIONS.contains(&extension(file))
}

/// Is it a file with values for Helm, or with variables for Ansible?
pub fn has_variables(file: &str) -> bool {
    path::file_name(file).contains("values") || has_ansible_variables(file)
}

/// Is it where Ansible looks for variables?
pub fn has_ansible_variables(file: &str) -> bool {
    let mut folders = path::parent(file).rsplit('/').take(2);
    folders.any(|folder| matches!(folder, "defaults" | "group_vars" | "host_vars" | "vars"))
}

/// Is it for a deployment tool that has no reader here?
pub fn is_for_provisioning(file: &str) -> bool {
    let (name, extension) = (path::file_name(file), extension(file));
    let is_for_machines =
        matches!(extension, "tf" | "tfvars" | "tftpl" | "bicep" | "nix" | "pp" | "sls" | "bu");
    let is_for_workloads = matches!(extension, "hcl" | "nomad" | "jsonnet" | "libsonnet" | "cue");
    let has_tasks = matches!(name, "Vagrantfile" | "Jenkinsfile" | "Justfile" | "justfile" | "Tiltfile");
    let is_script = matches!(name, "bootstrap" | "deploy" | "install" | "provision" | "setup");
    is_for_machines || is_for_workloads || has_tasks || is_script
}

/// The same, or a template. JSON is mostly data, so its name has to suggest a deployment.
pub fn is_for_other_tool(file: &str) -> bool {
    if extension(file) != "json" {
        return is_template(file) && !is_env_file(file) || is_for_provisioning(file);
    }
    let name = path::file_name(file).to_ascii_lowercase();
    contains_any(&name, &["kafka", "kraft", "broker", "statefulset", "deployment", "manifest"])
        || contains_any(&name, &["task", "stack", "template", "packer", "cloudformation"])
}

/// Is it in a format that has any purpose, and may deploy something?
pub fn has_general_format(file: &str) -> bool {
    matches!(
        extension(file),
        "" | "sh" | "bash" | "service" | "conf" | "ini" | "json" | "properties" | "yaml" | "yml"
    )
}

/// Has the path, in lower case, a part that is usual for Ansible, Helm and their like?
pub fn is_among_deployers(file: &str) -> bool {
    contains_any(file, &["defaults/", "hosts", "inventor", "roles/", "templates/", "vars"])
        || contains_any(file, &["hiera", "kafka", "kustomization", "overlays/", "pulumi", "values"])
}

/// May it have the settings of a client or a topic? JSON and XML are mostly data, so their path has to suggest that.
pub fn may_have_settings(file: &str) -> bool {
    const WORDS: [&str; 10] =
        ["connect", "source", "sink", "topic", "settings", "conf", "produc", "kafka", "client", "app."];
    let is_named = || file.rsplit('/').take(2).any(|part| contains_any(&part.to_ascii_lowercase(), &WORDS));

    match extension(file) {
        "toml" | "conf" | "cfg" | "ini" | "config" => true,
        "json" | "xml" if is_named() => true,
        _ => is_env_file(file) || is_for_other_tool(file),
    }
}
