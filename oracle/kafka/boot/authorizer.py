"""Authorizers: who may do what, the nodes themselves included."""

from case import Case
from login import CONTROLLER, NODE, at_controllers, login
from shapes import Settings, pair, three, two_brokers

ACLS = {"authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer"}
A, B = "kafka-a/server.properties", "kafka-b/server.properties"


def users(names: str) -> Settings:
    return {**ACLS, "super.users": names}


SASL = at_controllers()
LOGIN_B = login(NODE)
EVERYONE = users("User:ANONYMOUS")

CASES = [
    Case("acl-anonymous", "nodes without a login, whose user ANONYMOUS has all rights", pair(EVERYONE)),
    Case("acl-nobody", "nodes without a login, and no super users", pair(ACLS), f"KL711 {A}"),
    Case(
        "acl-everyone",
        "no super users, but everything is allowed that no ACL forbids",
        pair({**ACLS, "allow.everyone.if.no.acl.found": "true"}),
    ),
    Case(
        "acl-voters-not-listed",
        "everything is allowed that no ACL forbids, but three voters must elect a leader before they can read the ACLs",
        three({**users("User:admin"), "allow.everyone.if.no.acl.found": "true"}),
        f"KL711 {A}",
    ),
    Case(
        "acl-voters-listed",
        "the same, but the voters are super users",
        three({**EVERYONE, "allow.everyone.if.no.acl.found": "true"}),
    ),
    Case(
        "acl-everyone-on-broker",
        "everything is allowed that no ACL forbids, but only on the broker",
        pair(ACLS, {}, {"allow.everyone.if.no.acl.found": "true"}),
        f"KL711 {A}",
    ),
    Case(
        "acl-login",
        "the user of the nodes' login has all rights, and so has everybody without a login",
        pair({**SASL, **users("User:node;User:ANONYMOUS")}, CONTROLLER, LOGIN_B),
    ),
    Case(
        "acl-super-user-on-broker",
        "the client's user has all rights on the broker, but not on the controller that creates its topic",
        pair({**SASL, **users("User:node")}, CONTROLLER, {**LOGIN_B, **users("User:node;User:ANONYMOUS")}),
        f"KL706 {B}",
    ),
    Case(
        "acl-login-not-listed",
        "the user of the nodes' login has no rights",
        pair({**SASL, **users("User:admin;User:ANONYMOUS")}, CONTROLLER, LOGIN_B),
        f"KL711 {A}",
    ),
    Case(
        "acl-commas",
        "super users with commas between them are a single user",
        pair({**SASL, **users("User:node,User:ANONYMOUS")}, CONTROLLER, LOGIN_B),
        f"KL705 {A}",
    ),
    Case(
        "acl-capital",
        "the super user is written with a capital, the login without",
        pair({**SASL, **users("User:Node;User:ANONYMOUS")}, CONTROLLER, LOGIN_B),
        f"KL711 {A}",
    ),
    Case(
        "acl-blanks",
        "blanks after the semicolons between super users",
        pair({**SASL, **users("User:admin; User:node; User:ANONYMOUS")}, CONTROLLER, LOGIN_B),
    ),
    Case("acl-without-type", "a super user without `User:`", pair(users("ANONYMOUS")), f"KL705 {A}"),
    Case(
        "acl-between-brokers",
        "only the first broker has super users, so the other one cannot replicate from it as it should",
        two_brokers(ACLS, {"super.users": "User:ANONYMOUS"}),
        f"KL711 {B}",
    ),
    Case("acl-on-controller", "an authorizer on the controller only", pair({}, EVERYONE)),
    Case("acl-on-broker", "an authorizer on the broker only", pair({}, {}, EVERYONE)),
]
