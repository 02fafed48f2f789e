//! ACLs, which are in the cluster's metadata and not in its settings: commands, playbooks and code create them.

use super::{Found, Search, Whom};
use crate::shared::prelude::*;
use model::{Aspect, Doubt};

/// Kafka's tool, the option that others share with it, Ansible's module, and the calls of admin clients.
const GRANTING: [&str; 6] =
    ["kafka-acls", "AclCommand", "--allow-principal", "kafka_acl", "AclBinding", "createAcls"];

pub(super) fn find(search: &Search<'_>, found: &mut Found) {
    if !search.model.nodes.iter().any(|node| node.settings.get("authorizer.class.name").is_some()) {
        return;
    }
    let mut principals: HashMap<FileId, Vec<Span>> = HashMap::default();
    for place in search.places("User:") {
        principals.entry(place.file).or_default().push(place);
    }
    let mut grants: Vec<Span> = GRANTING.iter().flat_map(|name| search.places(name)).collect();
    grants.order();
    grants.dedup_by_key(|place| place.file);
    for grant in grants {
        // The users may be in a list above the command. One without a name is `*` or a variable.
        let own = principals.get(&grant.file).into_iter().flatten();
        let mut users: Vec<String> = own.map(|place| search.name_at(place.file, place.end)).collect();
        users.extend(users.is_empty().then(String::new));
        let doubt =
            |user: &String| Doubt::new(Aspect::Rights, grant).subject((!user.is_empty()).then_some(user));
        found.extend(users.iter().map(|user| (Whom::Setup, doubt(user))));
    }
}
