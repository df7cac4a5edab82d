//! The lines of an older program that still run, but mean something else now. What is refused now is [upgraded](crate::upgraded), or has
//! its own error.

use crate::bytecode::{Binary, Comparison, Unary};
use crate::compiler::Compilation;
use crate::syntax::ast::{Argument, Block, Clause, Expression, Form, Statement, StatementKind};
use crate::syntax::walk::{expressions, keyword, statements};
use faultline_text::Text;
use std::ptr;

struct Change {
    /// The first version of the language with the new meaning.
    since: u16,
    /// The functions or methods that it concerns. Empty for any.
    names: &'static str,
    applies: fn(&Call) -> bool,
    /// What is different, and the step that restores the old meaning.
    notice: Text,
}

const CHANGES: &[Change] = &[
    Change {
        since: 2,
        names: "set",
        applies: |call| call.is_on_redis() && call.arguments.get(2).is_some_and(|third| third.keyword.is_none()),
        notice: Text::new(
            "The third argument of set() is now a TTL in seconds, as in redis-py. It was nx. Name the options, as in nx=True.",
            "set() 的第三个参数现在是 TTL（秒），与 redis-py 一致，以前是 nx。请写明参数名，如 nx=True。",
        ),
    },
    Change {
        since: 2,
        names: "set",
        applies: |call| call.is_on_redis() && (call.has("nx") || call.has("xx")) && !call.is_only_tested(),
        notice: Text::new(
            "A refused set() now returns None, as in redis-py. It returned False. To get False, write bool(redis.set(…)).",
            "set() 被拒绝时现在返回 None，与 redis-py 一致，以前返回 False。需要 False 时请写 bool(redis.set(…))。",
        ),
    },
    Change {
        since: 2,
        names: "pttl",
        applies: |call| call.is_on_redis(),
        notice: Text::new(
            "pttl() now returns milliseconds, or -1 or -2, as in redis-py. It returned a duration or None. Test for a negative result, and then convert it with ms(…).",
            "pttl() 现在返回毫秒数或 -1、-2，与 redis-py 一致，以前返回时长或 None。请先判断是否为负数，再用 ms(…) 转换。",
        ),
    },
    Change {
        since: 2,
        names: "zpopmin",
        applies: |call| call.is_on_redis(),
        notice: Text::new(
            "zpopmin() now returns a list of pairs, as in redis-py. It returned one pair or None. Test the list, and then take [0].",
            "zpopmin() 现在返回元组的列表，与 redis-py 一致，以前返回一个元组或 None。请先判断列表是否为空，再取 [0]。",
        ),
    },
    Change {
        since: 2,
        names: "exists delete hset hdel sadd srem sismember zadd zrem",
        applies: |call| call.is_on_redis() && call.is_told_from_a_number(),
        notice: Text::new(
            "This command now returns a count, as in redis-py. It returned True or False. Wrap it in bool(…).",
            "这条命令现在返回个数，与 redis-py 一致，以前返回 True 或 False。请用 bool(…) 转换。",
        ),
    },
    Change {
        since: 2,
        names: "Redis many",
        applies: |call| {
            call.creates("Redis") && call.has("data") && !matches!(call.option("persist"), Some(Form::Bool(true)))
        },
        notice: Text::new(
            "Without persistence, this Redis now restarts empty. It got its initial data back. To keep its keys, add persist=True and appendfsync=\"always\".",
            "未开启持久化时，Redis 重启后现在是空的，以前会恢复初始数据。要保留数据，请加上 persist=True 和 appendfsync=\"always\"。",
        ),
    },
    Change {
        since: 2,
        names: "Redis many",
        applies: |call| call.creates("Redis") && call.has("persist") && !call.has("appendfsync"),
        notice: Text::new(
            "A persistent Redis now syncs once a second, so a power loss can lose its last second. To sync every write, as before, add appendfsync=\"always\".",
            "开启持久化的 Redis 现在每秒刷盘一次，断电可能丢失最后一秒的写入。要像以前一样每次写入都刷盘，请加上 appendfsync=\"always\"。",
        ),
    },
    Change {
        since: 2,
        names: "scan",
        applies: |call| !call.is_own() && !call.has("order_by"),
        notice: Text::new(
            "Without order_by, rows now come in any order, and searches try several. They came in the order of insertion. If you rely on an order, add order_by with a unique column, such as order_by=\"id\".",
            "没有 order_by 时，行的顺序现在不确定，搜索会尝试不同的顺序，以前按插入顺序返回。如果依赖顺序，请加上 order_by，如 order_by=\"id\"。",
        ),
    },
    Change {
        since: 2,
        names: "",
        applies: |call| call.is_one_way() && call.receiver() == Some("self"),
        notice: Text::new(
            "This background task can now start after other requests. It started at once. If a part of it must come first, call that part without wait=False.",
            "这个后台任务现在可能晚于其他请求才开始，以前会立即开始。必须先执行的部分，请去掉 wait=False 直接调用。",
        ),
    },
    Change {
        since: 2,
        names: "",
        applies: |call| call.is_one_way() && call.receiver() != Some("self") && call.precedes_durable_change(),
        notice: Text::new(
            "This message now leaves before a later change of a durable field is synced, so a crash can fall between the two. To sync the change first, as before, move it above this line.",
            "这条消息现在会先于后面对持久化字段的修改发出，两者之间可能发生宕机。要像以前一样先刷盘，请把修改移到这一行之前。",
        ),
    },
    Change {
        since: 2,
        names: "Queue",
        applies: |call| call.creates("Queue") && call.option("to").is_some_and(|to| call.program.may_be_group(to)),
        notice: Text::new(
            "Any consumer can now get a message, and one can get them all. They took turns. If you rely on that, give each consumer a queue of its own.",
            "现在任何一个消费者都可能收到消息，也可能全部发给同一个，以前是轮流投递。如果依赖轮流投递，请给每个消费者单独建一个队列。",
        ),
    },
    Change {
        since: 2,
        names: "assume",
        applies: |call| call.option("ordered").is_some_and(|listed| call.program.may_list_own_node(listed)),
        notice: Text::new(
            "ordered now also covers this node's calls to your other nodes, which are no longer dropped, duplicated or reordered. If they can be, list the component instead of the node.",
            "ordered 现在也作用于该节点对你其他节点的调用，这些调用不再丢失、重复或乱序。如果实际上可能发生，请改为列出组件而不是节点。",
        ),
    },
    Change {
        since: 3,
        names: "get hget hgetall lpop rpop lmove lrange smembers zrangebyscore zpopmin",
        applies: |call| call.is_on_redis() && call.may_tell_a_numeral(),
        notice: Text::new(
            "A number that this reads from Redis is now a string, as in redis-py, and a use that depends on the difference is an error. If it is a number, convert it with int(…).",
            "这里从 Redis 读出的数字现在是字符串，与 redis-py 一致；结果会因此不同的用法将报错。如果读出的是数字，请用 int(…) 转换。",
        ),
    },
    Change {
        since: 3,
        names: "zscore zrangebyscore zpopmin",
        applies: |call| {
            let has_scores = call.name != "zrangebyscore" || call.has("withscores") || call.arguments.len() > 5;
            call.is_on_redis() && has_scores && call.reaches(&is_formatting)
        },
        notice: Text::new(
            "A score is now a float, as in redis-py, so 1 is formatted as \"1.0\". To get \"1\", write int(score).",
            "分数现在是浮点数，与 redis-py 一致，所以 1 会格式化为 \"1.0\"。需要 \"1\" 时请写 int(score)。",
        ),
    },
    Change {
        since: 3,
        names: "set setex expire",
        applies: |call| {
            let ttl = if call.name == "set" { call.argument(2, "ex") } else { call.argument(1, "time") };
            call.is_on_redis() && ttl.is_some_and(|ttl| call.program.may_have_fraction(ttl))
        },
        notice: Text::new(
            "This TTL is now rounded down to whole seconds, as in redis-py. To keep its milliseconds, use px or pexpire().",
            "这个 TTL 现在会向下取整到秒，与 redis-py 一致。要保留毫秒，请改用 px 或 pexpire()。",
        ),
    },
];

/// The lines whose meaning has changed since this version of the language, each with its notice. The source may have errors.
pub fn changed_lines(source: &str, version: u16) -> Vec<(u16, Text)> {
    let mut lines = Vec::new();
    calls(&Compilation::of(source).block, |call| {
        for change in CHANGES.iter().filter(|change| change.since > version) {
            let is_named = change.names.is_empty() || change.names.split(' ').any(|own| own == call.name);
            if is_named && (change.applies)(call) {
                lines.push((call.callee().at.line, change.notice.clone()));
            }
        }
    });
    lines
}

fn is_formatting(expression: &Expression) -> bool {
    matches!(expression.form, Form::Format(_)) || matches!(expression.call(), Some(("str" | "repr" | "format", _)))
}

/// Visits every call of a program.
pub(crate) fn calls(block: &Block, mut visit: impl FnMut(&Call)) {
    let program = Program { statements: statements(block), expressions: expressions(block) };
    for expression in &program.expressions {
        if let Some((name, arguments)) = expression.call() {
            visit(&Call { program: &program, expression, name, arguments });
        }
    }
}

/// Variables count by name, whatever their function. In doubt a line gets its notice.
struct Program<'a> {
    statements: Vec<&'a Statement>,
    expressions: Vec<&'a Expression>,
}

pub(crate) struct Call<'a> {
    program: &'a Program<'a>,
    expression: &'a Expression,
    pub name: &'a str,
    pub arguments: &'a [Argument],
}

impl<'a> Program<'a> {
    /// Each variable with a value that is assigned to it.
    fn assignments(&self) -> Vec<(&'a Expression, &'a Expression)> {
        let mut all = Vec::new();
        for statement in &self.statements {
            let StatementKind::Assign { targets, value } = &statement.kind else { continue };
            for target in targets {
                match (&target.form, &value.form) {
                    (Form::Name(_), _) => all.push((target, value)),
                    (Form::Collection(..), Form::Collection(..)) => {
                        all.extend(target.form.children().into_iter().zip(value.form.children()))
                    }
                    _ => {}
                }
            }
        }
        all
    }

    /// Each variable with an expression that it gets all or a part of, by any assignment or loop.
    fn bindings(&self) -> Vec<(&'a str, &'a Expression)> {
        let mut all = Vec::new();
        let mut targets = Vec::new();
        for statement in &self.statements {
            match &statement.kind {
                StatementKind::Assign { targets: own, value } => targets.extend(own.iter().map(|it| (it, value))),
                StatementKind::For { target, source, .. } => targets.push((target, source)),
                _ => {}
            }
        }
        for expression in &self.expressions {
            match &expression.form {
                Form::Comprehension(_, _, clauses) => {
                    for clause in clauses {
                        if let Clause::For { target, source } = clause {
                            targets.push((target, source));
                        }
                    }
                }
                Form::Named(name, value) => all.push((&*name.text, &**value)),
                _ => {}
            }
        }

        for (target, value) in targets {
            if matches!(target.form, Form::Name(_) | Form::Collection(..)) {
                all.extend(target.all().into_iter().filter_map(Expression::name).map(|name| (name, value)));
            }
        }
        all
    }

    /// Whether a variable is assigned the result of this class or function.
    fn is_made_by(&self, variable: &str, is_maker: fn(&str) -> bool) -> bool {
        let is_made = |value: &Expression| value.call().is_some_and(|(maker, _)| is_maker(maker));
        self.assignments().iter().any(|(target, value)| target.name() == Some(variable) && is_made(value))
    }

    fn may_be_group(&self, form: &Form) -> bool {
        !matches!(form, Form::Name(name) if self.is_made_by(name, |maker| maker.starts_with(char::is_uppercase)))
    }

    fn may_list_own_node(&self, form: &Form) -> bool {
        let is_component = |name| self.is_made_by(name, |maker| matches!(maker, "Redis" | "Database" | "Queue"));
        match form {
            Form::Collection(..) => form.children().into_iter().any(|it| self.may_list_own_node(&it.form)),
            Form::Name(name) => !is_component(name),
            _ => true,
        }
    }

    /// Whether a duration may be no whole number of seconds. A variable counts with the values that it is assigned.
    fn may_have_fraction(&self, duration: &Expression) -> bool {
        let is_used = |target: &Expression| duration.all().iter().any(|part| part.name() == target.name());
        let assigned = self.assignments().into_iter().filter(|(target, _)| is_used(target)).map(|(_, value)| value);
        assigned.chain([duration]).flat_map(Expression::all).any(|part| {
            matches!(part.call(), Some(("ms" | "now", _))) || matches!(part.form, Form::Binary(Binary::Divide, _))
        })
    }

    /// Whether only the truth of an expression counts, or not even that.
    fn is_tested(&self, expression: &Expression) -> bool {
        let is_it = |other: &Expression| ptr::eq(other, expression);
        let in_statement = |statement: &&Statement| match &statement.kind {
            StatementKind::If { branches, .. } => branches.iter().any(|(condition, _)| is_it(condition)),
            StatementKind::While { condition, .. } | StatementKind::Assert { condition, .. } => is_it(condition),
            StatementKind::Expression(value) => is_it(value),
            _ => false,
        };
        let in_expression = |parent: &&Expression| match &parent.form {
            Form::Unary(Unary::Not, operand) => is_it(operand),
            Form::Conditional(parts) => is_it(&parts[0]),
            Form::Logical(_, operands) => operands.iter().any(is_it) && self.is_tested(parent),
            Form::Comprehension(_, _, clauses) => clauses.iter().any(|it| matches!(it, Clause::If(own) if is_it(own))),
            _ => matches!(parent.call(), Some(("bool", [only])) if is_it(&only.value)),
        };
        self.statements.iter().any(in_statement) || self.expressions.iter().any(in_expression)
    }

    fn changes_durable_field(&self, statement: &Statement) -> bool {
        const MUTATORS: &str = "append extend insert pop remove clear add discard update setdefault sort reverse";

        let mut changed: Vec<&Expression> = match &statement.kind {
            StatementKind::Assign { targets, .. } => targets.iter().collect(),
            StatementKind::Augmented { target, .. } | StatementKind::Delete(target) => vec![target],
            _ => Vec::new(),
        };
        for expression in statement.expressions().into_iter().flat_map(Expression::all) {
            if let Form::Attribute(owner, method) = &expression.form
                && MUTATORS.split(' ').any(|own| own == method)
            {
                changed.push(owner);
            }
        }

        changed.into_iter().flat_map(Expression::all).any(|part| {
            matches!(&part.form, Form::Attribute(_, field) if self.is_made_by(field, |maker| maker == "durable"))
        })
    }
}

impl Call<'_> {
    pub fn callee(&self) -> &Expression {
        if let Form::Call(callee, _) = &self.expression.form { callee } else { self.expression }
    }

    fn receiver(&self) -> Option<&str> {
        if let Form::Attribute(receiver, _) = &self.callee().form { receiver.name() } else { None }
    }

    fn option(&self, name: &str) -> Option<&Form> {
        keyword(self.arguments, name).map(|value| &value.form)
    }

    fn argument(&self, position: usize, name: &str) -> Option<&Expression> {
        let positional = self.arguments.get(position).filter(|it| it.keyword.is_none());
        positional.map(|it| &it.value).or(keyword(self.arguments, name))
    }

    fn has(&self, option: &str) -> bool {
        !matches!(self.option(option), None | Some(Form::Bool(false) | Form::None))
    }

    fn is_one_way(&self) -> bool {
        !matches!(self.option("wait"), None | Some(Form::Bool(true)))
    }

    /// Whether it calls one of the program's own definitions.
    fn is_own(&self) -> bool {
        let is_component = |maker: &str| matches!(maker, "Redis" | "Database");
        !self.receiver().is_some_and(|receiver| self.program.is_made_by(receiver, is_component))
            && self.program.statements.iter().any(|statement| match &statement.kind {
                StatementKind::Function(function) => function.name.text == self.name,
                StatementKind::Class(class) => class.name.text == self.name,
                _ => false,
            })
    }

    fn creates(&self, component: &str) -> bool {
        let class =
            if self.name == "many" { self.arguments.first().and_then(|it| it.value.name()) } else { Some(self.name) };
        class == Some(component) && !self.is_own()
    }

    pub fn is_on_redis(&self) -> bool {
        let is_database = |receiver| receiver == "tx" || self.program.is_made_by(receiver, |maker| maker == "Database");
        matches!(self.callee().form, Form::Attribute(..))
            && self.program.expressions.iter().any(|it| it.name() == Some("Redis"))
            && !self.receiver().is_some_and(is_database)
            && !self.is_own()
    }

    /// The expressions that have its result: itself, or the uses of the variable that it is assigned to.
    fn results(&self) -> Vec<&Expression> {
        let assignments = self.program.assignments();
        let Some((variable, _)) = assignments.iter().find(|(_, value)| ptr::eq(*value, self.expression)) else {
            return vec![self.expression];
        };
        let is_use = |it: &&Expression| {
            it.name() == variable.name() && assignments.iter().all(|(target, _)| !ptr::eq(*target, *it))
        };
        self.program.expressions.iter().copied().filter(is_use).collect()
    }

    fn is_only_tested(&self) -> bool {
        self.results().into_iter().all(|result| self.program.is_tested(result))
    }

    /// Whether its result, or a part of it, is an operand of such an expression without passing through `int(…)`. It follows
    /// assignments and loops, but no calls or fields.
    fn reaches(&self, is_such: &dyn Fn(&Expression) -> bool) -> bool {
        let mut bindings = self.program.bindings();
        let mut variables = Vec::new();
        while let Some(position) = bindings.iter().position(|(_, value)| self.is_part_of(value, &variables)) {
            variables.push(bindings.swap_remove(position).0);
        }

        let has_result = |parent: &Expression| parent.form.children().iter().any(|it| self.is_part_of(it, &variables));
        self.program.expressions.iter().any(|parent| is_such(parent) && has_result(parent))
    }

    /// Whether an expression passes on its result, or one of these variables.
    fn is_part_of(&self, expression: &Expression, variables: &[&str]) -> bool {
        let is_converted = matches!(expression.call(), Some(("int" | "len" | "bool" | "sum", _)))
            || matches!(expression.form, Form::Compare(..) | Form::Unary(..))
            || is_formatting(expression);
        ptr::eq(expression, self.expression)
            || expression.name().is_some_and(|name| variables.contains(&name))
            || (!is_converted && expression.form.children().iter().any(|it| self.is_part_of(it, variables)))
    }

    /// Whether it is used in a way that differs for a number and its string. Comparing it with a word is not.
    fn may_tell_a_numeral(&self) -> bool {
        let is_word = |form: &Form| match form {
            Form::Name(name) => self.program.is_made_by(name, |maker| matches!(maker, "unique" | "str")),
            Form::Attribute(_, field) => field == "name",
            _ => matches!(form, Form::Str(_) | Form::Format(_) | Form::None),
        };
        self.reaches(&|parent| {
            let has = |is_such: fn(&Form) -> bool| parent.form.children().iter().any(|it| is_such(&it.form));
            match &parent.form {
                Form::Compare(_, rest) => match rest.first() {
                    Some((Comparison::Is | Comparison::IsNot, _)) => false,
                    Some((Comparison::Equal | Comparison::NotEqual | Comparison::In | Comparison::NotIn, _)) => {
                        !parent.form.children().iter().any(|it| is_word(&it.form))
                    }
                    _ => !has(|form| matches!(form, Form::Int(_))),
                },
                Form::Binary(Binary::Add, _) => !has(|form| matches!(form, Form::Int(_) | Form::Str(_))),
                Form::Binary(Binary::Multiply, _) => true,
                _ => matches!(parent.call(), Some(("min" | "max" | "sorted" | "isinstance" | "repr", _))),
            }
        })
    }

    /// Only `is` and formatting tell `True` from 1.
    fn is_told_from_a_number(&self) -> bool {
        let results = self.results();
        self.program.expressions.iter().any(|parent| {
            let tells = match &parent.form {
                Form::Compare(_, rest) => rest.iter().any(|(it, _)| matches!(it, Comparison::Is | Comparison::IsNot)),
                Form::Format(_) => true,
                _ => matches!(parent.call(), Some(("str" | "repr" | "format" | "isinstance", _))),
            };
            tells && parent.form.children().into_iter().any(|child| results.iter().any(|it| ptr::eq(*it, child)))
        })
    }

    /// Whether its function changes a durable field further down, or anywhere in a loop around it.
    fn precedes_durable_change(&self) -> bool {
        let line = self.callee().at.line;
        let is_around = |block: &Block| expressions(block).into_iter().any(|it| ptr::eq(it, self.expression));

        self.program.statements.iter().any(|outer| {
            let (body, after) = match &outer.kind {
                StatementKind::Function(function) => (&function.body, line),
                StatementKind::While { body, .. } | StatementKind::For { body, .. } => (body, 0),
                _ => return false,
            };
            is_around(body)
                && statements(body).iter().any(|it| it.at.line > after && self.program.changes_durable_field(it))
        })
    }
}
