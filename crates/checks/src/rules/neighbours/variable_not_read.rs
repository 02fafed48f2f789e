//! KL829: a service sets a variable under another name than the one that its program reads.

use crate::base::prelude::*;
use kraftlint_knowledge::image;
use kraftlint_knowledge::neighbour::connect;

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    let workers = cx.model.neighbours.iter().filter(|n| n.program.name == connect::DEBEZIUM.name);
    out.extend(
        workers.flat_map(|worker| [overwritten_converter(cx, worker), without_prefix(cx, worker)]).flatten(),
    );
    out.extend(cx.model.clients.iter().filter_map(|worker| in_image_of_broker(cx, worker)));
    out.extend(cx.model.neighbours.iter().filter_map(|program| java_options(cx, program)));
    for client in &cx.model.clients {
        let Some(found) = &client.application.misnamed_variable else { continue };
        let Some(process) = client.process.and_then(|at| cx.model.process(at)) else { continue };
        let (name, read, set) =
            (process.name.as_str(), found.name_in_code.as_str(), found.name_in_container.as_str());
        let message = format!("the code of {name} reads {read}, not {set}");
        let finding = Finding::at(Code::KL829, found.name_in_container.slice(), message)
            .label("nothing reads this variable")
            .related_text(&found.name_in_code, "the code expects the brokers' address here")
            .help(format!(
                "The application finds no address, or uses its default. Rename the variable to {read}."
            ))
            .replacing(found.name_in_container.slice(), read)
            .key(set);
        out.push(finding);
    }
}

/// Properties for Kafka's client in `KAFKA_OPTS`, for a program that has a variable of its own. KL815 reports a lost login.
fn java_options(cx: &WholeRun<'_>, program: &Neighbour) -> Option<Finding> {
    const SET: &str = "KAFKA_OPTS";
    let read = program.program.java_options_variable;
    if ["", SET].contains(&read) || !program.is_complete || !program.is_started_by_image {
        return None;
    }

    let process = cx.model.process(program.process?)?;
    let set = process.variable(SET)?;
    if process.variable(read).is_some() {
        return None;
    }

    let options = set.value.as_ref()?.known_str()?;
    if !options.contains("-Dorg.apache.kafka.") || options.contains("login.config") {
        return None;
    }

    let finding =
        Finding::at(Code::KL829, set.name.slice(), format!("{} reads {read}, not {SET}", program.title()))
            .label("ignored by this application")
            .help(format!("The application runs without these options. Set {read} to the same value."))
            .key(SET);
    Some(finding)
}

/// The start script of Debezium's image sets the converters from variables of its own, whatever those of Confluent's image say.
fn overwritten_converter(cx: &WholeRun<'_>, worker: &Neighbour) -> Option<Finding> {
    const DEFAULT: &str = "org.apache.kafka.connect.json.JsonConverter";
    if !worker.is_started_by_image {
        return None;
    }

    let process = cx.model.process(worker.process?)?;
    let mut lost = process.environment.iter().filter_map(|variable| {
        let read = variable.name.as_str().strip_prefix("CONNECT_")?;
        let key = worker.program.key_for_variable(read).filter(|key| key.ends_with(".converter"))?;
        let is_lost = worker.non_blank_setting(&key).is_none()
            && variable.value.as_ref()?.known_str()?.trim() != DEFAULT;
        is_lost.then_some((&variable.name, read))
    });
    let fix = Fix::replace_all(lost.clone().map(|(set, read)| (set.slice(), read)));
    let (set, read) = lost.next()?;
    let message = format!("{} reads {read}, not {set}", worker.title());
    let finding = Finding::at(Code::KL829, set.slice(), message)
        .label("the start script overwrites this")
        .help(format!("The worker uses JsonConverter instead. Rename the variable to {read}."))
        .fix_if(fix)
        .key(set.as_str());
    Some(lost.fold(finding, |finding, (set, read)| finding.related_text(set, format!("must be {read}"))))
}

/// It reads the classes of the converters without a prefix, but not their settings.
fn without_prefix(cx: &WholeRun<'_>, worker: &Neighbour) -> Option<Finding> {
    let process =
        cx.model.process(worker.process?).filter(|s| worker.is_started_by_image && s.build.is_none())?;
    let mut lost = process.environment.iter().filter(|variable| {
        let name = variable.name.as_str();
        let is_default = name.ends_with("_SCHEMAS_ENABLE")
            && variable.value.as_ref().is_some_and(|v| v.as_str() == "true");
        starts_with_any(name, &["KEY_CONVERTER_", "VALUE_CONVERTER_"])
            && !is_default
            && worker
                .program
                .key_for_variable(&format!("CONNECT_{name}"))
                .is_some_and(|key| worker.non_blank_setting(&key).is_none())
    });
    let fix =
        Fix::replace_all(lost.clone().map(|lost| (lost.name.slice(), format!("CONNECT_{}", lost.name))));
    let set = &lost.next()?.name;
    let name = set.as_str();
    let message = format!("{} reads CONNECT_{name}, not {name}", worker.title());
    let finding = Finding::at(Code::KL829, set.slice(), message)
        .label("nothing reads this variable")
        .help(format!(
            "The converter of the worker keeps its default. Rename the variable to CONNECT_{name}."
        ))
        .fix_if(fix)
        .key(name);
    // Connectors often have converters of their own.
    let has_own =
        cx.model.connectors.iter().any(|connector| connector.settings.get("value.converter").is_some());
    let finding = if has_own { finding.severity(Severity::Info) } else { finding };
    Some(lost.fold(finding, |finding, other| finding.related_text(&other.name, "needs the prefix, too")))
}

/// A worker in the image of Apache's broker, with the variables of Confluent's image for Connect.
fn in_image_of_broker(cx: &WholeRun<'_>, worker: &Client) -> Option<Finding> {
    let process = cx.model.process(worker.process?).filter(|process| process.build.is_none())?;
    let (servers, _) =
        worker.bootstrap.iter().find(|(name, _)| name.as_str() == "CONNECT_BOOTSTRAP_SERVERS")?;
    let family = image::recognise(process.image.as_ref()?, &cx.settings_of_process(process).images).family();
    let script = process.actions();
    let mut commands = script.commands.iter().filter(|command| !command.only_starts_commands);
    let (only, None) = (commands.next()?, commands.next()) else { return None };
    let tool = &only.words.first()?.text;
    // Its file may take them through a provider: `${env:CONNECT_…}`.
    let takes_them = |file: &Neighbour| file.settings.iter().any(|s| s.value.as_str().contains(":CONNECT_"));
    let is_unread = family == Family::Apache
        && ends_with_any(tool.as_str(), &["connect-distributed.sh", "connect-standalone.sh"])
        && !cx.model.neighbours.iter().any(takes_them);
    is_unread.then(|| {
        Finding::at(Code::KL829, servers.slice(), format!("{} does not read its CONNECT_ variables", mention(&worker.name)))
            .label("only the images of Confluent and Debezium read these")
            .related_text(tool, "reads only its file")
            .help("The worker uses the settings in its property file. Mount a file with these settings there, or use the image confluentinc/cp-kafka-connect.")
            .key(servers.as_str())
    })
}
