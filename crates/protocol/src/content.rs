//! Support for the code generated from a protocol's `scenarios.toml`.

use crate::definition::{Definition, is_same};
use crate::parameter::ParameterKind;
use crate::setting::Settings;

/// Declares the module `scenarios`, with `ENTRIES`, `FIRST`, `SANDBOXES` and `ANNOTATIONS`, from the content files in the protocol's folder.
#[macro_export]
macro_rules! scenarios {
    ($protocol:ident, $folder:literal) => {
        mod scenarios {
            use super::$protocol as Owner;
            use $crate::content::{has_parameter, has_property};
            use $crate::prelude::*;

            include!(concat!(env!("OUT_DIR"), "/", $folder, ".rs"));
        }
    };
}

pub const fn has_property<D: Definition>(id: &str) -> bool {
    let mut properties = D::PROPERTIES;
    while let [property, rest @ ..] = properties {
        if is_same(property.id.as_bytes(), id.as_bytes()) {
            return true;
        }
        properties = rest;
    }
    false
}

/// Whether the protocol has this parameter and, if that is a choice, this value. The ranges of numbers and times are
/// checked by the family's tests.
pub const fn has_parameter<D: Definition>(key: &str, value: &str) -> bool {
    let mut parameters = D::Settings::PARAMETERS;
    while let [parameter, rest @ ..] = parameters {
        if is_same(parameter.key.as_bytes(), key.as_bytes()) {
            let ParameterKind::Choice(mut choices) = parameter.kind else { return true };
            while let [choice, rest @ ..] = choices {
                if is_same(choice.key.as_bytes(), value.as_bytes()) {
                    return true;
                }
                choices = rest;
            }
        }
        parameters = rest;
    }
    false
}
