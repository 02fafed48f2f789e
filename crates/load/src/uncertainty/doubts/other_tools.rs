//! The keys of the founding checks in files for Terraform, Vagrant, cloud-init and other tools without a reader.

use super::collector::{DoubtCause, DoubtCollector, DoubtReach};
use super::{firewalls, keys, policies, variables};
use crate::shared::files::reader::has_any;
use crate::shared::prelude::*;
use crate::uncertainty::unread::open_where;
use crate::uncertainty::unread::other_tools::{is_data, open_code};
use kraftlint_reading::source::is_cloud_config;

/// Opens their files, if these may raise any doubt.
pub(super) fn open(reader: &mut Reader<'_>) -> HashSet<FileId> {
    let has_sign = |text: &[u8]| {
        has_any(text, &firewalls::SIGNS) || has_any(text, &policies::KINDS) || has_any(text, &keys::SIGNS)
    };
    let is_wanted = |name: &str| {
        by_name::is_for_other_tool(name) || firewalls::may_have_rules(name) || variables::is_for_direnv(name)
    };
    let files = open_where(reader, is_wanted, |name, text| {
        variables::is_for_direnv(name) || (!is_data(name, text) && has_sign(text))
    });
    files.into_iter().chain(open_code(reader, has_sign)).collect()
}

pub(super) fn find(notes: &mut DoubtCollector<'_>) {
    let reader = notes.reader;
    for file in reader.sources.ids() {
        let source = reader.sources.file(file);
        let is_template_of_cloud = || {
            reader.mentions(file, &["AWS::"]) && reader.mentions(file, &["AWS::EC2::", "AWS::AutoScaling::"])
        };
        let counts =
            notes.is_for_other_tool(file) || is_cloud_config(source.bytes()) || is_template_of_cloud();
        if !counts || !reader.mentions(file, &keys::SIGNS) {
            continue;
        }

        let Some(whom) = whom(reader, file) else { continue };
        for (key, range) in keys::named_in(reader.code(file).as_str()) {
            if !notes.is_followed(file, key) {
                let place = Span::new(file, range);
                notes.add(whom.clone(), DoubtCause::OtherTool.may_set(key, place));
            }
        }
    }
}

/// Variables alone are for containers that the tool starts itself.
fn whom(reader: &Reader<'_>, file: FileId) -> Option<DoubtReach> {
    if reader.says(file, &["kubernetes_", "kubectl", "helm_release", "apiVersion"]) {
        return Some(DoubtReach::Pods);
    }
    reader.says(file, &[".properties", "/kafka"]).then_some(DoubtReach::WithFile)
}
