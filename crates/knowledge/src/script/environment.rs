//! The variables that a program gets from its shell.

use super::wrapper::is_variable_name;
use kraftlint_reading::hash::HashMap;
use kraftlint_reading::text::Text;
use kraftlint_reading::words::ends_with_any;

/// The environment of a program that a script starts.
#[derive(Debug, Clone)]
pub(super) struct InheritedVariables {
    /// The value of each variable, or `None` if the value is unknown.
    pub(super) values: HashMap<String, Option<Text>>,
    /// Whether `values` lists every variable, apart from those that [the system may set](may_be_set_by_system).
    pub(super) is_complete: bool,
}

impl InheritedVariables {
    /// Returns the values that `envsubst` fills into `template`. A variable that is certainly not set is empty.
    pub(super) fn for_template(&self, template: &Text) -> HashMap<String, Option<Text>> {
        let mut values = self.values.clone();
        if !self.is_complete {
            return values;
        }
        for rest in template.as_str().split('$').skip(1) {
            let name =
                rest.trim_start_matches('{').split(|c: char| !c.is_ascii_alphanumeric() && c != '_').next();
            if let Some(name) = name.filter(|name| is_variable_name(name) && !may_be_set_by_system(name)) {
                values.entry(name.to_owned()).or_insert_with(|| Some(Text::empty_at(template.place())));
            }
        }
        values
    }
}

/// Returns `true` if an image, a shell or Kubernetes may set the variable `name`. Suffixes match too, as `HOME` does in `JAVA_HOME`.
pub(super) fn may_be_set_by_system(name: &str) -> bool {
    const SYSTEM_VARIABLES: [&str; 11] =
        ["HOME", "HOSTNAME", "LANG", "OSTYPE", "PATH", "PWD", "SHELL", "TERM", "UID", "USER", "VERSION"];
    const SHELL_VARIABLES: [&str; 11] = [
        "FUNCNAME",
        "IFS",
        "LINENO",
        "OPTARG",
        "OPTIND",
        "PIPESTATUS",
        "PPID",
        "RANDOM",
        "REPLY",
        "SECONDS",
        "SHLVL",
    ];
    // Images set variables such as `JAVA_OPTS`, and Kubernetes sets the host and port of each service.
    const PLATFORM_SUFFIXES: [&str; 3] = ["_OPTS", "_SERVICE_HOST", "_SERVICE_PORT"];
    name == "_"
        || name.starts_with("BASH")
        || [&SYSTEM_VARIABLES[..], &SHELL_VARIABLES, &PLATFORM_SUFFIXES]
            .iter()
            .any(|suffixes| ends_with_any(name, suffixes))
}
