//! Shell scripts and the command strings of compose files: which commands they run, as far as the text shows.
//!
//! New programs should not start with this module, but with [`lint`](crate::lint).

pub use engine::script::{
    Arguments, Call, Certificate, ClusterId, Command, CreateTopic, Created, Disk, DockerRun, Doubt, DropIns,
    Edit, Envelope, File, Format, Given, Grammar, HereDocument, Input, Misuse, Opt, Original, PossibleEdits,
    Reach, Request, ScramUser, Script, ServerStart, Shell, Word, comment_lines, docker_options, fits,
    here_documents, here_documents_in, is_shell_script, late_option, may_be_same, parse_argv, parse_file,
    parse_health_test, parse_script, parse_source, parse_unit, parse_words, server_start, starts_server,
    text_of, unit_of_drop_in, unit_settings, written_to,
};
