//! Parsing and normalisation of demangled function names.

/// The family whose protocols are programs in the playground's language.
pub const PROGRAMS: &str = "systems";
/// Precedes the method in the name of an implementation of `Protocol`.
const PROTOCOL: &str = " as faultline_protocol::protocol::Protocol>::";
/// Likewise in that of a function that unpacks a folder's content.
const LIBRARY: &str = " as faultline_protocol::content::Library>::";
const CRATE_PREFIX: &str = "faultline_";

/// Strips the numeric suffix that disambiguates equal names, as in `decide[1]`.
pub fn without_suffix(name: &str) -> &str {
    let is_number = |text: &str| !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit());
    match name.strip_suffix(']').and_then(|name| name.rsplit_once('[')) {
        Some((before, number)) if is_number(number) && number.len() < 8 => before,
        _ => name,
    }
}

/// A name that is stable across builds: `faultline[4e3db2d527ea4e15]::sim::{closure#2}` without the crate hash and the
/// closure number.
pub fn stable(name: &str) -> String {
    let mut stable = String::with_capacity(name.len());
    let mut rest = without_suffix(name);
    while let Some(at) = rest.find(['[', '#']) {
        stable.push_str(&rest[..at]);
        let after = &rest[at + 1..];
        let is_hash = |text: &str| text.len() > 8 && text.bytes().all(|byte| byte.is_ascii_hexdigit());
        rest = match after.split_once(']') {
            Some((hash, after)) if rest[at..].starts_with('[') && is_hash(hash) => after,
            _ if rest[at..].starts_with('#') => after.trim_start_matches(|character: char| character.is_ascii_digit()),
            _ => {
                stable.push('[');
                after
            }
        };
    }
    // Newer compilers have another name for destructors.
    (stable + rest).replace("core::ptr::drop_glue", "core::ptr::drop_in_place")
}

/// A name by which similar functions sort side by side: the instantiations of a generic function, and the implementations
/// of a trait's method.
pub fn sortable(name: &str) -> String {
    let mut depth = 0;
    let outside = name.split_inclusive(['<', '>']).filter(|token| {
        // The first bracket of `<Type as Trait>::method` encloses no generic argument.
        let is_outside = depth <= i32::from(name.starts_with('<'));
        depth += i32::from(token.ends_with('<')) - i32::from(token.ends_with('>'));
        is_outside
    });
    let generic: String = outside.collect();
    format!("{} {name}", generic.split_once(" as ").map_or(&*generic, |(_, method)| method))
}

/// Yew's generic wrappers and their methods, which are attributed to the component that they render.
const YEW_WRAPPERS: [(&str, &str); 3] = [
    ("<yew::html::component::lifecycle::CompStateInner<", "::view"),
    ("<yew::virtual_dom::vcomp::PropsWrapper<", "::mount"),
    ("<yew::virtual_dom::vcomp::VChild<", "::into"),
];

/// Wraps a protocol's type, to give it its content.
const STOCKED: &str = "<faultline_protocol::content::Stocked";

/// A function's path, from its stable name. A method's path is its type's path and its own name.
pub fn own_path(name: &str) -> String {
    let unwrapped =
        |(wrapper, function): &(&str, &str)| name.strip_prefix(wrapper).filter(|_| name.ends_with(function));
    let name = YEW_WRAPPERS.iter().find_map(unwrapped).unwrap_or(name);
    let mut own_path = name.trim_start_matches(['<', '&', '[', '(']);
    own_path = ["mut ", "dyn "].iter().find_map(|word| own_path.strip_prefix(word)).unwrap_or(own_path);
    let is_word = |character: char| character.is_ascii_alphanumeric() || "_:".contains(character);
    let (path, after) = own_path.split_at(own_path.find(|character| !is_word(character)).unwrap_or(own_path.len()));
    // Generic arguments and the implemented trait are irrelevant.
    match after.rsplit_once(">::") {
        Some((_, function)) if after.starts_with([' ', '<', '>', ',']) => format!("{path}::{function}"),
        _ => own_path.to_owned(),
    }
}

/// Whether a function's [own path](own_path) is in that crate or module.
pub fn is_in(own_path: &str, module: &str) -> bool {
    let is_word = |character: char| character == '_' || character.is_ascii_alphanumeric();
    own_path.strip_prefix(module).is_some_and(|after| !after.starts_with(is_word))
}

/// The type or the folder whose method a function is, and that method: of `Protocol`, or for a catalogue program's content.
fn protocol_method(name: &str) -> Option<(&str, &str)> {
    if let Some((protocol, method)) = name.split_once(PROTOCOL) {
        return Some((protocol.strip_prefix(STOCKED)?.strip_prefix('<')?, method));
    }
    let (method, folder) = name.split_once(LIBRARY)?.1.split_once("::<")?;
    Some((folder, method))
}

/// The family and the folder of the protocol that a method is named after.
pub fn protocol(name: &str) -> Option<(&str, &str)> {
    let (protocol, _) = protocol_method(name)?;
    let mut path = protocol.strip_prefix(CRATE_PREFIX)?.split("::");
    path.next().zip(path.next())
}

/// Whether a function is a method that a list of all protocols calls.
pub fn is_of_listing(name: &str) -> bool {
    protocol_method(name).is_some_and(|(_, method)| ["id", "name", "family", "known_as"].contains(&method))
}

/// Whether a function is a method of a protocol that no sandbox calls.
pub fn is_of_scenarios(name: &str) -> bool {
    const METHODS: [&str; 9] = [
        "annotations",
        "assumptions",
        "measures",
        "modelled",
        "not_modelled",
        "published",
        "scenarios",
        "summary",
        "timeline",
    ];
    protocol_method(name).is_some_and(|(_, method)| METHODS.contains(&method))
}

#[cfg(test)]
mod tests {
    use super::{is_in, is_of_listing, is_of_scenarios, own_path, protocol, sortable, stable};

    #[test]
    fn implementations_of_a_method_sort_together() {
        let mut names = ["<a::A<u8> as t::T>::f", "<a::A<u8> as t::T>::g", "<b::B as t::T>::f", "<b::B as t::T>::g"];
        names.sort_by_key(|name| sortable(name));
        assert_eq!(names.map(|name| &name[name.len() - 1..]), ["f", "f", "g", "g"]);
    }

    #[test]
    fn stable_names_have_no_hashes_or_numbers() {
        let names = [
            (
                "<faultline[4e3db2d527ea4e15]::sim::World>::act::{closure#0}::{closure#12}",
                "<faultline::sim::World>::act::{closure}::{closure}",
            ),
            ("<[u8] as core[3b2f8c7a9d0e1f22]::fmt::Debug>::fmt", "<[u8] as core::fmt::Debug>::fmt"),
            ("core[3b2f8c7a9d0e1f22]::ptr::drop_in_place::<[u8; 4]>[3]", "core::ptr::drop_in_place::<[u8; 4]>"),
            ("core[3b2f8c7a9d0e1f22]::ptr::drop_glue::<u8>", "core::ptr::drop_in_place::<u8>"),
        ];
        for (name, expected) in names {
            assert_eq!(stable(name), expected);
        }
    }

    #[test]
    fn protocols_are_identified_by_their_folders() {
        let method = |method| {
            let stocked = "faultline_protocol::content::Stocked<faultline_transactions::saga::Saga, a::Packed>";
            format!("<{stocked} as faultline_protocol::protocol::Protocol>::{method}")
        };
        let content = "<a::Packed as faultline_protocol::content::Library>::scenarios::<faultline_systems::zab::Files>";
        assert_eq!(protocol(&method("topology")), Some(("transactions", "saga")));
        assert_eq!(protocol(content), Some(("systems", "zab")));
        assert_eq!(protocol("<faultline_transactions::saga::Saga as core::clone::Clone>::clone"), None);

        let names = [&method("topology"), &method("name"), &method("scenarios"), content];
        assert_eq!(names.map(is_of_listing), [false, true, false, false]);
        assert_eq!(names.map(is_of_scenarios), [false, false, true, true]);
    }

    #[test]
    fn a_function_is_in_its_crate_and_modules() {
        for name in ["<a::b::Type<u8> as core::fmt::Debug>::fmt", "a::b::go::{closure}", "a::b::go::<u8>"] {
            let path = own_path(name);
            assert!(is_in(&path, "a") && is_in(&path, "a::b") && !is_in(&path, "core::fmt"));
        }
    }
}
