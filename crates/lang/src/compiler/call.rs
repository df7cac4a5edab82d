//! Calls, and the built-ins that are compiled in place: those that take a lambda or stop early.

use super::Compiler;
use super::scope::Definition;
use super::view::VIEW_AT_TOP_LEVEL;
use crate::bytecode::{Class, Op, Operands, Site};
use crate::database::unmodelled;
use crate::error::{Error, Location, Result};
use crate::evidence::sightings::Site as SightSite;
use crate::library::{Component, redis};
use crate::process::pipeline;
use crate::runtime::arguments::{AUTONOMOUS, Arguments};
use crate::runtime::exception::{Exception, ExceptionKind};
use crate::runtime::heap::missing_unit;
use crate::runtime::value::{Kind, Value};
use crate::runtime::{logging, methods};
use crate::syntax::ast::{Argument, Clause, Expression, Form, Item};
use crate::syntax::walk::keyword;
use crate::system::ASSUME_AT_TOP_LEVEL;
use faultline_text::{Text, say};

/// These return an iterator, which can be consumed only once. It is allowed only where that happens at once.
const ITERATORS: [&str; 3] = ["enumerate", "reversed", "zip"];
/// The functions and methods that consume their first argument.
const CONSUMERS: &str = "dict list set sum tuple extend join update";
/// The name of the element that a `key=` function is applied to. No program can write it.
const ELEMENT: &str = "$";

pub(super) fn usage(at: Location, example: &str) -> Box<Error> {
    Error::new(at, say!("These arguments are not supported. Example: {example}", "不支持这样的参数。示例：{example}"))
}

/// Refuses a bare number as a duration, without waiting for a run to reach it.
fn check_unit(duration: Option<&Expression>) -> Result<()> {
    let Some(&Expression { form: Form::Int(number), at, .. }) = duration else { return Ok(()) };
    Err(Error::new(at, missing_unit(number)).replacing(&format!("seconds({number})")))
}

impl Compiler<'_> {
    /// The source of a loop, which may be an iterator.
    pub(super) fn iterable(&mut self, source: &Expression) -> Result<()> {
        match self.iterator(source) {
            Some((name, arguments)) => self.builtin(name, arguments, source.at),
            None => self.expression(source),
        }
    }

    fn iterator<'e>(&self, source: &'e Expression) -> Option<(&'e str, &'e [Argument])> {
        let Form::Call(callee, arguments) = &source.form else { return None };
        let Form::Name(name) = &callee.form else { return None };
        (ITERATORS.contains(&&**name) && self.lookup(name) == Some(Definition::Builtin)).then_some((name, arguments))
    }

    /// An expression whose elements are all consumed at once. A generator or an iterator becomes a list.
    pub(super) fn consumed(&mut self, source: &Expression) -> Result<()> {
        match &source.form {
            Form::Comprehension(None, item, clauses) => {
                self.comprehension(Kind::List, item, clauses).map(|()| self.trace(source.at, source.depth))
            }
            _ if self.iterator(source).is_some() => {
                self.emit(&[Op::New(Kind::List)]);
                self.iterable(source).map(|()| self.emit(&[Op::Spread]))
            }
            _ => self.expression(source),
        }
    }

    /// `callee` is the name of a built-in function or method, or else empty.
    pub(super) fn arguments(&mut self, arguments: &[Argument], callee: &str) -> Result<Site> {
        for (index, Argument { keyword, value }) in arguments.iter().enumerate() {
            let compile = match (callee, &value.form) {
                _ if keyword.is_some() => Self::expression,
                ("enumerate" | "zip", _) => Self::iterable,
                // Refused: in Python, the generator would see the elements that it has already added.
                ("extend" | "update", Form::Comprehension(..)) => Self::expression,
                _ if index == 0 && CONSUMERS.split(' ').any(|own| own == callee) => Self::consumed,
                _ => Self::expression,
            };
            compile(self, value)?;
        }

        let keywords: Vec<&str> =
            arguments.iter().filter_map(|argument| Some(&*argument.keyword.as_ref()?.text)).collect();
        Ok(self.site(arguments.len() - keywords.len(), &keywords))
    }

    pub(super) fn call(&mut self, callee: &Expression, arguments: &[Argument]) -> Result<()> {
        if let Some(compiled) = self.standard_call(callee, arguments) {
            return compiled;
        }

        let at = callee.at;
        let name = match &callee.form {
            Form::Name(name) => name,
            Form::Attribute(receiver, name) => return self.method_call(receiver, name, arguments, at),
            _ => fail!(
                at,
                "Only functions and methods can be called. Check for a missing comma or operator.",
                "只能调用函数或方法。请检查是否漏了逗号或运算符。"
            ),
        };

        let op = match (self.resolve(name, at)?, arguments) {
            (Definition::Builtin, _) if ITERATORS.contains(&&**name) => {
                fail!(
                    at,
                    "Loop over {name}(…) directly, or write list({name}(…)).",
                    "请直接遍历 {name}(…)，或写成 list({name}(…))。"
                )
            }
            (Definition::Builtin, _) => return self.builtin(name, arguments, at),
            (Definition::Class(class), _) => return self.construct(class, false, arguments, at),
            (Definition::Type(class), _) => return self.instantiate(class, arguments, at),
            (Definition::Function(function), _) => {
                let site = self.arguments(arguments, "")?;
                self.module.check_call(function, site, at)?;
                Op::Call(function, site)
            }
            (Definition::Exception(kind), []) => {
                self.constant(Value::Unset);
                Op::Exception(kind)
            }
            (Definition::Exception(kind), [Argument { keyword: None, value }]) => {
                self.expression(value).map(|()| Op::Exception(kind))?
            }
            (Definition::Exception(_), _) => return Err(usage(at, "Failed(\"reason\")")),
            _ => fail!(
                at,
                "“{name}” is a variable, not a function. Call one of its methods, or rename it.",
                "“{name}”是变量，不是函数。请调用它的方法，或换一个变量名。"
            ),
        };

        self.emit_at(at, &[op]);
        Ok(())
    }

    fn construct(&mut self, class: u8, is_group: bool, arguments: &[Argument], at: Location) -> Result<()> {
        if self.body.class.is_some() {
            fail!(
                at,
                "Nodes cannot be created during a run. Create this one at the top level.",
                "运行期间不能创建节点。请在顶层创建。"
            );
        }

        let site = self.arguments(arguments, "")?;
        self.emit_at(at, &[Op::Construct(class, is_group, site)]);
        Ok(())
    }

    fn method_call(&mut self, receiver: &Expression, name: &str, arguments: &[Argument], at: Location) -> Result<()> {
        let method = self.intern(name);
        let own_class = self.own_class(receiver);
        check_unit(keyword(arguments, "timeout"))?;
        if let Some(Expression { form: Form::Lambda(..), at, .. }) = keyword(arguments, "where") {
            fail!(
                *at,
                "“where” is a dict of column values, as in where={{\"state\": \"open\", \"qty >=\": 1}}. For other conditions, filter the result of scan().",
                "where 是由列值组成的字典，如 where={{\"state\": \"open\", \"qty >=\": 1}}。其他条件请对 scan() 的结果做过滤。"
            );
        }

        self.expression(receiver)?;
        let site = match keyword(arguments, "key").filter(|_| name == "sort") {
            Some(key) => self.keyed(key, arguments, 0)?,
            None => {
                let built_in = methods::names(None).find(|own| *own == name && own_class.is_none());
                self.arguments(arguments, built_in.unwrap_or(""))?
            }
        };
        self.refer(receiver, method, Some(site), at);
        self.emit_at(at, &[Op::Method(method, site)]);
        if let (Some(_), [key, ..], false) = (SightSite::of_method(name, at), arguments, self.is_library) {
            self.module.lookups.push(Operands { at, names: [key.value.spelt(), receiver.spelt()] });
        }

        // Only the classes of `self` and of a transaction are known here. For any other receiver, it is enough that some
        // class has the method.
        let module = &self.module;
        if let Some(class) = own_class.map(|class| &module.classes[class]) {
            return module.check_call(class.find_method(module, method, at)?, site, at);
        }

        let classes = || module.classes.iter().filter(|class| class.method(method).is_some());
        let is_implicit = matches!(name, "transaction" | "begin" | "commit" | "rollback");
        if is_implicit && classes().all(|class| class.component.is_some()) {
            fail!(
                at,
                "Write “with db.transaction() as tx:”. Leaving the block commits, and an exception rolls back.",
                "请写成“with db.transaction() as tx:”：离开 with 块即提交，抛出异常则回滚。"
            );
        }
        if name == "savepoint" && classes().all(|class| class.component.is_some()) {
            fail!(
                at,
                "Write “with tx.savepoint():”. An exception that leaves the block rolls back to the savepoint.",
                "请写成“with tx.savepoint():”：异常离开 with 块时，会回滚到该保存点。"
            );
        }

        if let Some(database) = module.database().filter(|_| self.is_transaction(receiver)) {
            return module.check_call(database.find_method(module, method, at)?, site, at);
        }

        // A variable's class is known once the nodes exist, and gives a better message.
        let is_variable =
            matches!(&receiver.form, Form::Name(name) if matches!(self.lookup(name), Some(Definition::Global(_))));
        let is_built_in =
            methods::names(None).any(|own| own == name) || logging::is_method(name) || pipeline::is_method(name);
        if self.is_library || is_variable || classes().next().is_some() || is_built_in {
            return Ok(());
        }

        if let Some(database) = module.database().filter(|_| unmodelled::is_handle(receiver)) {
            return database.find_method(module, method, at).map(drop);
        }

        let mut known: Vec<&str> = module.classes.iter().flat_map(|class| class.public_methods(module)).collect();
        methods::names(None).for_each(|own| known.push(own));
        let what = say!("No node or value has a method “{name}”", "没有任何节点或值有方法“{name}”");
        let fix = Text::new(
            "Define it in the node's class, or use one of the Python methods that the reference lists",
            "请在节点的类中定义，或改用语言参考中列出的 Python 方法",
        );
        Err(Error::unknown(at, name, &known, what, fix))
    }

    fn builtin(&mut self, name: &str, arguments: &[Argument], at: Location) -> Result<()> {
        let positional = arguments.iter().take_while(|argument| argument.keyword.is_none()).count();
        let first = arguments.first().filter(|_| positional > 0).map(|argument| &argument.value.form);
        if name == "sleep" {
            check_unit(arguments.first().map(|argument| &argument.value))?;
        }

        let site = match (name, first) {
            ("durable" | "volatile", _) => fail!(
                at,
                "{name}(…) declares a field in a class, as in “count = {name}(0)”.",
                "{name}(…) 只用于在类中声明字段，如 count = {name}(0)。"
            ),
            ("param", _) => fail!(
                at,
                "param(…) needs a top-level line of its own, as in “RETRIES = param(3)”.",
                "param(…) 需在顶层单独写一行，如 RETRIES = param(3)。"
            ),
            ("assume", _) if self.body.class.is_some() => return Err(Error::new(at, ASSUME_AT_TOP_LEVEL)),
            _ if name.starts_with("show_") => return Err(Error::new(at, VIEW_AT_TOP_LEVEL)),
            ("many", first) => {
                match first.and_then(|form| if let Form::Name(class) = form { self.lookup(class) } else { None }) {
                    Some(Definition::Class(class)) => return self.construct(class, true, &arguments[1..], at),
                    _ => return Err(usage(at, "many(Worker, 3)")),
                }
            }
            ("wait_until", Some(Form::Lambda(parameters, condition)))
                if parameters.is_empty()
                    && arguments.len() == 1 + usize::from(keyword(arguments, "timeout").is_some()) =>
            {
                return self.wait_until(condition, keyword(arguments, "timeout"), at);
            }
            ("wait_until", _) => return Err(usage(at, "wait_until(lambda: self.ready, timeout=seconds(5))")),
            ("any" | "all", Some(_)) if arguments.len() == 1 => {
                return self.quantifier(name == "any", &arguments[0].value);
            }
            ("any" | "all", _) => return Err(usage(at, "all(x > 0 for x in items)")),
            ("next", Some(Form::Comprehension(None, item, clauses))) if (positional, arguments.len()) == (2, 2) => {
                return self.first_of(item, clauses, &arguments[1].value);
            }
            ("next", _) => return self.first_element(arguments, at),
            ("isinstance", _) => self.type_test(arguments, at)?,
            ("min" | "max" | "sorted", Some(_)) => self.ordered(name, arguments, positional)?,
            _ => self.arguments(arguments, name)?,
        };

        self.module.reads_clock |= name == "now";
        let name = self.intern(name);
        self.emit_at(at, &[Op::Builtin(name, site)]);
        Ok(())
    }

    fn type_test(&mut self, arguments: &[Argument], at: Location) -> Result<Site> {
        let [Argument { value, .. }, Argument { keyword: None, value: class }] = arguments else {
            return Err(usage(at, "isinstance(row, dict)"));
        };
        let class = self.class_name(class)?;
        self.expression(value)?;
        self.string(class);
        Ok(self.site(2, &[]))
    }

    /// The arguments of `min`, `max` or `sorted`, with the items as one value.
    fn ordered(&mut self, name: &str, arguments: &[Argument], positional: usize) -> Result<Site> {
        let (items, options) = arguments.split_at(positional);
        match items {
            // Without a key there are no ties, so the order of a set cannot matter.
            [only] if keyword(options, "key").is_none() => self.consumed(&only.value)?,
            [only] => {
                self.emit(&[Op::New(Kind::List)]);
                self.consumed(&only.value)?;
                self.emit(&[Op::Spread]);
            }
            _ if name == "sorted" => return Err(usage(items[0].value.at, "sorted(items, key=len, reverse=True)")),
            _ => {
                self.emit(&[Op::New(Kind::List)]);
                for item in items {
                    self.operation(std::slice::from_ref(&item.value), item.value.at, Op::Add)?;
                }
            }
        }

        if let Some(key) = keyword(options, "key") {
            return self.keyed(key, options, 1);
        }
        let site = self.arguments(options, "")?;
        self.module.sites[usize::from(site)].positional = 1;
        Ok(site)
    }

    /// Pushes the keys of the list on the stack as `key=`, and then the other options.
    fn keyed(&mut self, key: &Expression, options: &[Argument], positional: usize) -> Result<Site> {
        let locals = self.body.locals.len();
        self.emit(&[Op::New(Kind::List), Op::Copy(1)]);
        let (next, end) = self.begin_loop(key.at)?;

        let (variable, body) = match &key.form {
            Form::Lambda(parameters, body) if parameters.len() == 1 => (&*parameters[0].text, Some(body)),
            Form::Name(_) | Form::Attribute(..) => (ELEMENT, None),
            _ => return Err(usage(key.at, "key=lambda item: item[0]")),
        };
        let local = self.local(variable)?;
        self.emit(&[Op::Store(local)]);
        match body {
            Some(body) => self.expression(body)?,
            None => self.call(
                key,
                &[Argument {
                    keyword: None,
                    value: Expression { form: Form::Name(ELEMENT.to_owned()), at: key.at, depth: 1 },
                }],
            )?,
        }

        self.emit(&[Op::Add, Op::Jump(next)]);
        self.place(end);
        self.body.locals.truncate(locals);

        let mut keywords = vec!["key"];
        for option in options {
            let name = option.keyword.as_ref().ok_or_else(|| usage(option.value.at, "items.sort(key=len)"))?;
            if name.text != "key" {
                self.expression(&option.value)?;
                keywords.push(&name.text);
            }
        }
        Ok(self.site(positional, &keywords))
    }

    /// `any` or `all`, which stop at the first element that decides.
    fn quantifier(&mut self, is_any: bool, source: &Expression) -> Result<()> {
        let decided = self.label();
        let end = self.label();
        let locals = self.body.locals.len();

        if let Form::Comprehension(None, item, clauses) = &source.form
            && let Item::Value(value) = &**item
        {
            self.clauses(clauses, &mut |this| {
                this.operation(std::slice::from_ref(value), value.at, Op::JumpIf(is_any, decided))
            })?;
        } else {
            self.iterable(source)?;
            let (next, exhausted) = self.begin_loop(source.at)?;
            self.emit(&[Op::JumpIf(is_any, decided), Op::Jump(next)]);
            self.place(exhausted);
            self.body.locals.truncate(locals);
        }

        self.constant(Value::Bool(!is_any));
        self.emit(&[Op::Jump(end)]);
        self.place(decided);
        self.constant(Value::Bool(is_any));
        self.place(end);
        Ok(())
    }

    /// `next(generator, default)`.
    fn first_of(&mut self, item: &Item, clauses: &[Clause], default: &Expression) -> Result<()> {
        let (Item::Value(value) | Item::Spread(value) | Item::Pair(value, _)) = item;
        let end = self.label();
        self.expression(default)?;
        self.clauses(clauses, &mut |this| {
            this.expression(value).map(|()| this.emit(&[Op::Bury(1), Op::Pop, Op::Jump(end)]))
        })?;
        self.place(end);
        Ok(())
    }

    /// `next(iter(items))`, with or without a default.
    fn first_element(&mut self, arguments: &[Argument], at: Location) -> Result<()> {
        let wrong = || usage(at, "next(iter(rows)), next((x for x in items if x > 0), None)");
        let (iterator, default) = match arguments {
            [Argument { keyword: None, value }] => (value, None),
            [first, Argument { keyword: None, value }] => (&first.value, Some(value)),
            _ => return Err(wrong()),
        };
        let Form::Call(callee, inner) = &iterator.form else { return Err(wrong()) };
        let ([Argument { keyword: None, value: source }], Some("iter"), None) =
            (&inner[..], callee.name(), self.lookup("iter"))
        else {
            return Err(wrong());
        };

        // As in Python, the default is evaluated after the source, and even if there is an element.
        self.iterable(source)?;
        match default {
            Some(default) => self.expression(default)?,
            None => self.constant(Value::Unset),
        }
        self.emit(&[Op::Bury(1)]);

        let locals = self.body.locals.len();
        let end = self.label();
        let (_, exhausted) = self.begin_loop(source.at)?;
        self.emit(&[Op::Bury(1), Op::Pop, Op::Jump(end)]);
        self.place(exhausted);
        if default.is_none() {
            self.emit_at(at, &[Op::Exception(ExceptionKind::StopIteration), Op::Raise]);
        }
        self.place(end);
        self.body.locals.truncate(locals);
        Ok(())
    }

    /// Leaves whether the condition came true before the timeout.
    fn wait_until(&mut self, condition: &Expression, timeout: Option<&Expression>, at: Location) -> Result<()> {
        let [again, met, raised, done] = [(); 4].map(|()| self.label());
        check_unit(timeout)?;
        match timeout {
            Some(timeout) => self.expression(timeout)?,
            None => self.constant(Value::None),
        }
        self.emit_at(at, &[Op::BeginWait, Op::Pop]);

        let outer = self.body.handler.replace(raised);
        self.place(again);
        self.expression(condition)?;
        self.body.handler = outer;
        self.emit_at(at, &[Op::JumpIf(true, met), Op::Park, Op::JumpIf(false, again)]);
        self.constant(Value::Bool(false));
        self.emit(&[Op::Jump(done)]);

        // An exception in the condition must end the wait too, or its timer would stay set.
        self.place(raised);
        self.emit(&[Op::EndWait, Op::Pop, Op::Raise]);

        self.place(met);
        self.constant(Value::Bool(true));
        self.place(done);
        self.emit(&[Op::EndWait, Op::Pop]);
        Ok(())
    }
}

impl crate::Module {
    /// Checks a call's arguments against the function's parameters.
    pub(crate) fn check_call(&self, index: u16, site: Site, at: Location) -> Result<()> {
        let function = &self.functions[usize::from(index)];
        let site = &self.sites[usize::from(site)];
        let mut arguments = Arguments::shaped(site);
        if function.is_method {
            arguments.take_options(self);
        }
        if self.database().is_some_and(|database| database.methods.iter().any(|(_, own)| *own == index)) {
            arguments.take(self, AUTONOMOUS);
        }

        let is_of_redis =
            |class: &Class| class.component == Some(Component::Redis) && class.method(function.name) == Some(index);
        if self.classes.iter().any(is_of_redis)
            && let Some(rewrite) = redis::misshapen(self.name(function.name), &arguments)
        {
            return Err(Error::new(at, rewrite));
        }

        match arguments.bind(self, function) {
            Err(Exception::Mistake(message)) => {
                let clause = self.database().and_then(|class| unmodelled::clause(self, class, index, &site.keywords));
                Err(Error::new(at, clause.unwrap_or(*message)))
            }
            _ => Ok(()),
        }
    }
}
