//! The variables of a container, as an entrypoint receives and changes them.

use std::borrow::Cow;

use crate::kafka::setting::SettingOrigin;
use kraftlint_reading::container::Variable;
use kraftlint_reading::text::Text;

/// The variables of a container, in order.
#[derive(Debug, Clone, Default)]
pub struct ContainerEnvironment<'v>(pub(super) Vec<AssignedVariable<'v>>);

/// A variable, and where it was set.
#[derive(Debug, Clone)]
pub(super) struct AssignedVariable<'v> {
    pub(super) variable: Cow<'v, Variable>,
    pub(super) origin: SettingOrigin,
}

impl<'v> ContainerEnvironment<'v> {
    /// Creates an environment from `variables`, whose names must be distinct.
    pub fn new(variables: impl Iterator<Item = Cow<'v, Variable>>) -> ContainerEnvironment<'v> {
        let origin = |v: &Variable| {
            if v.is_from_env_file { SettingOrigin::EnvFile } else { SettingOrigin::Environment }
        };
        ContainerEnvironment(
            variables.map(|variable| AssignedVariable { origin: origin(&variable), variable }).collect(),
        )
    }

    /// Sets a variable, or unsets it with `None`.
    pub fn set(&mut self, name: Text, value: Option<Text>, origin: SettingOrigin) {
        let mut variable = Variable::new(name, value);
        match self.0.iter_mut().find(|old| old.variable.name.as_str() == variable.name.as_str()) {
            Some(old) => {
                variable.overrides.extend(old.variable.value.as_ref().map(Text::span));
                variable.overrides.extend(&old.variable.overrides);
                *old = AssignedVariable { variable: Cow::Owned(variable), origin };
            }
            None => self.0.push(AssignedVariable { variable: Cow::Owned(variable), origin }),
        }
    }

    /// The value of a variable, if it is set.
    pub fn get(&self, name: &str) -> Option<&Text> {
        self.iter().rfind(|v| v.name.as_str() == name)?.value.as_ref()
    }

    pub fn iter(&self) -> impl DoubleEndedIterator<Item = &Variable> {
        self.0.iter().map(|assigned| &*assigned.variable)
    }
}
