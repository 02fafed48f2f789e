//! Rules about how files are written: text that cannot be parsed, and text that does not mean what it appears to mean.
//!
//! Unlike most rules, which only read the model, these rules also read and parse the raw text of files.

mod broken_continuation;
mod broken_shell_command;
mod command_without_shell;
mod compose_problems;
mod crlf_script;
mod dropped_line_break;
mod folded_lines;
mod full_width;
mod invalid_connector_json;
mod invalid_jaas;
mod invalid_properties;
mod invisible;
mod joined_format_command;
mod known_keys;
mod list_entries;
mod node_values;
mod non_ascii;
mod nul_bytes;
mod program_yaml;
mod properties;
mod quoted_connector_value;
mod quotes;
mod template_mistakes;
mod unjoined_list;
mod unquoted_options;
mod unset_variable;
mod wrapped_list;

use crate::base::check::*;

pub(crate) const CHECKS: &[Check] = &[
    run(compose_problems::check, &[KL001, KL002, KL003, KL005, KL007, KL008, KL010, KL014]),
    file(properties::check, &[KL001, KL004, KL005, KL006, KL012, KL014, KL501]),
    file(dropped_line_break::check, &[KL012]),
    file(wrapped_list::check, &[KL012]),
    run(program_yaml::check, &[KL002]),
    run(template_mistakes::check, &[KL001, KL002, KL003, KL008, KL022, KL675]),
    node(unjoined_list::check, &[KL014]),
    run(invisible::check, &[KL004]),
    run(unset_variable::hyphens::check, &[KL008]),
    node(node_values::check, &[KL011, KL013, KL014, KL015]),
    file(non_ascii::check, &[KL013]),
    run(crlf_script::check, &[KL016]),
    run(broken_continuation::check, &[KL017]),
    deployment(broken_shell_command::check, &[KL017]),
    run(unquoted_options::check, &[KL017]),
    review(joined_format_command::explain),
    deployment(list_entries::check, &[KL018]),
    deployment(command_without_shell::check, &[KL627]),
    run(invalid_jaas::check, &[KL815, KL860]),
    run(invalid_connector_json::check, &[KL877]),
    run(quoted_connector_value::check, &[KL014]),
];
