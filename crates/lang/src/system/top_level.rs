//! The host of the top level, which creates nodes and declares parameters.

use super::parameter::{self, Argument, Parameter};
use super::{ASSUME_AT_TOP_LEVEL, Assumed, Field, NodeSpec};
use crate::bytecode::{Class, Module, Symbol};
use crate::database;
use crate::error::Location;
use crate::library::Component;
use crate::limits;
use crate::runtime::arguments::Arguments;
use crate::runtime::exception::{Exception, Outcome};
use crate::runtime::heap::Heap;
use crate::runtime::machine::{Host, Trap};
use crate::runtime::pack::Packed;
use crate::runtime::value::{Kind, Value};

pub struct TopLevel<'a> {
    module: &'a Module,
    arguments: &'a [Argument],
    pub nodes: Vec<NodeSpec>,
    /// Each node's fields.
    pub values: Vec<Vec<Value>>,
    pub parameters: Vec<Parameter>,
    /// The lines that it has run, also in the functions that it has called.
    pub lines: Vec<u16>,
    pub assumed: Option<Assumed>,
}

impl<'a> TopLevel<'a> {
    pub fn new(module: &'a Module, arguments: &'a [Argument]) -> TopLevel<'a> {
        TopLevel {
            module,
            arguments,
            nodes: Vec::new(),
            values: Vec::new(),
            parameters: Vec::new(),
            lines: Vec::new(),
            assumed: None,
        }
    }

    /// Creates `count` nodes of one group.
    fn construct(
        &mut self,
        heap: &Heap,
        class: usize,
        count: i64,
        keywords: &[(Symbol, Value)],
        mut values: Vec<Value>,
        at: Location,
    ) -> Outcome<Vec<Value>> {
        let module = self.module;
        let first = self.nodes.len();
        let most = limits::NODES;
        let Class { name, component, fields, actions, .. } = &module.classes[class];

        if !(0..=(most - first) as i64).contains(&count) {
            fatal!(
                "A program can have at most {most} nodes. Create fewer.",
                "一个程序最多有 {most} 个节点。请减少节点。"
            );
        }
        if values.contains(&Value::Unset) {
            let name = module.name(*name);
            fatal!(
                "{name} is defined further down. Move this line below the class.",
                "{name} 在后面才定义。请把这一行移到类定义之后。"
            );
        }

        let options = component.map_or(&[][..], Component::options);
        let field = |name, is_durable| Field { name, is_durable, is_shown: !module.name(name).starts_with('_') };
        let mut fields: Vec<Field> = fields.iter().map(|declared| field(declared.name, declared.is_durable)).collect();
        let mut settings = Vec::new();
        let mut has_resends = *component == Some(Component::Redis);
        for (keyword, value) in keywords {
            let text = module.name(*keyword);
            match (component, fields.iter().position(|field| field.name == *keyword)) {
                (Some(Component::Database), None) if database::is_table(heap, text, *value) => {
                    fields.push(field(*keyword, true));
                    values.push(*value);
                }
                (Some(Component::Redis), None) if text == "resends" => has_resends = heap.truth(*value),
                (Some(Component::Database), _) if options.contains(&text) => settings.push((*keyword, *value)),
                (Some(Component::Database), _) => {
                    return Err(Exception::fatal(database::unmodelled::option(text, heap.kind(*value))));
                }
                (_, Some(index)) if component.is_none() || options.contains(&text) => values[index] = *value,
                (Some(_), _) => {
                    let options = options.join(", ");
                    fatal!(
                        "Unknown option “{text}”. Expected one of: {options}.",
                        "没有选项“{text}”。可用的选项有：{options}。"
                    )
                }
                (None, _) => {
                    let known = &mut fields.iter().map(|field| field.name);
                    let error = module.classes[class].unknown_field(module, known, text, at);
                    return Err(Exception::fatal(error.message));
                }
            }
        }

        let is_database = *component == Some(Component::Database);
        let schema = is_database.then(|| database::schema(module, heap, (&fields, &values), &settings)).transpose()?;
        let dialect = schema.as_ref().map(|it| database::dialect(module, heap, it.engine, &settings)).transpose()?;

        let group = first as u8..first as u8 + count as u8;
        for _ in group.clone() {
            // The fields are packed once the top level has ended, because it may still assign them.
            self.nodes.push(NodeSpec {
                component: *component,
                fields: fields.clone(),
                actions: actions.clone(),
                initial_disk: Packed::default(),
                at,
                class,
                group: group.clone(),
                initial: Packed::default(),
                after_crash: Packed::default(),
                schema: schema.clone(),
                dialect: dialect.unwrap_or_default(),
                syncs_in_background: false,
                has_resends,
            });
            self.values.push(values.clone());
        }
        Ok(group.map(Value::Node).collect())
    }

    fn slot(&mut self, node: u8, name: Symbol) -> Outcome<&mut Value> {
        let index = self.nodes[usize::from(node)].field_index(self.module, name)?;
        Ok(&mut self.values[usize::from(node)][index])
    }
}

impl Host for TopLevel<'_> {
    fn local_class(&self, _node: u8) -> Option<&Class> {
        None
    }

    fn field(&mut self, _heap: &mut Heap, node: u8, name: Symbol) -> Outcome<Value> {
        self.slot(node, name).copied()
    }

    fn line(&mut self, line: u16) {
        if !self.lines.contains(&line) {
            self.lines.push(line);
        }
    }

    fn trap(&mut self, heap: &mut Heap, trap: Trap) -> Outcome<Option<Value>> {
        Ok(Some(match trap {
            Trap::SetField(node, name, value) => std::mem::replace(self.slot(node, name)?, value),
            Trap::Construct { class, is_group, arguments: Arguments { positional, keywords }, initial, at } => {
                let count = match (is_group, &positional[..]) {
                    (false, []) => 1,
                    (true, [count]) => heap.int(*count)?,
                    _ => fatal!(
                        "Set fields by name, as in Bank(limit=3) or many(Worker, 2, limit=3).",
                        "请用关键字参数设置字段，如 Bank(limit=3) 或 many(Worker, 2, limit=3)。"
                    ),
                };
                let nodes = self.construct(heap, class.into(), count, &keywords, initial, at)?;
                if is_group { heap.object(Kind::Group, nodes)? } else { nodes[0] }
            }
            Trap::Builtin("print", _) => Value::None,
            Trap::Builtin("assume", _) if self.assumed.is_some() => return Err(Exception::fatal(ASSUME_AT_TOP_LEVEL)),
            Trap::Builtin("assume", arguments) => {
                self.assumed = Some(Assumed::read(self.module, heap, arguments)?);
                Value::None
            }
            Trap::Parameter(index, arguments) => {
                let (name, at, help) = self.module.parameters[usize::from(index)].clone();
                let kind = parameter::kind(heap, &arguments)?;
                let value = kind.value(heap, self.arguments.get(usize::from(index)))?;
                self.parameters.push(Parameter { name: self.module.name(name).to_owned(), help, at, kind });
                value
            }
            _ => fatal!(
                "The top level only creates nodes and constants. Do this in a node's main(self).",
                "顶层只用来创建节点和常量。请把这一步放到节点的 main(self) 中。"
            ),
        }))
    }
}
