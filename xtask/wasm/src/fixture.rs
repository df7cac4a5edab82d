//! Small programs for tests, described by who refers to what.

mod linker;
mod machine;

pub use machine::Machine;

use crate::cut::{self, Split};
use crate::graph::{Graph, Symbol};
use crate::plan::Plan;
use crate::references::{Object, References};
use crate::source::Source;
use crate::{parse, parts};
use walrus::{FunctionId, Module};

pub type Name = &'static str;

/// The exported entry point.
pub const MAIN: Name = "app::main";

/// The name of a protocol's method.
macro_rules! method {
    ($family:ident / $folder:ident, $method:ident) => {
        concat!(
            "<faultline_protocol::content::Stocked<faultline_",
            stringify!($family),
            "::",
            stringify!($folder),
            "::P> as faultline_protocol::protocol::Protocol>::",
            stringify!($method)
        )
    };
}
pub(crate) use method;

/// Methods of two protocols of one family, and of one of another.
pub const LEASE: Name = method!(locks / lease, start);
pub const FENCING: Name = method!(locks / fencing, start);
pub const RAFT: Name = method!(consensus / raft, start);

/// A statement of a function.
#[derive(Clone, Copy)]
pub enum Step {
    Call(Name),
    /// Takes a function's address and calls it through the table.
    CallIndirect(Name),
    /// Follows an object's pointers, and prints the text or calls the function at their end.
    Use(Name),
}

/// The contents of a data object. All but a variable are read-only.
#[derive(Clone, Copy)]
pub enum Data {
    Text(&'static str),
    Variable(&'static str),
    /// The end of a text from this offset, which the linker has merged with it.
    Suffix(Name, usize),
    Pointer(Name),
    /// A function's address.
    Vtable(Name),
    /// Several. Using it calls the first.
    Methods(&'static [Name]),
    /// A panic location, with the object that holds its file name. It is passed around but not read.
    Location(Name),
}

struct Function {
    name: Name,
    /// The number of instructions, apart from those of the steps.
    size: usize,
    steps: Vec<Step>,
}

#[derive(Default)]
pub struct Program {
    functions: Vec<Function>,
    objects: Vec<(Name, Data)>,
    /// The objects that the symbol table omits.
    anonymous: Vec<Name>,
    /// What the chunk loader does before it calls the host.
    loader: Vec<Step>,
}

impl Program {
    /// A program whose entry point takes these steps.
    pub fn new(steps: &[Step]) -> Program {
        Program::default().function(MAIN, steps).data("STATE", Data::Variable("initial state"))
    }

    pub fn calling(functions: &[Name]) -> Program {
        Program::new(&Vec::from_iter(functions.iter().copied().map(Step::Call)))
    }

    /// Adds a function that is long enough to enter a part.
    pub fn function(self, name: Name, steps: &[Step]) -> Program {
        self.sized(name, 50, steps)
    }

    /// Adds a function with an even number of instructions, at least 10, plus those of its steps.
    pub fn sized(mut self, name: Name, size: usize, steps: &[Step]) -> Program {
        self.functions.push(Function { name, size, steps: steps.to_vec() });
        self
    }

    pub fn data(mut self, name: Name, data: Data) -> Program {
        self.objects.push((name, data));
        self
    }

    /// Adds an object without a symbol.
    pub fn anonymous(mut self, name: Name, data: Data) -> Program {
        self.anonymous.push(name);
        self.data(name, data)
    }

    pub fn loader(mut self, steps: &[Step]) -> Program {
        self.loader = steps.to_vec();
        self
    }

    pub fn link(self) -> Linked {
        let linked = linker::link(&self);
        // Like wasm-bindgen, this drops the relocations and renumbers the functions.
        let bytes = parse(&linked).expect("a valid linked module").emit_wasm();
        Linked { module: parse(&bytes).expect("a valid module"), program: self, linked, bytes }
    }

    /// Plans the chunks for lines in the format of `parts.txt`.
    pub fn plan(self, lines: &str) -> Planned {
        let linked = self.link();
        let parts = parts::parse(&format!("[test]\n{lines}"), "test").expect("a valid list");
        Planned { plan: Plan::of(&linked.graph(), parts), linked }
    }
}

pub struct Linked {
    program: Program,
    /// The module as the linker left it.
    linked: Vec<u8>,
    /// The module to split, in binary form and parsed.
    pub bytes: Vec<u8>,
    pub module: Module,
}

impl Linked {
    pub fn references(&self) -> References {
        References::read(&self.linked).expect("readable relocations")
    }

    pub fn graph(&self) -> Graph {
        Graph::of(&self.module, self.references()).expect("a graph")
    }

    pub fn function(&self, name: Name) -> FunctionId {
        self.module.funcs.by_name(name).unwrap_or_else(|| panic!("no function {name}"))
    }

    pub fn address(&self, name: Name) -> u32 {
        linker::address(&self.program, name)
    }

    pub fn object(&self, name: Name) -> Object {
        let ranges = self.references().ranges;
        ranges.iter().position(|range| range.contains(&self.address(name))).expect("an object with a symbol")
    }

    /// Runs the entry point, and returns the functions entered, the texts printed and the chunks loaded, in order.
    pub fn run(&self, machine: &mut Machine) -> Vec<String> {
        machine.run(&Vec::from_iter(self.program.functions.iter().map(|function| function.name)))
    }
}

pub struct Planned {
    pub linked: Linked,
    pub plan: Plan,
}

impl Planned {
    /// The chunks that have a function, or `main`.
    pub fn with_function(&self, function: Name) -> Vec<&str> {
        self.holders(Symbol::Function(self.linked.function(function)))
    }

    pub fn with_object(&self, object: Name) -> Vec<&str> {
        self.holders(Symbol::Object(self.linked.object(object)))
    }

    fn holders(&self, symbol: Symbol) -> Vec<&str> {
        let chunks = self.plan.chunks.iter().filter(|chunk| chunk.symbols.contains(&symbol));
        self.plan.main.contains(&symbol).then_some("main").into_iter().chain(chunks.map(|it| &*it.name)).collect()
    }

    pub fn split(&self) -> Split {
        let source = Source::read(&self.linked.bytes).expect("a valid module");
        cut::split(&source, &self.linked.graph(), &self.plan).expect("a split")
    }
}
