//! KL017: signs of the shell that do not do what they seem to: `>` into the file that is being read, and any sign in a systemd unit.
//!
//! Source: the Bash manual, "Redirections"; systemd.service(5), "Command lines".

use crate::base::prelude::*;
use kraftlint_knowledge::script::ScriptEdit;

pub(crate) fn in_scripts(cx: &WholeRun<'_>, out: &mut Sink) {
    for script in cx.model.scripts.for_kafka() {
        let starts = !script.actions.server_starts().is_empty();
        let is_kafkas =
            |edit: &&ScriptEdit| starts || contains_any(edit.file.as_str(), &["kafka", "server.properties"]);
        let edits = script.actions.edits();
        for finding in edits
            .iter()
            .filter(is_kafkas)
            .filter_map(emptied)
            .chain(script.actions.commands.iter().filter_map(in_unit))
        {
            out.push(cx.about(cx.started_by(script.file), finding));
        }
    }
}

pub(crate) fn in_container(cx: &OneNode<'_>, out: &mut Sink) {
    let runs = cx.node.built_image.iter().flat_map(|built| &built.runs);
    // The commands of a script are in that script.
    let process = cx
        .process_of(cx.node)
        .filter(|process| process.has_command() && cx.model.scripts.get(process.file).is_none());
    let command = process.map(|process| process.actions());
    let scripts = runs.map(|run| run.actions()).chain(command);
    let edits = scripts.filter(|script| script.mentions(".properties")).flat_map(Script::edits);
    out.extend(edits.filter_map(|edit| emptied(&edit)));
}

fn emptied(edit: &ScriptEdit) -> Option<Finding> {
    if !edit.empties_its_source {
        return None;
    }

    let message = format!(
        "this command empties {}, because it redirects its output to the file that it reads",
        edit.file
    );
    let finding = Finding::new(Code::KL017, edit.file.place(), message).label("emptied before it is read");
    Some(finding.help("Write to a temporary file, and then replace the original with mv. Otherwise all settings in the \
         file are lost.").effect(Effect::RefusesStart, None))
}

fn in_unit(command: &Command) -> Option<Finding> {
    let sign = command.shell_syntax.as_ref()?;
    command.words.iter().find(|word| word.text.as_str().contains("kafka"))?;
    let (what, advice) = match sign.as_str() {
        "$(" | "`" => (
            "support command substitution",
            "Write the command's output here, or set it in an EnvironmentFile= and use ${NAME}.",
        ),
        "&" => ("support `&`", "Remove it, and use Type=simple."),
        "&&" | "||" | "|" | "<" => {
            ("support this shell operator", "Run the whole line in a shell: /bin/sh -c '…'.")
        }
        _ => (
            "redirect this output",
            "Replace the redirection with the setting StandardOutput=append:/path/to/file.",
        ),
    };
    let message = format!("systemd does not {what}, because it runs commands without a shell");
    let finding = Finding::at(Code::KL017, sign.slice(), message).label("only a shell understands this");
    Some(finding.help(format!("{advice} Otherwise the command gets the wrong arguments.")))
}
