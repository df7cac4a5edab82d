//! Parsing and normalisation of demangled function names.

/// The crate whose modules several families share, without its prefix, and the module that a family's protocols share.
pub const SHARED: &str = "components";
/// The family whose protocols are programs in the playground's language.
pub const PROGRAMS: &str = "systems";
/// The crates whose modules are protocols.
const FAMILIES: [&str; 10] = [
    "balancing",
    "caching",
    "consensus",
    "locks",
    "replication",
    "requests",
    "scaling",
    "sessions",
    "transactions",
    PROGRAMS,
];
/// Precedes the method in the name of an implementation of `Protocol`.
const PROTOCOL: &str = " as faultline_protocol::protocol::Protocol>::";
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
    let stable = stable(name);
    let mut depth = 0;
    let outside = stable.split_inclusive(['<', '>']).filter(|token| {
        // The first bracket of `<Type as Trait>::method` encloses no generic argument.
        let is_outside = depth <= i32::from(stable.starts_with('<'));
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
fn own_path(name: &str) -> String {
    let unwrapped =
        |(wrapper, function): &(&str, &str)| name.strip_prefix(wrapper).filter(|_| name.ends_with(function));
    let name = YEW_WRAPPERS.iter().find_map(unwrapped).unwrap_or(name);
    let name = name.strip_prefix(STOCKED).unwrap_or(name);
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

/// Whether a function, or the type that it belongs to, is in that crate or module.
pub fn is_in(name: &str, path: &str) -> bool {
    begins_with(&own_path(name), path)
}

/// The length of the longest of these paths that a function is in, or 0.
pub fn longest(paths: &[String], name: &str) -> usize {
    let own_path = own_path(name);
    paths.iter().filter(|path| begins_with(&own_path, path)).map(String::len).max().unwrap_or(0)
}

fn begins_with(own_path: &str, path: &str) -> bool {
    let is_word = |character: char| character == '_' || character.is_ascii_alphanumeric();
    own_path.strip_prefix(path).is_some_and(|after| !after.starts_with(is_word))
}

/// Whether a function implements `Debug`. Every message and record does, but only the inspector and panics print them.
pub fn is_debug(name: &str) -> bool {
    name.ends_with(" as core::fmt::Debug>::fmt")
}

/// Whether a function is a method of `Protocol` that only a scenario's page calls.
pub fn is_detail(name: &str) -> bool {
    const METHODS: [&str; 7] =
        ["annotations", "measures", "timeline", "charting", "summary", "modelled", "not_modelled"];
    name.split_once(PROTOCOL).is_some_and(|(_, method)| METHODS.contains(&method))
}

/// Whether a function is a method of `Protocol` that no sandbox calls.
pub fn is_of_scenarios(name: &str) -> bool {
    const METHODS: [&str; 3] = ["scenarios", "assumptions", "published"];
    let Some((_, method)) = name.split_once(PROTOCOL) else { return false };
    // A sandbox about load has a chart.
    METHODS.contains(&method) || is_detail(name) && method != "charting"
}

/// The crate and the modules that a function is in, outermost first.
pub fn modules(name: &str) -> Vec<String> {
    let own_path = own_path(name);
    let is_module = |path: &&str| path.bytes().all(|byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'_' | b':'));
    let prefixes = own_path.match_indices("::").map(|(end, _)| &own_path[..end]).take_while(is_module);
    // A closure or a generic argument follows a function, not a module.
    prefixes.filter(|path| !own_path[path.len() + 2..].starts_with(['{', '<'])).map(str::to_owned).collect()
}

/// The protocol that a function belongs to, as `family/protocol`. The compiler merges identical functions, so other
/// protocols may use it too.
pub fn protocol(name: &str) -> Option<String> {
    let own_path = own_path(name);
    let (family, folder) = folders(&own_path).next().filter(|_| own_path.starts_with(CRATE_PREFIX))?;
    (family != SHARED && folder != SHARED).then(|| format!("{family}/{folder}"))
}

/// As [`protocol`], but only for a protocol's entry points: the methods of `Protocol`, or a program's description.
pub fn entry_point(name: &str) -> Option<String> {
    protocol(name).filter(|folder| name.contains(PROTOCOL) || folder.starts_with(PROGRAMS))
}

/// The shared component that a function belongs to, such as `components/redis`.
pub fn shared_folder(name: &str) -> Option<String> {
    folders(name).find(|(family, _)| *family == SHARED).map(|(_, folder)| format!("{SHARED}/{folder}"))
}

/// The protocols and components in a stable name, each as crate and module.
fn folders(name: &str) -> impl Iterator<Item = (&str, &str)> {
    name.split(CRATE_PREFIX).skip(1).filter_map(|path| {
        let mut path = path.split("::");
        let family = path.next()?;
        let folder = path.next()?;
        let is_folder =
            |word: &str| word.bytes().all(|byte| byte.is_ascii_lowercase() || matches!(byte, b'_' | b'0'..=b'9'));
        // A module is followed by an item. Otherwise this is a function in the crate root, or its closure or
        // instantiation.
        path.next().filter(|next| !next.starts_with(['{', '<']))?;
        ((family == SHARED || FAMILIES.contains(&family)) && is_folder(folder)).then_some((family, folder))
    })
}

#[cfg(test)]
mod tests {
    use super::{is_in, modules, protocol, shared_folder, sortable, stable};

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
        let stocked =
            format!("<faultline_protocol::content::Stocked{three}, faultline_catalogue::content::Packed> as P>::id");
        assert_eq!(folder(&stocked).as_deref(), Some("transactions/three_phase_commit"));
        let content = "<faultline_catalogue::content::Packed as Library>::scenarios::<faultline_systems::zab::Files>";
        assert_eq!(folder(content).as_deref(), Some("systems/zab"));
        assert_eq!(folder("core::ptr::drop_in_place::<faultline_components::locks::Locks>"), None);
        assert_eq!(folder("<faultline_locks::components::locking::Hold>::token"), None);
        let participant = "faultline_transactions::two_phase_commit::participant::Participant";
        // An instantiation for a protocol's type belongs to that protocol.
        let instantiated = folder(&format!("faultline_protocol::protocol::running::<{participant}>"));
        assert_eq!(instantiated.as_deref(), Some("transactions/two_phase_commit"));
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
