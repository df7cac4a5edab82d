//! Declared views, such as `show_bucket(…)`. Their arguments are evaluated on the state that a picture shows, and
//! never in a run or a search.

use crate::error::{Error, Location};
use crate::inspect::Observed;
use crate::limits;
use crate::property::Observer;
use crate::runtime::exception::{Exception, Outcome};
use crate::runtime::heap::Heap;
use crate::runtime::machine::Stop;
use crate::runtime::thread::Thread;
use crate::runtime::value::{Kind, Value};
use crate::system::{Snapshot, System};
use faultline_text::{Text, say};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ViewKind {
    Bucket,
    Queue,
    Window,
    States,
}

/// What an argument must be, unless it is `None`, and what it becomes.
#[derive(Clone, Copy)]
pub(crate) enum Type {
    Int,
    /// A time or a duration, as an integer of microseconds.
    Time,
    /// Any value, as text.
    Label,
    /// A collection, or an integer that counts its items.
    Many(&'static Type),
    /// A dict from labels. Any other collection has only the keys.
    Table(&'static Type),
}

pub(crate) struct Signature {
    pub kind: ViewKind,
    pub name: &'static str,
    /// How many of the first parameters have no default.
    pub required: usize,
    /// The last is the title.
    pub parameters: &'static [(&'static str, Type)],
}

pub(crate) static SIGNATURES: [Signature; 4] = {
    use Type::*;
    const TITLE: (&str, Type) = ("title", Label);
    [
        Signature {
            kind: ViewKind::Bucket,
            name: "show_bucket",
            required: 2,
            parameters: &[("tokens", Int), ("capacity", Int), ("unit", Int), TITLE],
        },
        Signature {
            kind: ViewKind::Queue,
            name: "show_queue",
            required: 1,
            parameters: &[("items", Many(&Label)), ("limit", Int), TITLE],
        },
        Signature {
            kind: ViewKind::Window,
            name: "show_window",
            required: 2,
            parameters: &[
                ("times", Many(&Time)),
                ("length", Time),
                ("limit", Int),
                ("start", Time),
                ("rejected", Many(&Time)),
                TITLE,
            ],
        },
        Signature {
            kind: ViewKind::States,
            name: "show_states",
            required: 2,
            parameters: &[("state", Label), ("states", Table(&Many(&Label))), ("notes", Table(&Label)), TITLE],
        },
    ]
};

/// A `show_…` statement.
#[derive(Debug)]
pub(crate) struct Declaration {
    /// An index into [`SIGNATURES`].
    pub signature: usize,
    pub at: Location,
    /// It returns the arguments, in the order of the parameters.
    pub function: u16,
    /// The hidden global that the top level sets if it reaches the statement.
    pub is_reached: u16,
}

/// A view of one state.
pub struct View {
    pub kind: ViewKind,
    /// The first field that it read, which is in the node whose clock it uses.
    pub field: Option<(u8, String)>,
    /// What `now()` was, in microseconds.
    pub now: i64,
    /// In the order of the parameters. Empty if there is an error.
    pub arguments: Vec<Observed>,
    pub error: Option<Box<Error>>,
    /// Whether the error may be gone in another state: a missing key, or a field that is still `None`.
    is_transient: bool,
}

impl System {
    /// The views that the top level has declared. `clock` gives a node's wall clock, and without a node the true time.
    pub fn views<'s>(&self, snapshot: &dyn Fn(u8) -> Snapshot<'s>, clock: &dyn Fn(Option<u8>) -> i64) -> Vec<View> {
        // A view uses the clock of the first node that it reads, which only evaluating it reveals.
        let evaluate = |declaration| {
            let view = self.view(declaration, snapshot, clock(None));
            match clock(view.field.as_ref().map(|(node, _)| *node)) {
                now if now == view.now => view,
                now => self.view(declaration, snapshot, now),
            }
        };
        self.declared_views().take(limits::VIEWS).map(evaluate).collect()
    }

    /// The errors of the views that show in the initial state.
    pub fn wrong_views(&self) -> Vec<Error> {
        let mut errors = Vec::new();
        let most = limits::VIEWS;
        for (index, declaration) in self.declared_views().take(most + 1).enumerate() {
            let View { error, is_transient, .. } = self.view(declaration, &|_| Snapshot::Initial, 0);
            let too_many = || {
                let message = say!("At most {most} views fit. Remove one.", "最多显示 {most} 个视图。请删除一个。");
                Error::new(declaration.at, message)
            };
            errors.extend(error.filter(|_| !is_transient).or_else(|| (index == most).then(too_many)).map(|it| *it));
        }
        errors
    }

    fn declared_views(&self) -> impl Iterator<Item = &Declaration> {
        self.module.views.iter().filter(|view| self.globals[usize::from(view.is_reached)] != Value::Unset)
    }

    fn view<'s>(&self, declaration: &Declaration, snapshot: &dyn Fn(u8) -> Snapshot<'s>, now: i64) -> View {
        let mut machine = self.machine(limits::STEPS);
        let mut thread = Thread::default();
        // What a search has observed must not depend on what was drawn.
        machine.probes = &[];
        let mut observer = Observer::of_view(self, snapshot, now);
        let entered = machine.enter(&mut thread, declaration.function, None, &[]);
        let stop = machine.run(&mut thread, &mut observer, entered.err().map(Err));

        let heap = &mut machine.heap;
        let signature = &SIGNATURES[declaration.signature];
        let mut is_transient = false;
        let outcome = match stop {
            Stop::Returned(values) => signature.convert(heap, values, declaration.at),
            Stop::Suspended => Ok(Vec::new()),
            Stop::Uncaught(exception, at) => {
                let has_none = observer.read.iter().any(|(.., value)| *value == Value::None);
                is_transient = has_none || matches!(exception, Exception::Raised(_));
                let code = &self.module.functions[usize::from(declaration.function)].code;
                let mut error = heap.uncaught(exception, at);
                // A method or a helper may be right for the program, and wrong only for this view.
                if code.iter().all(|instruction| instruction.at != error.at) {
                    error.at = declaration.at;
                }
                Err(error)
            }
        };

        let field = observer
            .first_read
            .map(|(node, name)| (node, format!("{}.{}", self.names[usize::from(node)], self.module.name(name))));
        let (arguments, error) = outcome.map_or_else(|error| (Vec::new(), Some(error)), |values| (values, None));
        View { kind: signature.kind, field, now, arguments, error, is_transient }
    }
}

impl Signature {
    fn convert(&self, heap: &mut Heap, values: Value, at: Location) -> Result<Vec<Observed>, Box<Error>> {
        let mut arguments = Vec::new();
        for (value, (parameter, wanted)) in heap.contents(values).to_vec().into_iter().zip(self.parameters) {
            arguments.push(wanted.convert(heap, value).map_err(|exception| {
                let name = self.name;
                let why: Text = heap.uncaught(exception, at).message;
                Error::new(at, say!("“{parameter}” of {name}(): {why}", "{name}() 的参数 {parameter}：{why:#}"))
            })?);
        }
        Ok(arguments)
    }
}

impl Type {
    fn convert(self, heap: &mut Heap, value: Value) -> Outcome<Observed> {
        /// Formatting a label takes about as long as this many steps.
        const STEPS: usize = 8;
        heap.spend(STEPS)?;

        Ok(match (self, value.unmarked()) {
            (_, Value::None) => Observed::None,
            (Type::Label, _) => Observed::Text(heap.shown(value)),
            (Type::Int, _) | (Type::Many(_), Value::Int(_)) => Observed::Int(heap.int(value)?),
            (Type::Time, Value::Time(micros) | Value::Duration(micros)) => Observed::Int(micros),
            (Type::Time, _) => return Err(heap.expected("now(), seconds(…)", value)),
            (Type::Many(item), Value::Object(_)) => {
                let mut all = Vec::new();
                for value in heap.collect(value)? {
                    all.push(item.convert(heap, value)?);
                }
                Observed::Items(all)
            }
            (Type::Table(entry), Value::Object(_)) => {
                let mut entries = Vec::new();
                for key in heap.collect(value)? {
                    let own = if heap.kind(value) == Some(Kind::Dict) { heap.index(value, key)? } else { Value::None };
                    entries.push((Type::Label.convert(heap, key)?, entry.convert(heap, own)?));
                }
                Observed::Entries(entries)
            }
            (Type::Many(_), _) => return Err(heap.expected("list, int", value)),
            (Type::Table(_), _) => return Err(heap.expected("list, dict", value)),
        })
    }
}
