//! The names and the messages for SQL that `Database` does not model.
//!
//! Other modules call the functions that are not inlined, so that a program without a database does not load them.

use crate::bytecode::{Class, Module, Symbol};
use crate::error::Error;
use crate::lint::warning;
use crate::runtime::arguments::CALL_OPTIONS;
use crate::runtime::value::Kind;
use crate::syntax::ast::{Argument, Expression, Form};
use faultline_text::{Text, say};

/// What people take for options of `Database`, without a final `s`.
const OPTIONS: &str = "unique index indexe isolation isolation_level engine table schema column default constraint \
                       primary_key foreign_key fk reference on_delete cascade check check_constraint not_null trigger \
                       unique_key unique_constraint unique_index unique_indexe partial_index partial_indexe";
/// The operators and clauses that people write into a column's name, in SQL or as in Django.
const OPERATORS: &str =
    "in not like ilike or and is between exists contains startswith isnull gt gte lt lte ne order_by asc desc";
/// What people call a transaction or a database that is passed to a function.
const HANDLES: &str = "tx txn transaction db database conn cursor";

const SCHEMA: Text = Text::new(
    "A program has no checks, triggers or other settings: write their reads and locks as statements. The options are engine=\"mysql\", isolation=\"serializable\", found_rows=True, collation=\"binary\", indexes=[\"orders(user)\"], unique=[\"users(email)\"], primary_keys=[\"seats(show, seat)\"] and foreign_keys={\"orders.user\": \"users\"}",
    "程序不支持 CHECK 约束、触发器和其他设置：请把它们的读取和加锁写成语句。可用的选项有 engine=\"mysql\"、isolation=\"serializable\"、found_rows=True、collation=\"binary\"、indexes=[\"orders(user)\"]、unique=[\"users(email)\"]、primary_keys=[\"seats(show, seat)\"] 和 foreign_keys={\"orders.user\": \"users\"}",
);

fn is_among(words: &str, word: &str) -> bool {
    words.split(' ').any(|own| own.eq_ignore_ascii_case(word))
}

fn excerpt(text: &str) -> String {
    crate::excerpt(text, crate::limits::NAME_BYTES)
}

/// SQL that a statement can seem to have.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Feature {
    /// In a column's name.
    Operator,
    /// In the value of a condition.
    Operand,
    Expression,
    LockMode,
}

impl Feature {
    /// `subject` is a column or an option.
    pub(super) fn message(self, subject: &str) -> Text {
        let subject = excerpt(subject);
        let conditions = Text::new(
            "A program has no LIKE or other SQL expressions. Write conditions as in {\"qty >=\": 1, \"owner\": None, \"state in\": [\"new\", \"paid\"], \"or\": [{…}, {…}]}, or filter the result of scan()",
            "程序不支持 LIKE 等 SQL 表达式。条件请写成 {\"qty >=\": 1, \"owner\": None, \"state in\": [\"new\", \"paid\"], \"or\": [{…}, {…}]} 的形式，或对 scan() 的结果做过滤",
        );

        match self {
            Feature::Operator => {
                say!("No row has a column “{subject}”. {conditions}.", "没有任何一行有“{subject}”列。{conditions:#}。")
            }
            Feature::Operand => say!(
                "“{subject}” is compared with this value as a whole, and no row has such a value. {conditions}.",
                "“{subject}”会与这个值整体比较，但没有任何一行有这样的值。{conditions:#}。"
            ),
            Feature::Expression => say!(
                "SQL expressions are not modelled, so “{subject}” is stored as it is written. To add to a column, write update_where(…, add={{\"qty\": 1}}).",
                "模型不包含 SQL 表达式，“{subject}”会被原样写入。要增减某一列，请写 update_where(…, add={{\"qty\": 1}})。"
            ),
            Feature::LockMode => say!(
                "Any string counts as True. Write {subject}=True; the other options are nowait, skip_locked, for_key_share and for_no_key_update.",
                "任何字符串都会被当作 True。请写 {subject}=True；其他选项有 nowait、skip_locked、for_key_share 和 for_no_key_update。"
            ),
        }
    }
}

pub(super) fn has_operator(column: &str) -> bool {
    let mut words = column.split(' ').flat_map(|word| word.split("__"));
    column.contains(['<', '>', '=', '!', '~', '(', '$', '+', '|']) || words.any(|word| is_among(OPERATORS, word))
}

/// The warning for a column that no row has, if its name is SQL.
pub fn column(name: &str) -> Option<Text> {
    has_operator(name).then(|| Feature::Operator.message(name))
}

fn is_option(name: &str) -> bool {
    is_among(OPTIONS, name.strip_suffix('s').unwrap_or(name))
}

/// The error for a keyword of `Database(…)` that is neither an option nor a dict.
pub fn option(name: &str, kind: Option<Kind>) -> Text {
    if kind.is_some() && !is_option(name) {
        return say!(
            "A table is a dict from keys to rows. If “{name}” is one, write {name}={{}}. {SCHEMA}.",
            "表是从主键到行的字典。如果“{name}”是表，请写成 {name}={{}}。{SCHEMA:#}。"
        );
    }
    say!(
        "Database has no option “{name}”, and a table is a dict. {SCHEMA}.",
        "Database 没有选项“{name}”，而表必须是字典。{SCHEMA:#}。"
    )
}

/// Warns of the tables that nothing uses, and that are meant as options. `all` has the program's expressions.
pub fn check_tables(arguments: &[Argument], all: &[&Expression], warnings: &mut Vec<Error>) {
    let is_declared = |name: &str| crate::syntax::walk::keyword(arguments, name).is_some();
    let names_table = |it: &&Expression| matches!(&it.form, Form::Str(text) if text.split_once(['.', '(']).is_some_and(|(table, _)| is_declared(table)));

    for Argument { keyword, value } in arguments {
        let Some(name) = keyword else { continue };
        let text = &name.text;
        let is_dict = matches!(value.form, Form::Collection(Kind::Dict, _) | Form::Comprehension(Some(Kind::Dict), ..));
        let is_no_string = |it: &&Expression| matches!(it.form, Form::Collection(..));
        let is_dict = is_dict && (text != "foreign_keys" || value.form.children().iter().any(is_no_string));
        // Any other keyword is a table whatever its form, or the top level would have failed.
        let is_table = is_dict || !crate::Component::Database.options().contains(&&**text);
        let is_used = all.iter().any(|it| matches!(&it.form, Form::Str(own) | Form::Attribute(_, own) if own == text));

        if is_table && !is_used && (is_option(text) || value.all().iter().any(names_table)) {
            let message = say!(
                "A dict is a table, so this creates one named “{text}”. {SCHEMA}.",
                "字典表示一张表，所以这里只是创建了名为“{text}”的表。{SCHEMA:#}。"
            );
            warnings.push(warning(name.at, message));
        }
    }
}

/// Whether a receiver of unknown type is named like a transaction or a database.
pub fn is_handle(receiver: &Expression) -> bool {
    matches!(&receiver.form, Form::Name(name) | Form::Attribute(_, name) if is_among(HANDLES, name))
}

/// What to write instead of a method that is not in this list.
pub fn method(list: &str) -> Text {
    say!(
        "Its methods are {list}. Raw SQL, joins and table locks are not available in a program: compute on the result of scan(), or lock a row with get(…, for_update=True)",
        "可用的方法有 {list}。程序不支持原生 SQL、JOIN 和表锁：请基于 scan() 的结果计算，或用 get(…, for_update=True) 锁住一行"
    )
}

/// The error for a keyword that a function does not have, if that is a method of `database`.
pub fn clause(module: &Module, database: &Class, function: u16, keywords: &[Symbol]) -> Option<Text> {
    let (method, _) = database.methods.iter().find(|(_, own)| *own == function)?;
    let parameters = module.functions[usize::from(function)].parameters.iter().skip(1);
    let parameters: Vec<&str> = parameters.map(|(name, _)| module.name(*name)).filter(|name| *name != "_tx").collect();
    let mut keywords = keywords.iter().map(|keyword| module.name(*keyword));
    let name = keywords.find(|name| !parameters.contains(name) && !CALL_OPTIONS.contains(name) && *name != "_tx")?;

    let method = module.name(*method);
    let parameters = parameters.join(", ");
    Some(say!(
        "Unexpected argument “{name}”. The signature is {method}({parameters}). For GROUP BY, RETURNING or another clause, compute on the result of scan(), or read the row again.",
        "多余的参数“{name}”。函数签名是 {method}({parameters})。需要 GROUP BY、RETURNING 等子句时，请基于 scan() 的结果计算，或再读一次该行。"
    ))
}

/// The error for a query in place of a table's name.
pub(super) fn table(name: &str) -> Option<Text> {
    name.contains([' ', ',']).then(|| {
        Text::new(
            "Joins and raw SQL are not modelled. Name one table in each statement.",
            "模型不包含 JOIN 和原生 SQL。每条语句请只写一个表名。",
        )
    })
}
