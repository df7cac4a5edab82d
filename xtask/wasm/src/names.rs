//! Names of functions, without what changes although nobody has changed the function.

/// The crate whose modules several protocols share, without its prefix.
pub const SHARED: &str = "components";
/// The crates whose modules are protocols.
const FAMILIES: [&str; 9] =
    ["balancing", "caching", "consensus", "locks", "replication", "requests", "scaling", "sessions", "transactions"];
const CRATE_PREFIX: &str = "faultline_";

/// A name without what tells two functions of one name apart: `decide[1]`.
pub fn shared(name: &str) -> &str {
    let is_number = |text: &str| !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit());
    match name.strip_suffix(']').and_then(|name| name.rsplit_once('[')) {
        Some((before, number)) if is_number(number) && number.len() < 8 => before,
        _ => name,
    }
}

/// `faultline[4e3db2d527ea4e15]::sim::{closure#2}` without what tells two crates of one name apart, and without the
/// numbers that closures and the like are given in order.
pub fn lasting(name: &str) -> String {
    let mut lasting = String::with_capacity(name.len());
    let mut rest = shared(name);
    while let Some(at) = rest.find(['[', '#']) {
        lasting.push_str(&rest[..at]);
        let after = &rest[at + 1..];
        let is_hash = |text: &str| text.len() > 8 && text.bytes().all(|byte| byte.is_ascii_hexdigit());
        rest = match after.split_once(']') {
            Some((hash, after)) if rest[at..].starts_with('[') && is_hash(hash) => after,
            _ if rest[at..].starts_with('#') => after.trim_start_matches(|letter: char| letter.is_ascii_digit()),
            _ => {
                lasting.push('[');
                after
            }
        };
    }
    lasting + rest
}

/// What draws a component of Yew's stands with the component: the type that wraps it, and the function.
const DRAWING: [(&str, &str); 3] = [
    ("<yew::html::component::lifecycle::CompStateInner<", "::view"),
    ("<yew::virtual_dom::vcomp::PropsWrapper<", "::mount"),
    ("<yew::virtual_dom::vcomp::VChild<", "::into"),
];

/// Where a function stands, by its lasting name: its path, or its type's and its own name.
fn own(name: &str) -> String {
    let drawn = |(wrapper, function): &(&str, &str)| name.strip_prefix(wrapper).filter(|_| name.ends_with(function));
    let name = DRAWING.iter().find_map(drawn).unwrap_or(name);
    let mut own = name.trim_start_matches(['<', '&', '[', '(']);
    own = ["mut ", "dyn "].iter().find_map(|word| own.strip_prefix(word)).unwrap_or(own);
    let is_word = |letter: char| letter.is_ascii_alphanumeric() || "_:".contains(letter);
    let (path, after) = own.split_at(own.find(|letter| !is_word(letter)).unwrap_or(own.len()));
    // What a type is generic over and which trait it implements tell nothing here.
    match after.rsplit_once(">::") {
        Some((_, function)) if after.starts_with([' ', '<', '>']) => format!("{path}::{function}"),
        _ => own.to_owned(),
    }
}

/// Whether a function, or the type that it belongs to, is in that crate or module.
pub fn is_in(name: &str, path: &str) -> bool {
    let is_word = |letter: char| letter == '_' || letter.is_ascii_alphanumeric();
    own(name).strip_prefix(path).is_some_and(|after| !after.starts_with(is_word))
}

/// Whether a function implements `Debug`. Every message and record does, but only the inspector and panics print them.
pub fn is_debug(name: &str) -> bool {
    name.ends_with(" as core::fmt::Debug>::fmt")
}

/// The crate and the modules that a function is in, outermost first.
pub fn modules(name: &str) -> Vec<String> {
    let own = own(name);
    let is_module = |path: &&str| path.bytes().all(|byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'_' | b':'));
    let prefixes = own.match_indices("::").map(|(end, _)| &own[..end]).take_while(is_module);
    // A closure or a generic argument follows a function, not a module.
    prefixes.filter(|path| !own[path.len() + 2..].starts_with(['{', '<'])).map(str::to_owned).collect()
}

/// The folder, as `family/protocol`, of the protocol in which a function stands by its lasting name. The compiler calls equal
/// functions by the name of one of them, so that this may be another's too.
pub fn protocol(name: &str) -> Option<String> {
    let own = own(name);
    let (family, folder) = folders(&own).next().filter(|_| own.starts_with(CRATE_PREFIX))?;
    (family != SHARED).then(|| format!("{family}/{folder}"))
}

/// The same of an implementation of `Protocol`, through which all else of a protocol is reached.
pub fn face(name: &str) -> Option<String> {
    protocol(name).filter(|_| name.contains(" as faultline_protocol::protocol::Protocol>::"))
}

/// The folder that protocols share to which a function belongs by its lasting name, as `components/redis`.
pub fn shared_folder(name: &str) -> Option<String> {
    folders(name).find(|(family, _)| *family == SHARED).map(|(_, folder)| format!("{SHARED}/{folder}"))
}

/// The protocols and components in a lasting name, each as crate and module.
fn folders(name: &str) -> impl Iterator<Item = (&str, &str)> {
    name.split(CRATE_PREFIX).skip(1).filter_map(|path| {
        let mut path = path.split("::");
        let (family, folder) = (path.next()?, path.next()?);
        let is_folder =
            |word: &str| word.bytes().all(|byte| byte.is_ascii_lowercase() || matches!(byte, b'_' | b'0'..=b'9'));
        // Something must come after the folder's name: otherwise this is an item that stands in the family's file, a closure
        // of one, or one made for some type.
        path.next().filter(|next| !next.starts_with(['{', '<']))?;
        ((family == SHARED || FAMILIES.contains(&family)) && is_folder(folder)).then_some((family, folder))
    })
}

#[cfg(test)]
mod tests {
    use super::{is_in, lasting, modules, protocol, shared_folder};

    #[test]
    fn lasting_names_lack_hashes_and_numbers() {
        let names = [
            (
                "<faultline[4e3db2d527ea4e15]::sim::World>::act::{closure#0}::{closure#12}",
                "<faultline::sim::World>::act::{closure}::{closure}",
            ),
            ("<[u8] as core[3b2f8c7a9d0e1f22]::fmt::Debug>::fmt", "<[u8] as core::fmt::Debug>::fmt"),
            ("core[3b2f8c7a9d0e1f22]::ptr::drop_in_place::<[u8; 4]>[3]", "core::ptr::drop_in_place::<[u8; 4]>"),
        ];
        for (name, expected) in names {
            assert_eq!(lasting(name), expected);
        }
    }

    #[test]
    fn protocols_are_told_by_their_folders() {
        let folder = |name: &str| protocol(name);
        let three = "<faultline_transactions::three_phase_commit::ThreePhaseCommit";
        assert_eq!(
            folder(&format!("{three} as faultline_protocol::protocol::Protocol>::entries")).as_deref(),
            Some("transactions/three_phase_commit")
        );
        assert_eq!(
            folder(&format!("{three} as core::clone::Clone>::clone")).as_deref(),
            Some("transactions/three_phase_commit")
        );
        assert_eq!(folder("core::ptr::drop_in_place::<faultline_components::locks::Locks>"), None);
        let participant = "faultline_transactions::two_phase_commit::participant::Participant";
        // What is made for a protocol's type is needed with that protocol.
        let made = folder(&format!("faultline_protocol::protocol::running::<{participant}>"));
        assert_eq!(made.as_deref(), Some("transactions/two_phase_commit"));
        assert_eq!(
            shared_folder("core::ptr::drop_in_place::<faultline_components::locks::Locks>").as_deref(),
            Some("components/locks")
        );
        assert_eq!(folder("<faultline_protocol::parameter::Values>::get"), None);
        assert_eq!(folder("faultline_protocol::setting::unless::{closure}"), None);
        assert_eq!(folder("<faultline_protocol::protocol::Family>::title"), None);
    }

    #[test]
    fn a_function_is_in_its_crate_and_modules() {
        for name in ["<a::b::Type<u8> as core::fmt::Debug>::fmt", "a::b::go::{closure}", "a::b::go::<u8>"] {
            assert_eq!(modules(name), ["a", "a::b"]);
            assert!(is_in(name, "a") && is_in(name, "a::b") && !is_in(name, "core::fmt"));
        }
    }
}
