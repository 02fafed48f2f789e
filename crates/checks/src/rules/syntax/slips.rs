//! KL001, KL002, KL003, KL008, KL022, KL675: mistakes in the files of Ansible, Helm and Kustomize.

use crate::base::prelude::*;
use kraftlint_model::deployments::template_mistakes::{NameKind, TemplateMistake, TemplateMistakeKind};

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    let mut nodes: HashMap<&str, Vec<&Node>> = HashMap::default();
    for node in &cx.model.nodes {
        if let Some(host) = &node.host {
            nodes.entry(&host.inventory).or_default().push(node);
        }
    }

    let mut told = HashSet::default();
    for slips in &cx.model.template_mistakes {
        let own = slips.inventory.as_deref().and_then(|inventory| nodes.get(inventory));
        for slip in &slips.mistakes {
            let mut finding = finding(slips.program, slip);
            let is_new = told.insert(slip.span);
            match own {
                Some(stopped) if slip.is_fatal() => {
                    stopped.iter().for_each(|node| cx.blame(node, &mut finding));
                }
                _ if !is_new => continue,
                _ => {}
            }
            out.push(finding);
        }
    }
}

fn finding(program: &str, TemplateMistake { span, kind: mistake }: &TemplateMistake) -> Finding {
    let broken = |code: Code, what: &str, why: &str| {
        Finding::new(code, *span, format!("{program} cannot parse this {what}: {why}"))
            .label("here")
            .effect(Effect::RefusesStart, None)
    };
    match mistake {
        TemplateMistakeKind::Encoding(encoding) => {
            let (message, label) = match encoding.is_utf16() {
                true => ("this file is saved as UTF-16", "UTF-16 byte order mark"),
                false => ("this file is not UTF-8 text", "not a valid UTF-8 character"),
            };
            Finding::new(Code::KL001, *span, message)
                .label(label)
                .help(format!("{program} rejects this file. Save it as UTF-8."))
                .effect(Effect::RefusesStart, None)
        }
        TemplateMistakeKind::Yaml(why) => broken(Code::KL002, "YAML", why).help(format!(
            "Check the indentation and the quotes on this line and the one before it. {program} rejects the \
             whole file."
        )),
        TemplateMistakeKind::Ini(why) => broken(Code::KL022, "inventory", why)
            .help("Ansible only warns, and continues without the rest of the file. Correct this line."),
        TemplateMistakeKind::Jinja(why) => broken(Code::KL022, "template", why).help(
            "The task that uses it fails. Correct the tag, or put plain text between {% raw %} and {% endraw \
             %}.",
        ),
        TemplateMistakeKind::DuplicateKey { key, first, has_same_value: is_same } => {
            Finding::new(Code::KL003, *span, format!("the key `{key}` appears twice; the last one wins"))
                .label(if *is_same { "repeats the same value" } else { "overrides the earlier value" })
                .related(*first, "this value is ignored")
                .severity(if *is_same { Severity::Info } else { Severity::Warning })
                .effect(if *is_same { Effect::Hygiene } else { Effect::Misbehaves }, None)
                .help(format!("Keep one of the two, or merge them. {program} ignores the first value."))
                .key(key)
        }
        TemplateMistakeKind::Misspelt { kind, name, meant } => misspelt(*kind, *span, name, meant),
        TemplateMistakeKind::MissingVariable {
            host,
            variable,
            used,
            other_definition: elsewhere,
            is_misspelt,
        } => {
            let message = format!("{host} lacks the variable {variable}, which another host has");
            let (label, advice) = match is_misspelt {
                true => (format!("did you mean {variable}?"), format!("Rename this variable to {variable}.")),
                false => (format!("has no {variable}"), format!("Set {variable} for {host}.")),
            };
            Finding::new(Code::KL008, *span, message)
                .label(label)
                .related(*elsewhere, "set for another host")
                .related(*used, "needed here")
                .help(format!("The task fails, because the variable is undefined. {advice}"))
                .key(format!("{host} {variable}"))
        }
    }
}

fn misspelt(kind: NameKind, span: Span, name: &str, meant: &str) -> Finding {
    let finding = |code: Code, what: &str, result: &str| {
        Finding::new(code, span, format!("{what} {name}; did you mean {meant}?"))
            .label("misspelt")
            .help(format!("{result} Write {meant}."))
            .key(name)
    };
    let warning = |what: &str, result: &str| {
        finding(Code::KL022, what, result).severity(Severity::Warning).effect(Effect::Misbehaves, None)
    };
    match kind {
        NameKind::Keyword => finding(Code::KL022, "Ansible has no keyword", "The playbook stops."),
        NameKind::Field => {
            finding(Code::KL675, "Kustomize has no field", "Kustomize rejects the whole file.")
        }
        NameKind::Variable => finding(Code::KL008, "nothing uses the variable", "Its value has no effect."),
        NameKind::KeyOfGroup => warning("a group has no key", "Ansible skips everything under it."),
        NameKind::Group => {
            warning("this inventory has no group", "Ansible refuses it, unless another file has that group.")
        }
    }
}
