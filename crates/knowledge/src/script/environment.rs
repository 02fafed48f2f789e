//! The variables that a program gets from its shell.

use super::wrapper::is_name;
use kraftlint_reading::hash::HashMap;
use kraftlint_reading::text::Text;
use kraftlint_reading::words::ends_with_any;

#[derive(Debug, Clone)]
pub(super) struct InheritedVariables {
    /// `None` is an unknown value.
    pub(super) values: HashMap<String, Option<Text>>,
    /// There are no others, apart from those that [may be given](may_be_given).
    pub(super) is_whole: bool,
}

impl InheritedVariables {
    /// The values that `envsubst` fills into a template. A variable that is not set is empty.
    pub(super) fn for_template(&self, template: &Text) -> HashMap<String, Option<Text>> {
        let mut values = self.values.clone();
        for rest in template.as_str().split('$').skip(1).take_while(|_| self.is_whole) {
            let name =
                rest.trim_start_matches('{').split(|c: char| !c.is_ascii_alphanumeric() && c != '_').next();
            if let Some(name) = name.filter(|name| is_name(name) && !may_be_given(name)) {
                values.entry(name.to_owned()).or_insert_with(|| Some(Text::at(template.place())));
            }
        }
        values
    }
}

/// Do images, shells or Kubernetes set a variable with such a name on their own?
pub(super) fn may_be_given(name: &str) -> bool {
    const OF_SYSTEM: [&str; 11] =
        ["HOME", "HOSTNAME", "LANG", "OSTYPE", "PATH", "PWD", "SHELL", "TERM", "UID", "USER", "VERSION"];
    const OF_SHELL: [&str; 11] = [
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
    const OTHERS: [&str; 3] = ["_OPTS", "_SERVICE_HOST", "_SERVICE_PORT"];
    name == "_"
        || name.starts_with("BASH")
        || [&OF_SYSTEM[..], &OF_SHELL, &OTHERS].iter().any(|ends| ends_with_any(name, ends))
}
