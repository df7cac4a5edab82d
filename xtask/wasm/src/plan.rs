//! The assignment of functions and data to chunks.
//!
//! Everything reachable without crossing a boundary stays in the main module. Code that only one protocol reaches,
//! through its `Protocol` implementation, goes into that protocol's chunk. Code that several protocols need goes into a
//! chunk for their family or shared component. Other code that a deep link's initial load calls goes into `linked`,
//! which all other chunks depend on. Code that only programs reach goes into `language`, and the remainder into
//! `later`. Constant data goes with its users, and is duplicated if they have no chunk in common.
//!
//! A listed feature runs without `later` and without the chunks of protocols: what it shares with `later` goes into its own
//! chunk, and what it shares with a protocol or another feature into `linked`. An extension's chunk has only what
//! is reached through its modules alone. An extension of the language depends on `language`, as a catalogue program does.

mod sandboxes;

use crate::boundaries::Boundaries;
use crate::graph::{Graph, Symbol};
use crate::names;
use crate::references::Object;
use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};
use walrus::{FunctionId, Module};

/// The numbers of the chunks that always exist.
const LINKED: usize = 0;
pub const LATER: usize = 1;
const LANGUAGE: usize = 2;
const FIXED_CHUNKS: [&str; 3] = ["linked", "later", "language"];
/// What a carve-out shares with the language, so that its users do not download the compiler and the VM.
const COMMON: &str = "common";
/// What protocols share with `later` or `language`, so that neither calls into the chunk of a protocol that is not running.
const BORROWED: &str = "borrowed";

/// The compiler and the VM, and the crates that run them.
const PROGRAM_CRATES: [&str; 3] = ["faultline_lang", "faultline_program", "faultline_abstraction"];

/// A shared chunk with fewer instructions is not worth a request, nor its entry in every page.
const SHARED_INSTRUCTIONS_MIN: u64 = 4_000;

/// Protocols, by their folders.
type Folders<'a> = BTreeSet<&'a str>;

pub struct Plan {
    /// Chunk names, by number. A protocol's chunk is named after its folder.
    pub chunks: Vec<String>,
    /// The chunks that must be loaded before each chunk is used.
    pub dependencies: Vec<BTreeSet<usize>>,
    functions: HashMap<FunctionId, usize>,
    objects: HashMap<Object, BTreeSet<usize>>,
    /// All that is in each sandbox's chunk, by its number. Most of it has another home too.
    copies: BTreeMap<usize, HashSet<Symbol>>,
    /// Functions that are referenced from outside their chunk, and so need a stub.
    pub stubbed: BTreeSet<FunctionId>,
    /// Pairs of a stubbed function and a chunk that takes its address; `None` is the main module.
    address_taken: HashSet<(FunctionId, Option<usize>)>,
}

impl Plan {
    pub fn of(module: &Module, graph: &Graph, boundaries: &Boundaries) -> Plan {
        let main_module = graph.main_module(|name| boundaries.contains(name));
        let moved =
            module.funcs.iter_local().map(|(id, _)| id).filter(|id| !main_module.contains(&Symbol::Function(*id)));
        let entry_points = entry_points(module, graph, boundaries);
        let users = Users::of(module, graph, boundaries, &entry_points);
        let home = |id: FunctionId| (id, users.home(Symbol::Function(id), graph.name(id)));
        let mut functions: BTreeMap<FunctionId, String> = moved.map(home).collect();
        merge_small_shared(module, graph, boundaries, &mut functions);
        let sandboxes = sandboxes::needs(graph, boundaries, &main_module, &entry_points);
        for (id, chunk) in &mut functions {
            if sandboxes.get(chunk.as_str()).is_some_and(|needs| needs.contains(&Symbol::Function(*id))) {
                *chunk = sandboxes::chunk_of(chunk);
            }
        }

        let objects = objects(graph, &main_module, &functions);
        let mut plan = Plan {
            chunks: FIXED_CHUNKS.map(str::to_owned).to_vec(),
            dependencies: Vec::new(),
            functions: HashMap::new(),
            objects: HashMap::new(),
            copies: BTreeMap::new(),
            stubbed: BTreeSet::new(),
            address_taken: HashSet::new(),
        };
        let named: BTreeSet<&String> = functions.values().chain(objects.values().flatten()).collect();
        plan.chunks.extend(named.into_iter().filter(|name| !FIXED_CHUNKS.contains(&name.as_str())).cloned());
        let numbers: HashMap<&str, usize> =
            plan.chunks.iter().enumerate().map(|(chunk, name)| (&**name, chunk)).collect();
        plan.functions = functions.iter().map(|(id, name)| (*id, numbers[&**name])).collect();
        let numbered = |names: &BTreeSet<String>| names.iter().map(|name| numbers[&**name]).collect();
        plan.objects = objects.iter().map(|(object, names)| (*object, numbered(names))).collect();
        plan.objects.extend(graph.panic_data.iter().map(|object| (*object, BTreeSet::from([LATER]))));
        for (folder, needs) in sandboxes {
            plan.copies.extend(numbers.get(&*sandboxes::chunk_of(folder)).map(|chunk| (*chunk, needs)));
        }

        plan.find_stubs(graph);
        plan.dependencies = plan.find_dependencies(graph, boundaries);
        plan
    }

    fn find_stubs(&mut self, graph: &Graph) {
        for (user, used) in graph.uses() {
            let Some(id) = used.function().filter(|id| self.chunk(*id).is_some()) else { continue };
            let holders = self.holders(user);
            if holders.is_empty() || holders.iter().any(|chunk| !self.contains(*chunk, id)) {
                self.stubbed.insert(id);
            }
        }
        let mut address_taken = HashSet::new();
        for (id, user) in self.stubbed.iter().flat_map(|id| graph.address_takers(*id).iter().map(|user| (*id, *user))) {
            let chunks = self.holders(user);
            address_taken.extend(chunks.is_empty().then_some((id, None)));
            address_taken.extend(chunks.into_iter().map(|chunk| (id, Some(chunk))));
        }
        self.address_taken = address_taken;
    }

    /// Each chunk's dependencies. Data must be loaded before its users; `later` and `language` have their own copies of what
    /// they share with protocols. Functions would load on demand, but a protocol should not block on shared code.
    fn find_dependencies(&self, graph: &Graph, boundaries: &Boundaries) -> Vec<BTreeSet<usize>> {
        let mut needs = vec![BTreeSet::from([LINKED]); self.chunks.len()];
        for (user, used) in graph.uses() {
            let homes = self.chunks_of(used);
            // Duplicated data is in every chunk whose functions reach it.
            if homes.len() > 1 {
                continue;
            }
            for user in self
                .chunks_of(user)
                .into_iter()
                .filter(|user| ![LATER, LANGUAGE].contains(user) && !homes.contains(user))
            {
                let is_on_demand = |chunk: &str| used.function().is_some() && boundaries.is_extension(chunk);
                let is_needed = |chunk: &str| is_shared(chunk) && !is_on_demand(chunk);
                needs[user].extend(homes.iter().filter(|chunk| is_needed(&self.chunks[**chunk])));
            }
        }
        let borrowed = self.chunks.iter().position(|name| name == BORROWED);
        for user in [LATER, LANGUAGE] {
            needs[user].extend(borrowed);
        }
        for (needs, name) in needs.iter_mut().zip(&self.chunks) {
            needs.extend((boundaries.extends_language(name) || name.starts_with(names::PROGRAMS)).then_some(LANGUAGE));
            let sandbox = sandboxes::chunk_of(name);
            needs.extend(self.chunks.iter().position(|chunk| *chunk == sandbox));
        }
        for sandbox in self.copies.keys() {
            needs[*sandbox].clear();
        }
        // The transitive closure.
        for _ in &self.chunks {
            let direct = needs.clone();
            for needs in &mut needs {
                let indirect: BTreeSet<usize> = needs.iter().flat_map(|needed| &direct[*needed]).copied().collect();
                needs.extend(indirect);
            }
        }
        for (chunk, needs) in needs.iter_mut().enumerate() {
            needs.remove(&chunk);
        }
        needs
    }

    fn chunks_of(&self, symbol: Symbol) -> BTreeSet<usize> {
        match symbol {
            Symbol::Function(id) => self.chunk(id).into_iter().collect(),
            Symbol::Object(object) => self.objects.get(&object).cloned().unwrap_or_default(),
        }
    }

    /// A symbol's chunks, and those that have a copy of it.
    fn holders(&self, symbol: Symbol) -> BTreeSet<usize> {
        let mut chunks = self.chunks_of(symbol);
        chunks.extend(self.copies.keys().filter(|chunk| self.has_copy(**chunk, symbol)));
        chunks
    }

    fn has_copy(&self, chunk: usize, symbol: Symbol) -> bool {
        self.copies.get(&chunk).is_some_and(|symbols| symbols.contains(&symbol))
    }

    /// Whether a chunk has a function's code.
    pub fn contains(&self, chunk: usize, id: FunctionId) -> bool {
        self.chunk(id) == Some(chunk) || self.has_copy(chunk, Symbol::Function(id))
    }

    /// The chunk that a stub loads for this function.
    pub fn chunk(&self, id: FunctionId) -> Option<usize> {
        self.functions.get(&id).copied()
    }

    /// Whether a chunk, or the main module, fills a function's address slot, with the function or with a stub.
    pub fn fills(&self, chunk: Option<usize>, id: FunctionId) -> bool {
        let has_code = chunk.map_or(self.chunk(id).is_none(), |chunk| self.contains(chunk, id));
        has_code || self.address_taken.contains(&(id, chunk))
    }

    /// Whether a chunk contains an object.
    pub fn contains_object(&self, chunk: usize, object: Object) -> bool {
        self.objects.get(&object).is_some_and(|chunks| chunks.contains(&chunk))
            || self.has_copy(chunk, Symbol::Object(object))
    }

    /// Whether an object stays in the main module.
    pub fn keeps(&self, object: Object) -> bool {
        !self.objects.contains_key(&object)
    }
}

/// Each protocol's entry points, by its folder.
fn entry_points(module: &Module, graph: &Graph, boundaries: &Boundaries) -> BTreeMap<String, Vec<Symbol>> {
    let mut entry_points: BTreeMap<String, Vec<Symbol>> = BTreeMap::new();
    for (id, _) in module.funcs.iter_local().filter(|(id, _)| !boundaries.is_later(graph.name(*id))) {
        if let Some(folder) = names::entry_point(graph.name(id)) {
            entry_points.entry(folder).or_default().push(Symbol::Function(id));
        }
    }
    entry_points
}

/// The symbols that each kind of visit needs.
struct Users {
    /// Needed for every protocol.
    every_protocol: HashSet<Symbol>,
    /// Needed for each protocol, by folder.
    protocols: BTreeMap<String, HashSet<Symbol>>,
    /// Needed at some time by other code than a protocol. Empty unless the list asks for [`BORROWED`].
    outside_protocols: HashSet<Symbol>,
    /// Needed for each feature.
    features: BTreeMap<String, HashSet<Symbol>>,
    /// Needed for each carve-out.
    carve_outs: Vec<(String, HashSet<Symbol>)>,
    /// Needed at any time, even if no program is ever compiled.
    without_programs: HashSet<Symbol>,
    /// For each extension, what is needed even if it is never called.
    without_extensions: Vec<(String, HashSet<Symbol>)>,
}

impl Users {
    fn of(
        module: &Module,
        graph: &Graph,
        boundaries: &Boundaries,
        entry_points: &BTreeMap<String, Vec<Symbol>>,
    ) -> Users {
        let needs = |functions: &[Symbol]| graph.reach(functions.iter().copied(), |name| boundaries.is_later(name));
        let every_protocol = graph.main_module(|name| boundaries.is_later(name) || names::protocol(name).is_some());
        let mut features: BTreeMap<&str, Vec<Symbol>> = BTreeMap::new();
        for (id, _) in module.funcs.iter_local() {
            if let Some(feature) = boundaries.feature(graph.name(id)) {
                features.entry(feature).or_default().push(Symbol::Function(id));
            }
        }
        let feature_needs = |(feature, functions): (&str, Vec<Symbol>)| {
            let is_foreign = |name: &str| boundaries.is_later(name) && boundaries.feature(name) != Some(feature);
            // Following the catalogue would lead to every protocol.
            (feature.to_owned(), graph.reach_beyond(every_protocol.clone(), functions, is_foreign))
        };
        let without = |extension: &str| {
            (extension.to_owned(), graph.main_module(|name| boundaries.is_in_extension(name, extension)))
        };
        let carve_out_needs = |carve_out: &str| {
            let functions = module.funcs.iter_local().map(|(id, _)| id);
            let own = functions.filter(|id| boundaries.is_in_carve_out(graph.name(*id), carve_out));
            // No name is a boundary here: a merged function may be named after any module.
            (carve_out.to_owned(), graph.reach_beyond(every_protocol.clone(), own.map(Symbol::Function), |_| false))
        };
        Users {
            carve_outs: boundaries.carve_outs().map(carve_out_needs).collect(),
            without_extensions: boundaries.extensions().map(without).collect(),
            features: features.into_iter().map(feature_needs).collect(),
            every_protocol,
            outside_protocols: if boundaries.has_borrowed { graph.outside_protocols() } else { HashSet::new() },
            protocols: entry_points.iter().map(|(folder, functions)| (folder.clone(), needs(functions))).collect(),
            without_programs: graph.main_module(|name| PROGRAM_CRATES.iter().any(|it| names::is_in(name, it))),
        }
    }

    /// The chunk for a symbol that leaves the main module.
    fn home(&self, symbol: Symbol, name: &str) -> String {
        let chunk = self.first_user(symbol, name);
        if chunk == FIXED_CHUNKS[LANGUAGE] && self.carve_outs.iter().any(|(_, needs)| needs.contains(&symbol)) {
            return COMMON.to_owned();
        }
        chunk
    }

    /// The chunk that is loaded by every visit that needs a symbol, and by the fewest others.
    fn first_user(&self, symbol: Symbol, name: &str) -> String {
        if self.every_protocol.contains(&symbol) {
            return FIXED_CHUNKS[LINKED].to_owned();
        }
        // `database/innodb` is part of `database`, and sorts after it.
        if let Some((extension, _)) = self.without_extensions.iter().rfind(|(_, needed)| !needed.contains(&symbol)) {
            return extension.clone();
        }
        let users = self.protocols.iter().filter(|(_, needs)| needs.contains(&symbol)).map(|(user, _)| user.as_str());
        // What a catalogue program calls may also be called by the language, which must not depend on that program's chunk.
        let may_own =
            |user: &&str| !user.starts_with(names::PROGRAMS) || names::protocol(name).as_deref() == Some(user);
        let (users, programs): (Folders, Folders) = users.partition(may_own);
        let mut features = self.features.iter().filter(|(feature, needs)| {
            needs.contains(&symbol) || *feature == FIXED_CHUNKS[LANGUAGE] && !programs.is_empty()
        });
        if let Some((feature, _)) = features.next() {
            let others: Vec<&String> = features.map(|(other, _)| other).collect();
            // An extension mostly runs with the language, whose inner loops should not call across chunks.
            let is_of_extension = |feature: &str| {
                self.without_extensions.iter().any(|(extension, _)| feature.split('/').next() == Some(extension))
            };
            if users.is_empty() && is_of_extension(feature) && others == [FIXED_CHUNKS[LANGUAGE]] {
                return FIXED_CHUNKS[LANGUAGE].to_owned();
            }
            let is_only_user = users.is_empty() && others.is_empty();
            return if is_only_user { feature.clone() } else { FIXED_CHUNKS[LINKED].to_owned() };
        }
        match users.len() {
            0 if self.without_programs.contains(&symbol) => {
                let carve_out = self.carve_outs.iter().find(|(_, needs)| needs.contains(&symbol));
                carve_out.map_or(FIXED_CHUNKS[LATER], |(name, _)| name).to_owned()
            }
            0 => FIXED_CHUNKS[LANGUAGE].to_owned(),
            _ if self.outside_protocols.contains(&symbol) => BORROWED.to_owned(),
            _ => common(&users).or_else(|| names::shared_folder(name)).unwrap_or(FIXED_CHUNKS[LINKED].to_owned()),
        }
    }
}

/// Moves the functions of small shared chunks to `linked`, and those that `linked` calls in larger ones, which every
/// protocol would otherwise have to load whole.
fn merge_small_shared(
    module: &Module,
    graph: &Graph,
    boundaries: &Boundaries,
    functions: &mut BTreeMap<FunctionId, String>,
) {
    let is_shared = |chunk: &str| is_shared(chunk) && !boundaries.is_extension(chunk);
    let mut sizes: HashMap<String, u64> = HashMap::new();
    for (id, chunk) in functions.iter() {
        *sizes.entry(chunk.clone()).or_default() += module.funcs.get(*id).kind.unwrap_local().size();
    }
    for chunk in functions.values_mut().filter(|chunk| is_shared(chunk) && sizes[*chunk] < SHARED_INSTRUCTIONS_MIN) {
        *chunk = FIXED_CHUNKS[LINKED].to_owned();
    }
    let mut callers: Vec<FunctionId> =
        functions.keys().copied().filter(|id| functions[id] == FIXED_CHUNKS[LINKED]).collect();
    while let Some(caller) = callers.pop() {
        for id in graph.used_by(Symbol::Function(caller)).filter_map(|used| used.function()) {
            if let Some(chunk) = functions.get_mut(&id).filter(|chunk| is_shared(chunk)) {
                *chunk = FIXED_CHUNKS[LINKED].to_owned();
                callers.push(id);
            }
        }
    }
}

/// The only chunk in the set or, if all are in one family, that family's chunk.
fn common(chunks: &Folders) -> Option<String> {
    let first = chunks.first()?;
    let family = first.split('/').next()?;
    let is_of_family = |chunk: &&str| chunk.split('/').next() == Some(family);
    match chunks.len() {
        1 => Some((*first).to_owned()),
        _ => chunks.iter().all(is_of_family).then(|| family.to_owned()),
    }
}

/// Whether several protocols share a chunk.
fn is_shared(chunk: &str) -> bool {
    !FIXED_CHUNKS.contains(&chunk) && (!chunk.contains('/') || chunk.starts_with(names::SHARED))
}

/// The chunks of each object that leaves the main module.
fn objects(
    graph: &Graph,
    main_module: &HashSet<Symbol>,
    functions: &BTreeMap<FunctionId, String>,
) -> BTreeMap<Object, BTreeSet<String>> {
    let mut owners: BTreeMap<&str, Vec<Symbol>> = BTreeMap::new();
    for (id, chunk) in functions {
        let used = graph.used_by(Symbol::Function(*id)).filter(|used| used.function().is_none());
        owners.entry(chunk).or_default().extend(used);
    }
    let mut users: BTreeMap<Object, Folders> = BTreeMap::new();
    for (owner, used) in owners {
        for object in graph.reach_objects(used).filter(|object| !main_module.contains(&Symbol::Object(*object))) {
            users.entry(object).or_default().insert(owner);
        }
    }
    let of_functions: Folders = functions.values().map(String::as_str).collect();
    let homes = |users: &Folders| match common(users).filter(|chunk| of_functions.contains(chunk.as_str())) {
        Some(chunk) => BTreeSet::from([chunk]),
        None if users.contains(FIXED_CHUNKS[LINKED]) => BTreeSet::from([FIXED_CHUNKS[LINKED].to_owned()]),
        None => users.iter().map(|user| (*user).to_owned()).collect(),
    };
    users.iter().map(|(object, users)| (*object, homes(users))).collect()
}

#[cfg(test)]
mod tests;
