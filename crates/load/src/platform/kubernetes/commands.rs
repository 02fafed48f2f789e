//! Splits a command line of kubectl, Helm or a similar tool into its verb, arguments and options.

use crate::shared::prelude::*;

/// The options of kubectl and Helm whose value may be the next word.
const OPTIONS_WITH_VALUE: [&str; 24] = [
    "-n",
    "--namespace",
    "--context",
    "--kube-context",
    "--kubeconfig",
    "-f",
    "--filename",
    "-k",
    "--kustomize",
    "--values",
    "--set",
    "--version",
    "-p",
    "--patch",
    "--patch-file",
    "-l",
    "--selector",
    "-c",
    "--type",
    "--name",
    "--port",
    "--target-port",
    "--replicas",
    "--address",
];

/// A call of kubectl, Helm or `docker build`.
pub(crate) struct DeployToolCall<'c> {
    /// The first word that is not an option, such as `apply`.
    pub(crate) verb: &'c str,
    /// The words after the verb, without options.
    pub(crate) arguments: Vec<Slice<'c>>,
    /// Each option with its value. A flag such as `--force` has itself as its value.
    options: Vec<(&'c str, Slice<'c>)>,
}

impl<'c> DeployToolCall<'c> {
    /// Parses `command` if it runs `kubectl` or OpenShift's `oc`.
    pub(crate) fn parse_kubectl(command: &'c Command) -> Option<DeployToolCall<'c>> {
        DeployToolCall::parse(command, &["kubectl", "oc"])
    }

    /// Parses `command` with the options of kubectl and Helm, if it runs one of `programs`.
    pub(crate) fn parse(command: &'c Command, programs: &[&str]) -> Option<DeployToolCall<'c>> {
        DeployToolCall::parse_with_options(command, programs, |option| OPTIONS_WITH_VALUE.contains(&option))
    }

    /// Parses `command` if it runs one of `programs`. `takes_value` tells which options consume the next word.
    pub(crate) fn parse_with_options(
        command: &'c Command,
        programs: &[&str],
        takes_value: fn(&str) -> bool,
    ) -> Option<DeployToolCall<'c>> {
        // The program may be the second word, as in `microk8s kubectl`.
        let program_index =
            command.texts().take(2).position(|word| programs.contains(&path::file_name(word)))?;
        DeployToolCall::parse_arguments(command.words.get(program_index + 1..)?, takes_value)
    }

    /// Parses the words that follow the program. Returns `None` if there is no verb.
    pub(crate) fn parse_arguments(
        words: &'c [script::ShellWord],
        takes_value: fn(&str) -> bool,
    ) -> Option<DeployToolCall<'c>> {
        let mut words = words.iter().map(|word| word.text.slice());
        let (mut arguments, mut options) = (Vec::new(), Vec::new());
        while let Some(word) = words.next() {
            let text = word.as_str();
            if !text.starts_with('-') {
                arguments.push(word);
            } else if let Some((option, value)) = word.split_once(b'=') {
                options.push((option.as_str(), value));
            } else if takes_value(text) {
                options.extend(words.next().map(|value| (text, value)));
            } else {
                options.push((text, word));
            }
        }

        let (verb, arguments) = arguments.split_first()?;
        Some(DeployToolCall { verb: verb.as_str(), arguments: arguments.to_vec(), options })
    }

    /// Returns the values of all options with one of these `names`, in the order of the command line.
    pub(crate) fn option_values(&self, names: &'static [&str]) -> impl Iterator<Item = Slice<'c>> {
        self.options.iter().filter(move |(option, _)| names.contains(option)).map(|(_, value)| *value)
    }

    /// Returns the kind and the name in `statefulset kafka` or `statefulset/kafka`, if both are known.
    pub(crate) fn kind_and_name(&self) -> Option<(&'c str, &'c str)> {
        let argument = |index: usize| self.arguments.get(index).copied()?.known_str();
        let kind = argument(0)?;
        if let Some(kind_and_name) = kind.split_once('/') {
            return Some(kind_and_name);
        }

        // In `create secret generic NAME`, the type of the Secret comes before its name.
        let name_index = if (self.verb, kind) == ("create", "secret") { 2 } else { 1 };
        Some((kind, argument(name_index)?))
    }
}
