//! How files are written: what cannot be parsed, and what does not mean what it appears to mean. Only these checks see the bytes of a file.

mod broken_continuation;
mod broken_shell_command;
mod command_without_shell;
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
mod missing_cluster_id_variable;
mod nul_bytes;
mod problems;
mod program_yaml;
mod properties;
mod quoted_connector_value;
mod slips;
mod unfilled_names;
mod unjoined_list;
mod unquoted_options;
mod unset_variable;
mod values;
mod variable_uses;
mod wrapped_list;

use crate::base::check::*;

pub(crate) const CHECKS: &[Check] = &[
    run(problems::check, &[KL001, KL002, KL003, KL005, KL007, KL008, KL010, KL014]),
    file(properties::check, &[KL001, KL004, KL005, KL006, KL012, KL014]),
    file(dropped_line_break::check, &[KL012]),
    file(wrapped_list::check, &[KL012]),
    run(program_yaml::check, &[KL002]),
    run(slips::check, &[KL001, KL002, KL003, KL008, KL022, KL675]),
    node(unjoined_list::check, &[KL014]),
    run(invisible::check, &[KL004]),
    run(unset_variable::hyphens, &[KL008]),
    node(values::of_node, &[KL011, KL013, KL014, KL015]),
    file(values::in_file, &[KL013]),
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
