//! Tests that read whole Compose projects from files in memory. The expected results are those of compose-go v2.16.2.

use super::options::ProjectView;
use super::projects::read_projects_in_view;
use super::{
    ComposeProblem, ComposeProject, ComposeProjects, ComposeService, Options, ProjectFiles, StartKnowledge,
};
use crate::container::MountSource;
use crate::source::{MemoryFiles, Role, Sources, role_of};
use crate::text::HOLE;

/// Reads the projects in `files`, which are pairs of path and content. If `named` is not empty, only those paths are given as input.
fn read_projects_with(
    files: &[(&str, &str)],
    named: &[&str],
    options: &Options,
    view: ProjectView,
) -> (ComposeProjects, Sources) {
    let mut memory = MemoryFiles::default();
    for (name, text) in files {
        memory.insert(name, *text);
    }
    let mut sources = Sources::default();
    let candidates: Vec<_> = files
        .iter()
        .filter(|(name, _)| role_of(name) == Some(Role::Yaml) && (named.is_empty() || named.contains(name)))
        .map(|(name, text)| (sources.add(name, text.as_bytes()), !named.is_empty()))
        .collect();
    let result =
        read_projects_in_view(&memory, &mut sources, &candidates, options, view, &StartKnowledge::default())
            .0;
    (result, sources)
}

fn read_projects(files: &[(&str, &str)]) -> (ComposeProjects, Sources) {
    read_projects_with(files, &[], &Options::default(), ProjectView::Rules)
}

/// Reads `files`, and asserts that they form exactly one project.
fn single_project(files: &[(&str, &str)]) -> ComposeProject {
    let (mut result, _) = read_projects(files);
    assert_eq!(result.projects.len(), 1);
    result.projects.remove(0)
}

/// Returns the files of each project, joined as in `a.yml+b.yml`.
fn files_by_project(files: &[(&str, &str)]) -> Vec<String> {
    let (result, sources) = read_projects(files);
    let names = |p: &ComposeProject| p.files.iter().map(|f| sources.name(*f)).collect::<Vec<_>>().join("+");
    result.projects.iter().map(|p| names(p) + if p.is_fragment { " (fragment)" } else { "" }).collect()
}

fn service<'p>(project: &'p ComposeProject, name: &str) -> &'p ComposeService {
    project.services.iter().find(|s| s.name.as_str() == name).unwrap()
}

/// Formats a service's variables as `A=1 B`, with `?` for each unknown part.
fn environment(service: &ComposeService) -> String {
    let format_variable = |v: &crate::container::Variable| match &v.value {
        Some(value) => format!("{}={}", v.name, value.as_str().replace(HOLE, "?")),
        None => v.name.as_str().to_owned(),
    };
    service.environment.iter().map(format_variable).collect::<Vec<_>>().join(" ")
}

/// Returns the message of each problem, or the name of its variant for other kinds of problem.
fn messages(project: &ComposeProject) -> Vec<String> {
    let describe = |p: &ComposeProblem| match p {
        ComposeProblem::Invalid { message, .. } | ComposeProblem::Undeclared { message, .. } => {
            message.clone()
        }
        ComposeProblem::UnreadInput(gap) => format!("not seen: {}", gap.reason),
        other => format!("{other:?}").split([' ', '{']).next().unwrap_or("").to_owned(),
    };
    project.problems.iter().map(describe).collect()
}

const KAFKA: &str = "services:\n  k:\n    image: apache/kafka:3.9.0\n";

#[test]
fn values_print_as_compose_prints_them() {
    let project = single_project(&[(
        "d/compose.yaml",
        "services:
  k:
    image: x
    environment: {O: 010, F: 1.50, B: True, Y: yes, Q: \"010\", T: !!str 010, N: , D: 2024-01-01, Z: 2024-01-01T10:20:30+01:00}
",
    )]);
    let want = "O=8 F=1.5 B=true Y=yes Q=010 T=010 N D=2024-01-01 00:00:00 +0000 UTC Z=?";
    assert_eq!(environment(service(&project, "k")), want);
    assert!(project.problems.is_empty());
}

#[test]
fn variables_come_from_env_files_and_leave_holes() {
    let compose = "services:
  k:
    image: apache/kafka:${V}
    hostname: ${COMPOSE_PROJECT_NAME}-k
    environment:
      A: ${H}:9092
      B: ${U:-d}
      ${K}: key
      BARE:
      C: '{{ .x }}:1'
";
    let files = [("d/compose.yaml", compose), ("d/.env", "V=3.9.0\nBARE=b\n")];
    let (result, sources) = read_projects(&files);
    let project = &result.projects[0];
    let k = service(project, "k");
    assert_eq!(environment(k), "A=?:9092 B=d ${K}=key BARE=b C=?:1");
    let image = k.image.as_ref().unwrap();
    assert_eq!(image.as_str(), "apache/kafka:3.9.0");
    let version = image.slice().range(13..18);
    assert_eq!((sources.name(version.span().file), &*sources.text(version.span())), ("d/.env", "3.9.0"));
    assert_eq!(&*sources.text(version.variable_references().next().unwrap().span), "${V}");
    assert_eq!(k.hostname.as_ref().unwrap().as_str(), "d-k");
    let unset: Vec<_> = project
        .problems
        .iter()
        .map(|p| match p {
            ComposeProblem::Unset { span, name, service, has_env_file } => {
                (sources.text(*span).into_owned(), name.as_str(), service.as_deref(), *has_env_file)
            }
            other => panic!("{other:?}"),
        })
        .collect();
    assert_eq!(unset, [("${H}".to_owned(), "H", Some("k"), true)]);

    let options =
        Options { env: vec![("H".into(), "host".into()), ("V".into(), "4".into())], ..Options::default() };
    let (result, sources) = read_projects_with(&files, &[], &options, ProjectView::Rules);
    let k = service(&result.projects[0], "k");
    assert_eq!(k.image.as_ref().unwrap().as_str(), "apache/kafka:4");
    let a = k.environment[0].value.as_ref().unwrap();
    assert_eq!(a.as_str(), "host:9092");
    assert_eq!(&*sources.text(a.slice().range(0..4).span()), "host");
}

#[test]
fn interpolation_is_checked_in_labels_and_extensions() {
    let project = single_project(&[(
        "d/compose.yaml",
        "services:\n  k:\n    image: x\n    labels: {a: '${A.B}'}\nx-a: ['${R:?}', '$$x']\n",
    )]);
    assert!(
        matches!(&project.problems[0], ComposeProblem::Interpolation { path, .. } if path == "services.k.labels.a")
    );
    assert!(matches!(&project.problems[1], ComposeProblem::Required { name, .. } if name == "R"));
    assert_eq!(project.problems.len(), 2);
}

#[test]
fn environment_overrides_env_files() {
    let compose = "services:
  k:
    image: x
    env_file: [a.env, {path: b.env}, {path: no.env, required: false}, {path: raw.env, format: raw}]
    environment: {X: inline, NUL: }
  l:
    image: x
    env_file: missing.env
";
    let files = [
        ("d/compose.yaml", compose),
        ("d/.env", "DOT=dot\n"),
        ("d/a.env", "X=file\nY=1\nNUL=n\nREF=${DOT}-${X}\n"),
        ("d/b.env", "Y=2\nZ=${Y}\n"),
        ("d/raw.env", "R=\"$X\"\n"),
    ];
    let project = single_project(&files);
    let k = service(&project, "k");
    assert_eq!(environment(k), "X=inline Y=2 NUL REF=dot-inline Z=2 R=\"$X\"");
    assert!(k.environment_gap.is_none());
    let flags: Vec<_> = k.environment.iter().map(|v| (v.is_from_env_file, v.overrides.len())).collect();
    assert_eq!(flags, [(false, 1), (true, 1), (false, 1), (true, 0), (true, 0), (true, 0)]);
    assert!(service(&project, "l").environment_gap.is_some());
    assert!(
        matches!(&project.problems[..], [ComposeProblem::MissingReference { path, referring_key: "env_file", .. }] if path == "d/missing.env")
    );
}

#[test]
fn environment_lists_report_quotes_and_duplicates() {
    let project = single_project(&[(
        "d/compose.yaml",
        "services:\n  k:\n    image: x\n    environment:\n      - A=1\n      - Q=\"a,b\"\n      - 'P=\"x\"'\n      - A=2\n",
    )]);
    assert_eq!(environment(service(&project, "k")), "A=2 Q=\"a,b\" P=\"x\"");
    assert!(matches!(&project.problems[0], ComposeProblem::QuotedValue { name, .. } if name == "Q"));
    assert!(matches!(&project.problems[1], ComposeProblem::DuplicateVariable { name, .. } if name == "A"));
    assert_eq!(project.problems.len(), 2);
}

#[test]
fn files_merge_as_compose_merges_them() {
    let base = "services:
  k:
    image: x:1
    command: [a]
    entrypoint: [e]
    hostname: h
    environment: [A=1, B=1]
    ports: ['9092:9092', '9093:9093']
    volumes: ['data:/d', './x:/x']
    networks: [n1]
    depends_on: [c]
    profiles: [p1]
  c: {image: x}
networks: {n1: {}, n2: {name: shared}}
volumes: {data: {}, data2: {}}
";
    let overlay = "services:
  k:
    image: x:2
    command:
    hostname:
    environment: {B: 2, C: }
    ports: ['9092:9092', '127.0.0.1:9093:9093']
    volumes: ['data2:/d']
    networks: {n2: {aliases: [kk], ipv4_address: 10.0.0.2}}
    depends_on: {c: {condition: service_started}}
    profiles: [p2]
";
    let project =
        single_project(&[("d/docker-compose.yml", base), ("d/docker-compose.override.yml", overlay)]);
    assert_eq!(messages(&project), Vec::<String>::new());
    assert_eq!(project.files.len(), 2);
    let k = service(&project, "k");
    assert_eq!(k.image.as_ref().unwrap().as_str(), "x:2");
    assert!(k.command.is_none());
    assert_eq!(k.entrypoint.as_ref().unwrap().words.len(), 1);
    assert_eq!(k.hostname.as_ref().unwrap().as_str(), "h");
    assert_eq!(environment(k), "A=1 B=2 C");
    assert_eq!(k.ports.len(), 3);
    let sources: Vec<_> = k
        .mounts
        .iter()
        .map(|m| match &m.source {
            MountSource::Volume(v) => v.as_str().to_owned(),
            MountSource::Bind(_, path) => path.clone().unwrap(),
            other => format!("{other:?}"),
        })
        .collect();
    assert_eq!(sources, ["data2", "d/x"]);
    let networks: Vec<_> =
        k.networks.iter().map(|n| (n.name.as_str(), n.aliases.len(), n.address.is_some())).collect();
    assert_eq!(networks, [("n1", 0, false), ("n2", 1, true)]);
    assert_eq!(k.profiles.len(), 2);
    assert_eq!(project.networks.iter().map(|n| n.is_shared).collect::<Vec<_>>(), [false, true]);
    assert_eq!(service(&project, "c").networks[0].name, "default");
}

#[test]
fn reset_and_override_tags_remove_earlier_values() {
    let base = "services:\n  k:\n    image: x\n    command: [a]\n    environment: {A: 1, B: 2}\n    ports: ['1:1']\n    volumes: ['./y:/y']\n  z: {image: z}\n";
    let overlay = "services:\n  k:\n    command: !reset []\n    environment: {A: !reset null, C: 3}\n    ports: !override ['2:2']\n    volumes: !reset []\n  z: !reset null\n";
    let project = single_project(&[("d/compose.yml", base), ("d/compose.override.yml", overlay)]);
    assert_eq!(project.services.len(), 1);
    let k = service(&project, "k");
    assert!(k.command.is_none() && k.mounts.is_empty());
    assert_eq!(environment(k), "B=2 C=3");
    assert_eq!(k.ports.iter().map(|p| p.target.start).collect::<Vec<_>>(), [2]);
}

#[test]
fn extends_and_include_resolve_paths_in_their_own_folder() {
    let files = [
        (
            "d/compose.yaml",
            "include: [sub/inc.yaml]\nservices:\n  k:\n    extends: {file: sub/base.yaml, service: base}\n    environment: {A: k}\n    ports: ['2:2']\n  l: {extends: k}\n  m: {extends: i}\n",
        ),
        (
            "d/sub/base.yaml",
            "services:\n  base:\n    image: base\n    environment: {A: base, B: base}\n    env_file: b.env\n    ports: ['1:1']\n    volumes: ['./rel:/rel']\n    networks: [ghost]\n",
        ),
        ("d/sub/b.env", "F=1\n"),
        ("d/sub/inc.yaml", "services:\n  i:\n    image: i:${T:-none}\n    volumes: ['./v:/v']\n"),
        ("d/sub/.env", "T=sub\n"),
    ];
    let (result, sources) = read_projects(&files);
    let project = result.projects.iter().find(|p| p.folder == "d").unwrap();
    for name in ["k", "l"] {
        let s = service(project, name);
        assert_eq!(environment(s), "F=1 A=k B=base");
        assert_eq!(s.ports.len(), 2);
        assert!(matches!(&s.mounts[0].source, MountSource::Bind(_, Some(path)) if path == "d/sub/rel"));
    }
    assert_eq!(service(project, "m").image.as_ref().unwrap().as_str(), "i:sub");
    let lacks = "the network `ghost` is not declared in this file, and `extends` does not copy declarations from d/sub/base.yaml";
    assert_eq!(messages(project), [lacks; 2]);
    let others: Vec<_> = result.projects.iter().map(|p| sources.name(p.files[0])).collect();
    assert_eq!(others, ["d/compose.yaml"], "included and extended files are not projects of their own");
}

#[test]
fn cycles_and_long_chains_terminate() {
    let project =
        single_project(&[("d/compose.yaml", "services:\n  a: {extends: b, image: x}\n  b: {extends: a}\n")]);
    assert_eq!(messages(&project), ["this service extends itself, directly or through others"]);
    let project =
        single_project(&[("d/compose.yaml", "include: [compose.yaml]\nservices: {a: {image: x}}\n")]);
    assert!(messages(&project).iter().any(|m| m.contains("includes itself")), "{:?}", messages(&project));
    let project = single_project(&[(
        "d/compose.yaml",
        "services: {a: {image: x, depends_on: [b]}, b: {image: x, depends_on: [a]}}\n",
    )]);
    assert_eq!(messages(&project), ["these services have a circular dependency"]);
    let mut chain = String::from("services:\n  k0: {image: x}\n");
    for i in 1..2000 {
        chain.push_str(&format!("  k{i}: {{extends: k{}}}\n", i - 1));
    }
    let project = single_project(&[("d/compose.yaml", &chain)]);
    assert!(messages(&project).iter().all(|m| m.starts_with("not seen")));
}

#[test]
fn a_thousand_includes_are_read() {
    let mut files = vec![("d/compose.yaml".to_owned(), "include:\n".to_owned())];
    for i in 0..1000 {
        if let Some(main) = files.first_mut() {
            main.1.push_str(&format!("- i{i}.yaml\n"));
        }
        files.push((format!("d/i{i}.yaml"), format!("services: {{k{i}: {{image: x}}}}\n")));
    }
    let files: Vec<(&str, &str)> = files.iter().map(|(name, text)| (name.as_str(), text.as_str())).collect();
    let project = single_project(&files);
    assert_eq!((project.services.len(), messages(&project).len()), (1000, 0));
    // Thirty files that each include the next one twice would expand to a billion includes.
    let mut files = vec![("d/f30.yaml".to_owned(), "services: {k: {image: x}}\n".to_owned())];
    for i in 0..30 {
        files.push((format!("d/f{i}.yaml"), format!("include: [f{0}.yaml, f{0}.yaml]\n", i + 1)));
    }
    files.push(("d/compose.yaml".to_owned(), "include: [f0.yaml]\n".to_owned()));
    let files: Vec<(&str, &str)> = files.iter().map(|(name, text)| (name.as_str(), text.as_str())).collect();
    let project = single_project(&files);
    assert!(messages(&project).iter().all(|m| m.starts_with("not seen")), "{:?}", messages(&project));
}

#[test]
fn files_are_grouped_into_projects() {
    let overlay = "services: {k: {environment: {A: 1}}}\n";
    assert_eq!(
        files_by_project(&[
            ("d/compose.yml", KAFKA),
            ("d/docker-compose.yml", KAFKA),
            ("d/docker-compose.override.yml", overlay),
            ("d/docker-compose.override.yaml", overlay),
            ("d/kafka-ssl.yml", KAFKA),
            ("e/docker-compose.override.yml", overlay),
        ]),
        [
            "d/compose.yml+d/docker-compose.override.yml",
            "d/docker-compose.yml",
            "d/kafka-ssl.yml",
            "e/docker-compose.override.yml (fragment)",
        ]
    );
    assert_eq!(
        files_by_project(&[
            ("d/a.yml", KAFKA),
            ("d/b.yml", overlay),
            ("d/compose.yml", KAFKA),
            ("d/.env", "COMPOSE_FILE=b.yml:a.yml\n")
        ]),
        ["d/b.yml+d/a.yml", "d/compose.yml"]
    );
}

#[test]
fn fragments_are_merged_with_the_files_that_complete_them() {
    let fragment = "services: {k: {environment: {A: 1}, networks: [n]}}\n";
    let base = "services: {k: {image: x}}\n";
    let net = "services: {t: {image: y}}\nnetworks: {n: }\n";
    assert_eq!(files_by_project(&[("d/compose.x.yml", fragment)]), ["d/compose.x.yml (fragment)"]);
    assert_eq!(
        files_by_project(&[
            ("d/base.yml", base),
            ("d/a-fragment.yml", fragment),
            ("d/net.yml", net),
            ("d/other.yml", "services: {o: {image: z}}\n")
        ]),
        ["d/base.yml+d/net.yml+d/a-fragment.yml", "d/other.yml"]
    );
    let alternatives =
        [("d/one.yml", base), ("d/two.yml", base), ("d/x.yml", "services: {k: {hostname: h}}\n")];
    assert_eq!(files_by_project(&alternatives), ["d/one.yml+d/x.yml", "d/two.yml"]);
    // Two alternatives need the same network, and only the first is merged with the file that declares it.
    let needy = "services: {k: {image: x, networks: [n]}}\n";
    assert_eq!(
        files_by_project(&[("d/k-1.yml", needy), ("d/k-2.yml", needy), ("d/net.yml", net)]),
        ["d/k-2.yml (fragment)", "d/net.yml+d/k-1.yml"]
    );
    // If the user names a fragment, its siblings may complete it, but do not become projects of their own.
    let files = [("d/base.yml", base), ("d/x.yml", "services: {k: {hostname: h}}\n"), ("d/y.yml", KAFKA)];
    let (result, sources) = read_projects_with(&files, &["d/x.yml"], &Options::default(), ProjectView::Rules);
    let names: Vec<_> = result
        .projects
        .iter()
        .map(|p| p.files.iter().map(|f| sources.name(*f)).collect::<Vec<_>>())
        .collect();
    assert_eq!(names, [["d/base.yml", "d/x.yml"]]);
}

#[test]
fn compose_file_in_dotenv_selects_files_in_other_folders() {
    let env = |list: &str| format!("COMPOSE_FILE={list}\nT=1\n");
    let (first, second) = (env("deploy/a.yml:deploy/b.yml"), env("../common/compose.yml:compose.yml"));
    let overlay = "services: {k: {hostname: 'h${T}'}}\n";
    let files = [(".env", first.as_str()), ("deploy/a.yml", KAFKA), ("deploy/b.yml", overlay)];
    assert_eq!(files_by_project(&files), ["deploy/a.yml+deploy/b.yml"]);
    let project = single_project(&files);
    assert_eq!(
        (project.folder.as_str(), project.services[0].hostname.as_ref().unwrap().as_str()),
        ("deploy", "h1")
    );
    let files = [("common/compose.yml", KAFKA), ("h1/.env", second.as_str()), ("h1/compose.yml", overlay)];
    assert_eq!(files_by_project(&files), ["common/compose.yml+h1/compose.yml"]);
    // An override that the user does not name is not read, whatever its name.
    let named = env("compose.yml");
    for other in ["compose.override.yml", "compose.dev.yml"] {
        assert_eq!(
            files_by_project(&[(".env", &named), ("compose.yml", KAFKA), (other, overlay)]),
            ["compose.yml"]
        );
    }
}

#[test]
fn fragments_are_merged_with_files_in_other_folders() {
    let main = "services: {auth: {image: x}, k: {image: x}}\n";
    let more = "services: {m: {image: x, depends_on: [auth]}}\n";
    let files = [("compose.yml", main), ("extra/compose.yml", more)];
    assert_eq!(files_by_project(&files), ["compose.yml+extra/compose.yml"]);
    // Files in sibling folders stay separate projects.
    assert_eq!(
        files_by_project(&[("a/compose.yml", main), ("b/compose.yml", more)]),
        ["a/compose.yml", "b/compose.yml"]
    );
    // A command that names both files merges them.
    let files = [
        ("a/compose.yml", main),
        ("b/compose.yml", more),
        ("README.md", "`docker compose -f a/compose.yml -f b/compose.yml up`"),
    ];
    assert_eq!(files_by_project(&files), ["a/compose.yml+b/compose.yml"]);
    // Two commands with the same base file give two projects.
    let (one, two) = (
        "services: {k: {image: x, depends_on: [auth]}}\n",
        "services: {k: {image: y, depends_on: [auth]}}\n",
    );
    let commands =
        "a:\n\tdocker compose -f base.yml -f one.yml up\nb:\n\tdocker compose -f base.yml -f two.yml up\n";
    let base = "services: {auth: {image: x}}\n";
    let files = [("d/base.yml", base), ("e/one.yml", one), ("e/two.yml", two), ("Makefile", commands)];
    assert_eq!(files_by_project(&files), ["d/base.yml+e/one.yml", "d/base.yml+e/two.yml"]);
    // A volume that a base file in another folder declares is not reported.
    let base = "volumes: {data: }\n";
    let db = "services: {db: {image: x, volumes: ['data:/v', 'more:/w']}}\n";
    let result = read_projects(&[("base/compose.base.yml", base), ("db/compose.db.yml", db)]).0;
    assert_eq!(messages(&result.projects[1]), ["the volume `more` is not declared"]);
}

#[test]
fn services_that_only_serve_as_a_base_are_templates() {
    let templates = |files: &[(&str, &str)]| {
        let (result, _) = read_projects(files);
        let all = result.projects.iter().flat_map(|p| &p.services).filter(|s| s.is_template);
        all.map(|s| s.name.as_str().to_owned()).collect::<Vec<_>>().join(" ")
    };
    let main = "services: {k: {extends: {file: common.yml, service: base}}}\n";
    let common = "services: {base: {image: x}, other: {image: x}}\n";
    assert_eq!(templates(&[("compose.yml", main), ("common.yml", common)]), "base");
    let extending = |base: &str| {
        format!("services: {{b: {{image: x{base}}}, k: {{extends: b, profiles: !override []}}}}\n")
    };
    assert_eq!(
        templates(&[("compose.yml", &extending(""))]),
        "",
        "a base without a profile is started like any other service"
    );
    assert_eq!(templates(&[("compose.yml", &extending(", profiles: [never]"))]), "b");
    let files = [("compose.yml", &*extending(", profiles: [p]")), (".env", "COMPOSE_PROFILES=p\n")];
    assert_eq!(templates(&files), "");
}

#[test]
fn undeclared_references_and_invalid_fields_are_reported() {
    let project = single_project(&[(
        "d/compose.yaml",
        "services:\n  k:\n    image: x\n    volumes: ['nope:/d']\n    depends_on: [ghost]\n    secrets: [s]\n",
    )]);
    assert_eq!(
        messages(&project),
        [
            "the volume `nope` is not declared",
            "the secret `s` is not declared",
            "the service `ghost` does not exist"
        ]
    );
    let project = single_project(&[(
        "d/compose.yaml",
        "services:\n  a: {image: x, container_name: same, user: 1000}\n  b: {image: x, container_name: same, foo: 1}\n",
    )]);
    assert_eq!(
        messages(&project),
        ["`foo` is not a valid key for a service", "`user` is not a string", "DuplicateContainerName"]
    );
}

#[test]
fn options_select_the_files_of_a_project() {
    let files = [
        ("d/a.yml", KAFKA),
        ("d/b.yml", "services: {k: {hostname: h}}\n"),
        ("d/c.yml", KAFKA),
        ("d/e", "V=1\n"),
    ];
    let options = Options {
        projects: vec![ProjectFiles {
            files: vec!["d/a.yml".into(), "d/b.yml".into()],
            env_files: vec!["d/e".into()],
            profiles: Vec::new(),
        }],
        ..Options::default()
    };
    let (result, sources) = read_projects_with(&files, &[], &options, ProjectView::Rules);
    let names: Vec<_> = result.projects.iter().map(|p| p.files.len()).collect();
    assert_eq!(names, [2, 1]);
    assert_eq!(sources.name(result.projects[0].env_files[0]), "d/e");
    let options = Options { files: vec!["d/c.yml".into(), "d/no.yml".into()], ..Options::default() };
    let (result, _) = read_projects_with(&files, &[], &options, ProjectView::Rules);
    assert_eq!(result.projects.len(), 1);
    assert!(
        matches!(&result.projects[0].problems[..], [ComposeProblem::Unreadable { referenced_at: None, path, .. }] if path == "d/no.yml")
    );
    assert_eq!(result.skipped.len(), 2);
}

#[test]
fn profiles_enable_services() {
    let files = [(
        "d/compose.yaml",
        "services:\n  a: {image: x}\n  b: {image: x, profiles: [p]}\n  c: {image: x, profiles: [q]}\n",
    )];
    let count =
        |options: &Options, view| read_projects_with(&files, &[], options, view).0.projects[0].services.len();
    assert_eq!(count(&Options::default(), ProjectView::Rules), 3);
    assert_eq!(count(&Options::default(), ProjectView::Compose), 1);
    assert_eq!(count(&Options { profiles: vec!["p".into()], ..Options::default() }, ProjectView::Rules), 2);
    assert_eq!(count(&Options { profiles: vec!["*".into()], ..Options::default() }, ProjectView::Compose), 3);
}

#[test]
fn configs_become_mounts() {
    let project = single_project(&[(
        "d/compose.yaml",
        "services:\n  k:\n    image: x\n    configs: [a, {source: b, target: /etc/b}, c]\nconfigs:\n  a: {content: \"x=$$y\\nz=${Z:-1}\\n\"}\n  b: {file: ./b.properties}\n  c: {external: true}\n",
    )]);
    let mounts: Vec<_> = service(&project, "k")
        .mounts
        .iter()
        .map(|m| {
            let source = match &m.source {
                MountSource::Content(text) => text.as_str().to_owned(),
                MountSource::Bind(_, path) => path.clone().unwrap(),
                other => format!("{other:?}"),
            };
            (m.target.as_str().to_owned(), source)
        })
        .collect();
    let want = [("/a", "x=$y\nz=1\n"), ("/etc/b", "d/b.properties"), ("/c", "Other")];
    assert_eq!(mounts, want.map(|(a, b)| (a.to_owned(), b.to_owned())));
}

#[test]
fn templates_and_other_yaml_files_are_not_syntax_errors() {
    let (result, _) = read_projects(&[
        (
            "d/docker-compose.yml",
            "services:\n  k:\n    image: {{ image }}\n    hostname: {$H}\n    ports: {{ ports }}\n    environment:\n      A: \"{{ a }}:1\"\n",
        ),
        ("d/deploy.yaml", "apiVersion: v1\nkind: Service\n"),
        ("d/broken.yml", "a: [\n"),
    ]);
    let project = &result.projects[0];
    let k = service(project, "k");
    assert!(k.image.as_ref().unwrap().slice().has_hole());
    assert!(k.ports_incomplete);
    assert_eq!(environment(k), "A=?:1");
    assert!(
        !project.problems.iter().any(|p| matches!(p, ComposeProblem::Syntax { .. })),
        "{:?}",
        project.problems
    );
    assert_eq!(result.skipped.len(), 2);
}

#[test]
fn quoted_braces_do_not_make_a_file_a_template() {
    let project = single_project(&[(
        "d/compose.yaml",
        "services:\n  k:\n    image: x\n    user: 1000\n    hostname: '{{.Node.Hostname}}'\n    ports: ['a:b']\n  l: [\n",
    )]);
    assert!(service(&project, "k").hostname.as_ref().unwrap().slice().is_all_hole());
    let reported = messages(&project);
    for wanted in ["Syntax", "`user` is not a string", "`b` is not a valid container port"] {
        assert!(reported.iter().any(|m| m == wanted), "{reported:?}");
    }
}

#[test]
fn reading_stops_at_the_entry_limit() {
    let mut text = String::from("services:\n  a:\n    image: x\n    environment: {");
    for i in 0..1000 {
        text.push_str(&format!("A{i}: 1, "));
    }
    text.push_str("}\n");
    for i in 0..1000 {
        text.push_str(&format!("  b{i}: {{extends: a}}\n"));
    }
    let project = single_project(&[("d/compose.yaml", &text)]);
    let read: usize = project.services.iter().map(|s| s.environment.len()).sum();
    assert!(read <= 500_000);
    assert!(project.services.last().unwrap().environment_gap.is_some());
    assert!(messages(&project).iter().all(|m| m.starts_with("not seen")));
}

#[test]
fn backslashes_separate_folders_only_for_the_rules() {
    let compose = "services:\n  k:\n    image: x\n    env_file: ['..\\a.env', 'odd\\name.env']\n";
    let files = [("d/compose.yaml", compose), ("a.env", "A=1\n"), ("d/odd\\name.env", "B=2\n")];

    let project = single_project(&files);
    assert_eq!(environment(service(&project, "k")), "A=1 B=2");
    assert!(
        matches!(&project.problems[..], [ComposeProblem::WindowsPath(path)] if path.written == "..\\a.env")
    );

    let (result, _) = read_projects_with(&files, &[], &Options::default(), ProjectView::Compose);
    assert!(matches!(
        &result.projects[0].problems[..],
        [ComposeProblem::MissingReference { referring_key: "env_file", .. }]
    ));
}
