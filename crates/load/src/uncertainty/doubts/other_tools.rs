//! Finds critical keys such as `node.id` in files for Terraform, Vagrant, cloud-init and other tools that kraftlint does not parse.

use super::collector::{DoubtCause, DoubtCollector, DoubtReach};
use super::{firewalls, keys, policies, variables};
use crate::shared::files::reader::contains_any_word;
use crate::shared::prelude::*;
use crate::uncertainty::unread::open_matching_files;
use crate::uncertainty::unread::other_tools::{is_json_data, open_provisioning_code};
use kraftlint_reading::source::is_cloud_config;

/// Opens and returns the files of other tools, and the templates, that may raise a doubt in any finder.
pub(super) fn open(reader: &mut Reader<'_>) -> HashSet<FileId> {
    let has_sign = |text: &[u8]| {
        contains_any_word(text, &firewalls::SIGNS)
            || contains_any_word(text, &policies::KINDS)
            || contains_any_word(text, &keys::SIGNS)
    };
    let is_wanted = |name: &str| {
        by_name::is_for_unsupported_tool(name)
            || firewalls::may_have_rules(name)
            || variables::is_for_direnv(name)
    };
    let files = open_matching_files(reader, is_wanted, |name, text| {
        variables::is_for_direnv(name) || (!is_json_data(name, text) && has_sign(text))
    });
    files.into_iter().chain(open_provisioning_code(reader, has_sign)).collect()
}

/// Adds a doubt for each critical key that a provisioning file names, unless a node already has that setting from the file.
pub(super) fn find(collector: &mut DoubtCollector<'_>) {
    let reader = collector.reader;
    for file in reader.sources.ids() {
        let source = reader.sources.file(file);
        let is_cloudformation = || {
            reader.mentions(file, &["AWS::"]) && reader.mentions(file, &["AWS::EC2::", "AWS::AutoScaling::"])
        };
        let is_provisioning =
            collector.is_for_other_tool(file) || is_cloud_config(source.bytes()) || is_cloudformation();
        if !is_provisioning || !reader.mentions(file, &keys::SIGNS) {
            continue;
        }

        let Some(reach) = affected_nodes(reader, file) else { continue };
        for (key, range) in keys::named_in(reader.code(file).as_str()) {
            if !collector.is_key_followed(file, key) {
                let place = Span::new(file, range);
                collector.add(reach.clone(), DoubtCause::OtherTool.may_set(key, place));
            }
        }
    }
}

/// Returns the nodes that the keys in the file may affect. Returns `None` if the file mentions neither Kubernetes nor a path of Kafka:
/// its variables are then assumed to be for containers that the tool starts itself.
fn affected_nodes(reader: &Reader<'_>, file: FileId) -> Option<DoubtReach> {
    if reader.code_contains(file, &["kubernetes_", "kubectl", "helm_release", "apiVersion"]) {
        return Some(DoubtReach::Pods);
    }
    reader.code_contains(file, &[".properties", "/kafka"]).then_some(DoubtReach::WithFile)
}
