//! The files themselves: what cannot be read, and what does not mean what it appears to mean.

mod broken_start_script;
mod crlf_script;
mod invalid_properties;
mod invisible;
mod known_keys;
mod missing_reference;
mod partly_seen;
mod problems;
mod program_yaml;
mod properties;
mod setting_as_java_property;
mod setting_not_passed;
mod shell_signs;
mod start_arguments;
mod template_among_services;
mod unread;
mod unset_variable;
mod values;

use super::check::*;

pub(super) const CHECKS: &[Check] = &[
    run(problems::check, &[KL001, KL002, KL003, KL005, KL007, KL008, KL010, KL014]),
    file(properties::check, &[KL001, KL004, KL005, KL006, KL012, KL014]),
    run(program_yaml::check, &[KL002]),
    run(invisible::check, &[KL004]),
    run(unset_variable::hyphens, &[KL008]),
    run(missing_reference::check, &[KL009]),
    node(values::of_node, &[KL011, KL013, KL014, KL015]),
    file(values::in_file, &[KL013]),
    run(crlf_script::check, &[KL016]),
    run(broken_start_script::check, &[KL017]),
    run(shell_signs::in_scripts, &[KL017]),
    node(shell_signs::in_container, &[KL017]),
    run(start_arguments::in_scripts, &[KL017]),
    deployment(start_arguments::in_containers, &[KL017]),
    run(setting_not_passed::check, &[KL018]),
    node(setting_as_java_property::check, &[KL020]),
    run(setting_as_java_property::in_scripts, &[KL020]),
    run(template_among_services::check, &[KL021]),
    run(partly_seen::check, &[KL903]),
    run(unread::check, &[KL002, KL903]),
];
