//! KL330: a setting that Kafka does not read, because another one for the same thing is set.

pub(crate) mod certificates_with_sasl;

use crate::base::lookups::ignored_setting_cost;
use crate::base::prelude::*;
use kraftlint_knowledge::kafka::synonyms;

pub(crate) fn check(cx: &OneNode<'_>, out: &mut Sink) {
    let node = cx.node;
    for keys in synonyms::GROUPS {
        let mut set = keys.iter().filter_map(|(key, unit)| Some((node.settings.get(key)?, *unit)));
        // KL301 reports an empty log.dirs.
        let Some((wins, unit)) = set.next().filter(|(s, _)| !s.value.as_str().trim().is_empty()) else {
            continue;
        };
        for (loses, own_unit) in set {
            let is_same = match (meaning(wins, unit), meaning(loses, own_unit)) {
                (Some(a), Some(b)) => a == b,
                _ => true,
            };
            // A shorter unit in the same file is the usual way to change Kafka's sample file.
            let is_later = layer(loses.origin) > layer(wins.origin);
            if !is_same && (is_later || unit == 0) {
                let is_costly =
                    ignored_setting_cost::matters(loses.key()) && ignored_setting_cost::is_asked_for(loses);
                out.push(finding(wins, loses).severity(ignored_setting_cost::severity(is_costly)));
            }
        }
    }
}

/// The value, for comparison. All times below 0 mean "unlimited".
fn meaning(setting: &Setting, unit: i64) -> Option<String> {
    let value = setting.value.known_str()?.trim();
    match unit {
        0 => Some(value.to_owned()),
        _ => Some(value.parse::<i64>().ok()?.saturating_mul(unit).max(-1).to_string()),
    }
}

/// Later layers are meant to change earlier ones.
fn layer(origin: SettingOrigin) -> u8 {
    match origin {
        SettingOrigin::Image => 0,
        SettingOrigin::File => 1,
        SettingOrigin::EnvFile | SettingOrigin::Environment => 2,
        SettingOrigin::Override => 3,
    }
}

/// The variable that sets it, or else its key.
fn as_written(setting: &Setting) -> &str {
    match setting.origin {
        SettingOrigin::EnvFile | SettingOrigin::Environment => setting.name.as_str(),
        SettingOrigin::Image | SettingOrigin::File | SettingOrigin::Override => setting.key(),
    }
}

fn finding(wins: &Setting, loses: &Setting) -> Finding {
    let (winner, loser) = (wins.key(), loses.key());
    let message =
        format!("{} has no effect, because {} takes precedence", as_written(loses), as_written(wins));
    let mut finding = Finding::at(Code::KL330, loses.place(), message)
        .label("ignored")
        .help(format!(
            "Set {winner} to the value that you want, and remove {loser}. Kafka only reads {loser} if \
             {winner} is not set."
        ))
        .key(loser)
        .key(winner);
    if wins.origin == SettingOrigin::Image {
        finding = finding.related(wins.value.span(), format!("the image sets {winner}"));
    } else {
        finding = finding.related_value(wins.place(), "Kafka uses this value");
    }
    finding
}
