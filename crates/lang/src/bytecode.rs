//! A compiled program: instructions for a stack machine, and the tables that they refer to.

use crate::error::{Error, Location, Result};
use crate::library::Component;
use crate::runtime::exception::ExceptionKind;
use crate::runtime::value::{Kind, Store, Value};
use crate::tracing::Tracer;
use faultline_text::{Text, say};

/// What every node has, unless a field of the same name hides it.
pub const NODE_ATTRIBUTES: [&str; 3] = ["name", "number", "peers"];

/// The index of a comparison whose operands are not observed.
pub(crate) const UNPROBED: u16 = u16::MAX;

/// The methods of components that only they or the compiler call.
const INTERNAL_METHODS: &str = "main begin commit rollback savepoint release_savepoint rollback_to_savepoint failover \
                                psync replicate replicaof";

/// An interned name.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Symbol(pub u16);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unary {
    Not,
    Minus,
    Plus,
    Invert,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Binary {
    Add,
    Subtract,
    Multiply,
    Divide,
    Modulo,
    Power,
    And,
    Or,
    Xor,
    ShiftLeft,
    ShiftRight,
}

impl Binary {
    const WORDS: [(&str, Binary); 11] = {
        use Binary::*;
        [
            ("+", Add),
            ("-", Subtract),
            ("*", Multiply),
            ("//", Divide),
            ("%", Modulo),
            ("**", Power),
            ("&", And),
            ("|", Or),
            ("^", Xor),
            ("<<", ShiftLeft),
            (">>", ShiftRight),
        ]
    };

    pub fn of(word: &str) -> Option<Binary> {
        Binary::WORDS.iter().find(|(own, _)| *own == word).map(|(_, operator)| *operator)
    }

    pub fn word(self) -> &'static str {
        Binary::WORDS[self as usize].0
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Comparison {
    Equal,
    NotEqual,
    Less,
    LessOrEqual,
    Greater,
    GreaterOrEqual,
    In,
    NotIn,
    Is,
    IsNot,
}

/// A label while its function is being compiled, and then the index of an instruction.
pub type Target = u16;

/// An index into [`Module::sites`].
pub type Site = u16;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Op {
    /// Records that a statement on this line starts.
    Line(u16),
    /// In a [traced](crate::tracing) module: records the expression of this depth, or with 0 a statement.
    Trace(u8),
    Constant(u16),
    Load(u8),
    Store(u8),
    LoadGlobal(u16),
    StoreGlobal(u16),
    Pop,
    /// Pushes the value that is this far below the top.
    Copy(u8),
    /// Moves the top value this far down.
    Bury(u8),
    Field(Symbol),
    /// Like every instruction that the host executes, it leaves a result.
    SetField(Symbol),
    Index,
    SetIndex,
    DeleteIndex,
    Slice,
    Unary(Unary),
    Binary(Binary),
    /// As `Binary`, but a list, set or dict changes in place.
    Augmented(Binary),
    /// With its index in [`Module::comparisons`], or [`UNPROBED`].
    Compare(Comparison, u16),
    Jump(Target),
    /// Pops a value, and jumps if its truth equals the flag.
    JumpIf(bool, Target),
    /// Pushes whether the top value is false here and true with redis-py.
    IsAmbiguous,
    /// Pops such a value, an expression's result if it is true, and that if it is false. Pushes the result, which must be the same.
    Agree,
    New(Kind),
    /// These three pop an element, a key and a value, or an iterable, and add them to the collection below.
    Add,
    Insert,
    Spread,
    Unpack(u16),
    /// The same for a starred target, with the numbers of names before and after the star.
    UnpackAround(u16, u16),
    /// Turns a value into the member of this enum.
    Member(u8),
    /// Appends the popped value's `repr` (if the flag is set) or `str` to the string below.
    Format(bool),
    /// Starts a loop. Three locals from this one on hold the iterable, the index and the initial size.
    Iterate(u8),
    /// Pushes the loop's next element, or jumps.
    Next(u8, Target),
    Call(u16, Site),
    Builtin(Symbol, Site),
    Method(Symbol, Site),
    Return,
    /// Turns a message into an exception.
    Exception(ExceptionKind),
    Raise,
    /// Pops an exception, and pushes whether it is of this kind.
    Matches(ExceptionKind),
    /// Creates a node of this class or, if the flag is set, a group of them.
    Construct(u8, bool, Site),
    Parameter(u8, Site),
    /// Turns a database into a transaction handle. The number distinguishes nested transactions, and the flag allows one
    /// inside another on the same database.
    Transaction(u8, bool),
    /// `wait_until`: pops the timeout; suspends after a false condition and pushes whether it timed out; ends.
    BeginWait,
    Park,
    EndWait,
}

#[derive(Clone, Copy, Debug)]
pub struct Instruction {
    pub op: Op,
    pub at: Location,
    /// Where execution continues if this instruction raises.
    pub handler: Option<Target>,
}

/// What a handler belongs to, where that matters to the code that it covers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Guard {
    /// A `try` with `except Exception` or a bare `except`.
    CatchAll,
    /// A `with` block, whose transaction is in this local.
    Transaction(u8),
}

/// The shape of a call's arguments. The values of the keywords follow the positional ones on the stack.
#[derive(Debug, PartialEq, Eq)]
pub struct CallSite {
    pub positional: usize,
    pub keywords: Vec<Symbol>,
}

#[derive(Debug)]
pub struct Function {
    pub name: Symbol,
    /// Each with the hidden global that holds its default value. A method's first parameter is `self`.
    pub parameters: Vec<(Symbol, Option<u16>)>,
    pub is_method: bool,
    /// Whether it has a `return` with a value.
    pub has_result: bool,
    /// The parameters after this many, not counting `self`, are keywords. Only a component's method has any.
    pub positional_max: usize,
    /// Whether its last parameter is a tuple of all further arguments. Only a method of `Redis` has one.
    pub is_variadic: bool,
    pub locals: usize,
    pub code: Vec<Instruction>,
    /// Each with the start of its handler.
    pub guards: Vec<(Target, Guard)>,
    /// For each instruction, the set of locals that may be read after it.
    pub live: Vec<u128>,
}

#[derive(Debug)]
pub struct Class {
    pub name: Symbol,
    pub component: Option<Component>,
    pub fields: Vec<FieldDeclaration>,
    /// Each with its index in [`Module::functions`].
    pub methods: Vec<(Symbol, u16)>,
    pub actions: Vec<Symbol>,
}

#[derive(Clone, Copy, Debug)]
pub struct FieldDeclaration {
    pub name: Symbol,
    pub is_durable: bool,
    /// Whether it is declared with `volatile(…)`.
    pub is_reset_intended: bool,
    /// The hidden global that holds its initial value.
    pub initial: u16,
}

impl Function {
    /// A function that has no code yet.
    pub fn new(name: Symbol, parameters: Vec<(Symbol, Option<u16>)>, is_method: bool) -> Function {
        Function {
            has_result: false,
            name,
            parameters,
            is_method,
            positional_max: usize::MAX,
            is_variadic: false,
            locals: 0,
            code: Vec::new(),
            guards: Vec::new(),
            live: Vec::new(),
        }
    }

    /// The parameter of each bound argument of a method.
    pub(crate) fn bound_parameters(&self) -> impl Iterator<Item = &(Symbol, Option<u16>)> {
        let further = self.parameters.last().filter(|_| self.is_variadic);
        self.parameters.iter().skip(1).chain(further.into_iter().cycle())
    }
}

impl Class {
    pub fn field(&self, name: Symbol) -> Option<usize> {
        self.fields.iter().position(|field| field.name == name)
    }

    /// Those that a message may suggest.
    pub fn public_methods<'m>(&self, module: &'m Module) -> impl Iterator<Item = &'m str> {
        let is_hidden = |name: &str| {
            name.starts_with('_') || (self.component.is_some() && INTERNAL_METHODS.split(' ').any(|own| own == name))
        };
        self.methods.iter().map(|(own, _)| module.name(*own)).filter(move |own| !is_hidden(own))
    }

    pub fn find_method(&self, module: &Module, method: Symbol, at: Location) -> Result<u16> {
        self.method(method).ok_or_else(|| {
            let known: Vec<&str> = self.public_methods(module).collect();
            let class = module.name(self.name);
            let name = module.name(method);
            let list = known.join(", ");

            let fix = match self.component {
                Some(Component::Queue) => Text::new(
                    "Call publish(message); the queue then calls consume(message) on a node in “to”",
                    "请调用 publish(message)，队列随后会调用 to 中某个节点的 consume(message)",
                ),
                Some(Component::Database) => crate::database::unmodelled::method(&list),
                Some(_) => say!("Its methods are {list}", "可用的方法有 {list}"),
                None => Text::new("Define it in that class", "请在该类中定义"),
            };

            Error::unknown(at, name, &known, say!("{class} has no method “{name}”", "{class} 没有方法“{name}”"), fix)
        })
    }

    /// `fields` are those of the node, which for a database include its tables.
    pub fn unknown_field(
        &self,
        module: &Module,
        fields: &mut dyn Iterator<Item = Symbol>,
        name: &str,
        at: Location,
    ) -> Box<Error> {
        let known: Vec<&str> = fields.map(|field| module.name(field)).filter(|own| !own.starts_with('_')).collect();
        let class = module.name(self.name);
        let list = known.join(", ");

        let fix = match self.component {
            _ if NODE_ATTRIBUTES.contains(&name) => {
                let message = say!(
                    "“{name}” is built in: only methods and properties can read it, and nothing can assign it. At the top level, use the node itself, as in {{node: 0 for node in nodes}}.",
                    "“{name}”是内置属性：只能在方法和性质中读取，不能赋值。在顶层请直接使用节点，如 {{node: 0 for node in nodes}}。"
                );
                return Error::new(at, message);
            }
            Some(Component::Database) => {
                say!("Declare the table: Database({name}={{}})", "请声明这张表：Database({name}={{}})")
            }
            _ if module.symbol(name).is_some_and(|name| self.method(name).is_some()) => {
                return Error::new(
                    at,
                    say!("Functions are not values. Call it: {name}(…).", "函数不能当作值使用。请调用它：{name}(…)。"),
                );
            }
            Some(_) => say!("Its fields are {list}", "可用的字段有 {list}"),
            None => say!("Declare it in the class, as in “{name} = None”", "请在类中声明，如“{name} = None”"),
        };

        Error::unknown(at, name, &known, say!("{class} has no “{name}”", "{class} 没有“{name}”"), fix)
    }

    pub fn method(&self, name: Symbol) -> Option<u16> {
        self.methods.iter().find(|(own, _)| *own == name).map(|(_, function)| *function)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PropertyKind {
    Always,
    Eventually,
    Sometimes,
}

#[derive(Debug)]
pub struct Property {
    pub name: String,
    pub kind: PropertyKind,
    pub docstring: Option<String>,
    pub at: Location,
    pub(crate) function: u16,
}

/// A use of `variable.name` where the variable is a global. It is checked once the nodes exist.
#[derive(Debug)]
pub struct Reference {
    pub global: u16,
    pub name: Symbol,
    /// None if a field is accessed.
    pub site: Option<Site>,
    /// The class whose method contains it.
    pub class: Option<usize>,
    pub at: Location,
}

/// Those of a comparison or a lookup, as the source spells them.
#[derive(Debug)]
pub struct Operands {
    pub at: Location,
    pub names: [String; 2],
}

/// A compiled program.
#[derive(Debug, Default)]
pub struct Module {
    /// With [normalised](crate::normalize) line endings.
    pub source: String,
    pub docstring: Option<String>,
    pub properties: Vec<Property>,
    /// Each `@action` with its docstring.
    pub actions: Vec<(Symbol, Option<String>)>,
    /// Whether it calls `now()`, directly or in a component.
    pub reads_clock: bool,
    /// Whether an `except` clause names its exception. Otherwise no code can read an exception's message.
    pub names_exception: bool,
    /// Each parameter's name, location and comment.
    pub(crate) parameters: Vec<(Symbol, Location, String)>,
    pub(crate) symbols: Vec<String>,
    pub(crate) constants: Vec<Value>,
    /// The text of the string constants.
    pub(crate) strings: Store,
    /// Hidden globals have no name.
    pub(crate) globals: Vec<Option<(Symbol, Location)>>,
    pub(crate) sites: Vec<CallSite>,
    /// The last one is the top level.
    pub(crate) functions: Vec<Function>,
    pub(crate) classes: Vec<Class>,
    pub(crate) views: Vec<crate::view::Declaration>,
    pub(crate) references: Vec<Reference>,
    pub(crate) comparisons: Vec<Operands>,
    /// The calls of `get`, each with its key and its receiver.
    pub(crate) lookups: Vec<Operands>,
    /// The lines that start a statement of a method, a helper or a property. A line may occur more than once.
    pub(crate) statement_lines: Vec<u16>,
    pub(crate) tracer: Option<Tracer>,
}

impl Module {
    pub fn name(&self, symbol: Symbol) -> &str {
        &self.symbols[usize::from(symbol.0)]
    }

    pub fn symbol(&self, name: &str) -> Option<Symbol> {
        self.symbols.iter().position(|own| own == name).map(|index| Symbol(index as u16))
    }

    /// Whether a function of this name returns a value, so that its `None` is a result and not a mere acknowledgement.
    pub fn has_result(&self, name: Symbol) -> bool {
        self.functions.iter().any(|function| function.name == name && function.has_result)
    }

    /// The names of all methods, each once.
    pub fn methods(&self) -> Vec<Symbol> {
        let is_method = |symbol: &Symbol| self.classes.iter().any(|class| class.method(*symbol).is_some());
        (0..self.symbols.len() as u16).map(Symbol).filter(is_method).collect()
    }

    /// The built-in components that the program names.
    pub fn components(&self) -> impl Iterator<Item = Component> {
        self.classes.iter().filter_map(|class| class.component)
    }

    /// The built-in `Database`, if the program names it.
    pub(crate) fn database(&self) -> Option<&Class> {
        self.classes.iter().find(|class| class.component == Some(Component::Database))
    }

    /// A line of the source, counted from 1, without its indentation.
    pub fn line(&self, line: u16) -> &str {
        self.source.lines().nth(usize::from(line).wrapping_sub(1)).unwrap_or_default().trim()
    }

    /// The local that a line raises with `+=`, if it does.
    pub fn incremented_local(&self, line: u16) -> Option<String> {
        let is_increment = |pair: &&[Instruction]| {
            pair[0].at.line == line && matches!((pair[0].op, pair[1].op), (Op::Augmented(Binary::Add), Op::Store(_)))
        };
        let pair = self.functions.iter().flat_map(|function| function.code.windows(2)).find(is_increment)?;
        Some(self.snippet(pair[0].at))
    }

    /// The source text at a location.
    pub(crate) fn snippet(&self, at: Location) -> String {
        let line = self.source.lines().nth(usize::from(at.line).wrapping_sub(1)).unwrap_or_default();
        line.chars().skip(usize::from(at.column).saturating_sub(1)).take(at.length.into()).collect()
    }

    /// The property whose definition has a statement on this line.
    pub fn property_at(&self, line: u16) -> Option<&Property> {
        let code = |property: &Property| &self.functions[usize::from(property.function)].code;
        self.properties.iter().find(|property| code(property).iter().any(|instruction| instruction.at.line == line))
    }

    /// Whether a global variable has this name.
    pub fn is_variable(&self, name: Symbol) -> bool {
        self.globals.iter().flatten().any(|(own, _)| *own == name)
    }
}
