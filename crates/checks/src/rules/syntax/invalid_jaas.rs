//! KL860: a login in JAAS form that Java cannot read, in a file of its own, a script, a manifest, or a setting of a program.

use std::ops::Range;

use crate::base::lookups::jaas_file::needed_jaas_file;
use crate::base::prelude::*;
use kraftlint_knowledge::kafka::{class, jaas, jaas_section};
use kraftlint_knowledge::neighbour::variables::relaxed_name;

const HELP: &str = "Java cannot parse this JAAS configuration, and fails with \"Configuration Error\" or \"Could not find \
     a … entry\". Write the module, the word required, the options with their values in double quotes, and \
     one semicolon at the end.";

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    for file in cx.sources.ids().filter(|file| !cx.sources.name(*file).ends_with(".md")) {
        for finding in byte_order_mark(cx, file).into_iter().chain(in_file(cx, file)) {
            let readers = cx.nodes_near(file).filter(|node| needs_file(cx, node, file));
            out.push(finding.harm(ClusterDamage::Stops(readers.map(|node| node.node_ref).collect())));
        }
    }
    for neighbour in &cx.model.neighbours {
        out.extend(in_settings(&|| neighbour.title(), &neighbour.settings));
        out.extend(neighbour.settings.iter().find_map(|setting| own_module(neighbour, setting)));
    }
    // The file of a client is checked as a whole.
    let of_clients = cx.model.property_files.iter().filter(|document| document.node.is_none());
    let mut seen: HashSet<FileId> = of_clients.map(|document| document.file).collect();
    for tool in &cx.model.tools {
        let Some(settings) = tool.file_settings() else { continue };
        if settings.iter().next().is_some_and(|first| seen.insert(first.name.file())) {
            out.extend(in_settings(&|| cx.model.runner_name(tool).to_owned(), settings));
            out.extend(tool.process().and_then(|at| absent(cx, at, settings)));
        }
    }
}

/// Java reads a byte order mark as a letter. That is only harmless in UTF-8, as part of the name of an unused section.
fn byte_order_mark(cx: &WholeRun<'_>, file: FileId) -> Option<Finding> {
    const SECTIONS: [&str; 2] = ["KafkaServer", "KafkaClient"];
    let source = cx.sources.file(file);
    let content = source.content();
    let is_own_file = ends_with_any(source.name(), &[".conf", ".config", ".jaas"]);
    if content.byte_order_mark_len() == 0 || !is_own_file || by_name::is_sample(source.name()) {
        return None;
    }

    let body = content.body();
    let is_for_kafka = body.split('{').any(|before| ends_with_any(before.trim_end(), &SECTIONS));
    let first_word = body.split(|c: char| c.is_whitespace() || c == '{').next()?;
    let is_unused_section =
        first_word.starts_with(char::is_alphabetic) && !ends_with_any(first_word, &SECTIONS);
    let is_utf16 = content.encoding().is_utf16();
    if !is_for_kafka || is_unused_section && !is_utf16 {
        return None;
    }

    let message = match is_utf16 {
        true => "this JAAS file is saved as UTF-16",
        false => "this JAAS file starts with a byte order mark",
    };
    let finding = Finding::new(Code::KL860, Span::new(file, 0..content.byte_order_mark_len()), message)
        .label("Java reads the mark as part of a section name")
        .help(
            "Java fails with \"Configuration Error\" or \"Could not find a … entry\". Save the file as UTF-8 \
             without a byte order mark.",
        );
    // With a key, it would take the fingerprint of a syntax error further down.
    Some(finding)
}

/// Does the node take its logins from this file?
fn needs_file(cx: &Context<'_>, node: &Node, file: FileId) -> bool {
    let Some(process) = cx.process_of(node) else { return false };
    needed_jaas_file(node, process)
        .is_some_and(|named| process.host_path_of(named).as_deref() == Some(cx.sources.name(file)))
}

/// Whether the mistake is only where a script ends one piece of a file, to which it adds more afterwards.
fn ends_piece(script: &str, at: &Range<usize>) -> bool {
    let (before, rest) = script.split_at_checked(at.start).unwrap_or_default();
    let (line, later) = rest.split_once('\n').unwrap_or((rest, ""));
    let opens_it =
        |above: &&str| above.split_once("<<").is_some_and(|(_, marker)| marker.contains(line.trim()));
    // The piece is a quoted text, or else a here-document.
    let command = if line.starts_with(['"', '\'']) { Some(line) } else { before.lines().rfind(opens_it) };

    let Some(file) = command.and_then(written_file) else { return false };
    later.lines().filter_map(appended_file).any(|appended| appended == file)
}

/// The file after the last `>` or `tee` in a line of a script.
fn written_file(line: &str) -> Option<&str> {
    let (_, rest) = line.rsplit_once("tee ").or_else(|| line.rsplit_once('>'))?;
    first_file(rest)
}

/// The file to which a line of a script adds.
fn appended_file(line: &str) -> Option<&str> {
    let (_, rest) = ["tee -a", "tee --append", ">>"].into_iter().find_map(|sign| line.rsplit_once(sign))?;
    first_file(rest)
}

/// The first word that is no option, without the quotes, braces and `./` that do not change which file it is.
fn first_file(words: &str) -> Option<&str> {
    let word = words.split_whitespace().find(|word| !word.starts_with('-'))?;
    Some(word.trim_matches(['"', '\'', ';', '$', '{', '}']).trim_start_matches("./"))
}

fn in_file(cx: &WholeRun<'_>, file: FileId) -> Vec<Finding> {
    let source = cx.sources.file(file);
    let text = source.as_str();
    // Either the class or its package may be misspelt.
    if !(text.contains("LoginMod") || text.contains("kafka.common.security."))
        || source.name().contains("templates/")
        || by_name::is_sample(source.name()) && !source.name().ends_with(".j2")
    {
        return Vec::new();
    }

    let text = &without_comment_lines(&source.content().with_blanked_byte_order_mark());
    let finding = |mistake: jaas_section::JaasMistake| {
        let message = format!("in the JAAS section {}, {}", mistake.section, mistake.problem);
        Finding::new(Code::KL860, Span::new(file, mistake.range), message)
            .label("Java cannot read this")
            .help(HELP)
            .key("sasl.jaas.config")
    };
    let without_name = jaas_section::unnamed_section(text).map(|at| {
        Finding::new(Code::KL860, Span::new(file, at), "this login module is in no JAAS section")
            .label("Java expects the name of a section here")
            .help(
                "Java rejects the whole file. Write `KafkaClient {` above it for a client, or \
                `KafkaServer {` for a node.",
            )
            .key("sasl.jaas.config")
    });

    let is_own_file = ends_with_any(source.name(), &[".conf", ".config", ".jaas"]) && !text.contains("{{");
    let comment = if is_own_file { jaas_section::find_hash_comment(text) } else { None };
    let comment = comment.map(|at| {
        Finding::new(Code::KL860, Span::new(file, at), "# does not begin a comment in a JAAS file")
            .label("Java reads this as a section name")
            .help(
                "Java rejects the whole file, and stops with \"Configuration Error\". Begin each comment \
                with // instead.",
            )
            .key("sasl.jaas.config")
    });
    let mut mistakes = jaas_section::find_mistakes(text);
    mistakes.retain(|mistake| !ends_piece(text, &mistake.range));
    if by_name::is_source_code(source.name()) {
        mistakes.retain(|mistake| is_in_string(text, mistake));
    }
    mistakes.into_iter().map(finding).chain(without_name).chain(comment).collect()
}

/// Whether the section of a mistake is inside a string literal. Outside of one, `throws LoginException {` only looks like a section.
fn is_in_string(code: &str, mistake: &jaas_section::JaasMistake) -> bool {
    let before_mistake = code.get(..mistake.range.start).unwrap_or_default();
    let (before, _) = before_mistake.rsplit_once(&mistake.section).unwrap_or_default();
    let before = before.replace("\\\"", "").replace("'\"'", "");
    let may_be_in_heredoc = contains_any(&before, &["<<~", "<<-", "<<<"]);
    may_be_in_heredoc || ["\"", "'''", "`"].iter().any(|quote| before.matches(quote).count() % 2 == 1)
}

/// With blanks in their place. Java skips them, so they hide no mistake.
fn without_comment_lines(text: &str) -> String {
    let mut code = String::with_capacity(text.len());
    for line in text.split_inclusive('\n') {
        let comment = if line.trim_start().starts_with("//") { line.trim_end().len() } else { 0 };
        code.extend(std::iter::repeat_n(' ', comment));
        code.push_str(line.get(comment..).unwrap_or_default());
    }
    code
}

fn in_settings(who: &dyn Fn() -> String, settings: &KafkaSettings) -> impl Iterator<Item = Finding> {
    let logins =
        settings.iter().filter(|s| s.key().ends_with("sasl.jaas.config") && is_final(s.value.as_str()));
    logins.filter_map(move |setting| {
        unreadable(&who(), setting).or_else(|| incomplete(&who(), settings, setting))
    })
}

/// Is there a login, which no variable changes? Quotes around all of it do not make a variable the value of an option.
fn is_final(login: &str) -> bool {
    let login = login.trim();
    let inside = login.strip_prefix('"').and_then(|rest| rest.strip_suffix('"')).unwrap_or(login);
    !inside.trim_matches('"').is_empty() && !jaas::has_unknown_structure(inside)
}

/// Spring has a key for the module alone: `jaas.login-module`.
fn own_module(neighbour: &Neighbour, setting: &Setting) -> Option<Finding> {
    if !setting.value.as_str().contains("Mod") || !relaxed_name(setting.key()).ends_with("jaasloginmodule") {
        return None;
    }

    let meant = class::intended_class(setting.value.known_str()?.trim())?;
    let message = format!("{} names a login module that does not exist", neighbour.title());
    let finding = Finding::at(Code::KL860, setting.place(), message)
        .label("no such class")
        .help(format!("The client stops with \"No LoginModule found\". Write {meant}."))
        .replacing(setting.place(), meant)
        .key(setting.name.as_str());
    Some(finding)
}

/// KL815: the file of a tool asks for SASL, and nothing has a login.
fn absent(cx: &WholeRun<'_>, at: ProcessRef, settings: &KafkaSettings) -> Option<Finding> {
    const FILE: &str = "java.security.auth.login.config";
    let process = cx.model.process(at)?;
    let protocol =
        settings.get("security.protocol").filter(|s| s.value.as_str().trim().starts_with("SASL"))?;
    if settings.get("sasl.jaas.config").is_some()
        || process.environment_gap.is_some()
        || process.variable_values().any(|value| value.as_str().contains(FILE))
        || cx.model.is_in_doubt(at, DoubtAspect::Settings, FILE)
    {
        return None;
    }
    let message = format!("{process} uses {}, but has no credentials", protocol.value.as_str().trim());
    let help = "The tool stops with \"Could not find a 'KafkaClient' entry in the JAAS configuration\". Set sasl.jaas.config in this file.";
    let finding = Finding::at(Code::KL815, protocol.place(), message)
        .label("requires credentials")
        .help(help)
        .key(protocol.key());
    Some(finding)
}

/// KL815: a login without its user or password. A callback handler may bring them, and so may the code of an application.
fn incomplete(who: &str, settings: &KafkaSettings, setting: &Setting) -> Option<Finding> {
    let entry = jaas::parse(setting.value.as_str()).ok().filter(|entry| !entry.options.is_empty())?;
    let option = entry.missing_option()?;
    if settings.iter().any(|s| s.key().ends_with("callback.handler.class")) {
        return None;
    }

    let message = format!("the JAAS configuration of {who} has no option {option}");
    let finding = Finding::at(Code::KL815, setting.name.slice(), message)
        .label("incomplete")
        .help("The client cannot authenticate. Give the login module both options, username and password.")
        .key(setting.name.as_str());
    Some(finding)
}

fn unreadable(who: &str, setting: &Setting) -> Option<Finding> {
    let text = setting.value.as_str().trim();
    let fault = match jaas::parse(text) {
        Err(fault) => fault.to_owned(),
        Ok(entry) => {
            let meant = class::intended_class(&entry.module)?;
            format!("names a login module that does not exist; {meant} does")
        }
    };
    let name = setting.name.as_str();
    let message = format!("the JAAS configuration of {who} cannot be read: {name} {fault}");
    let finding = Finding::at(Code::KL860, setting.place(), message)
        .label("Java cannot read this")
        .help(HELP)
        .key(name);
    Some(finding)
}
