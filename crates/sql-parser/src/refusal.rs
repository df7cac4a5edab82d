//! The errors that several parts of the reader report.
//!
//! An error without a line gets the first line of its statement.

use faultline_database::Engine;
use faultline_sql::Error;
use faultline_text::{Text, say};

pub(crate) type Result<T> = std::result::Result<T, Error>;

/// Valid SQL that could change locks or results, and is not modelled.
#[derive(Clone, Copy)]
pub(crate) enum Unsupported {
    Join,
    Subquery,
    Compound,
    Series,
    Clause,
    Modifier,
    Window,
    Expression,
    Interval,
    Placeholder,
    Hint,
    Advisory,
    Assignment,
    Routine,
    View,
    Prepared,
    TableLock,
    SessionDdl,
    Alteration,
    Storage,
    Index,
    Deferred,
    Sequence,
    Copy,
}

impl From<Unsupported> for Error {
    fn from(feature: Unsupported) -> Error {
        let (en, zh) = match feature {
            Unsupported::Join => (
                "Only an inner join of two tables is modelled, with ON or USING. Use JOIN instead of an outer join, or write a statement for each further table.",
                "只建模了两张表的内连接（使用 ON 或 USING）。请用 JOIN 代替外连接，或把多出的表写成单独的语句。",
            ),
            Unsupported::Subquery => (
                "This kind of subquery is not modelled here. Use EXISTS, or run it as a statement of its own with `SELECT … INTO @x`.",
                "这里未建模这种子查询。请改用 EXISTS，或先用 `SELECT … INTO @x` 单独执行。",
            ),
            Unsupported::Compound => (
                "UNION, INTERSECT and EXCEPT are not modelled, and WITH only for one SELECT that is used once. Write each part as a statement of its own.",
                "未建模 UNION、INTERSECT 和 EXCEPT；WITH 只能定义一条 SELECT，且只能引用一次。请把各部分写成单独的语句。",
            ),
            Unsupported::Series => (
                "An insert can select only from tables, an ascending generate_series, or unnest of one array. List the rows with VALUES.",
                "INSERT … SELECT 只能读取表、递增的 generate_series，或对单个数组的 unnest。请用 VALUES 列出各行。",
            ),
            Unsupported::Clause => (
                "This statement has a clause that is not modelled. Use FROM, JOIN, WHERE, GROUP BY, HAVING, ORDER BY, LIMIT and a locking clause.",
                "这条语句含有未建模的子句。请只使用 FROM、JOIN、WHERE、GROUP BY、HAVING、ORDER BY、LIMIT 和加锁子句。",
            ),
            Unsupported::Modifier => (
                "Priorities, and IGNORE outside a plain INSERT, are not modelled. Remove the modifier.",
                "未建模优先级修饰符，以及普通 INSERT 之外的 IGNORE。请去掉该修饰符。",
            ),
            Unsupported::Window => (
                "Window functions are not modelled. Select the rows or a plain aggregate instead.",
                "未建模窗口函数。请直接查询行，或使用普通的聚合函数。",
            ),
            Unsupported::Expression => (
                "This expression has an operator or literal that is not modelled. Use comparisons, arithmetic, AND, OR, NOT, IN, BETWEEN, LIKE, IS NULL or CASE, or write the resulting value.",
                "这个表达式含有未建模的运算符或字面量。请使用比较、四则运算、AND、OR、NOT、IN、BETWEEN、LIKE、IS NULL 或 CASE，或直接写出结果值。",
            ),
            Unsupported::Interval => (
                "Only constant intervals of a fixed length are modelled, and months or years with a constant time. Write a whole number of seconds, minutes, hours, days or weeks.",
                "只建模了长度固定的常量时间间隔，月和年只能与常量时间运算。请写成整数个秒、分钟、小时、天或周。",
            ),
            Unsupported::Placeholder => (
                "This placeholder has no value, and locks depend on values. Replace it with the value that the application sends.",
                "这个占位符没有值，而加锁范围取决于具体的值。请换成应用实际传入的值。",
            ),
            Unsupported::Hint => (
                "Only a hint that names exactly one index is modelled. Write `FORCE INDEX (name)` or `/*+ INDEX(table name) */`, or remove the hint.",
                "只建模了恰好指定一个索引的提示。请写 `FORCE INDEX (索引名)` 或 `/*+ INDEX(表名 索引名) */`，或去掉该提示。",
            ),
            Unsupported::Advisory => (
                "An advisory lock is modelled only as a statement of its own, such as `SELECT pg_try_advisory_lock(1) INTO @ok`. Move the call there.",
                "咨询锁只能写成单独的语句，例如 `SELECT pg_try_advisory_lock(1) INTO @ok`。请把调用单独写出。",
            ),
            Unsupported::Assignment => (
                "A variable can be assigned only as a whole item of a select list, and not read in the same list. Use `SELECT … INTO @x`.",
                "变量赋值必须是查询列表中完整的一项，且不能在同一列表中读取该变量。请使用 `SELECT … INTO @x`。",
            ),
            Unsupported::Routine => (
                "Triggers, rules and stored routines are not modelled. Write the statements that they run in the sessions.",
                "未建模触发器、规则、存储过程和函数。请把它们执行的语句直接写在会话中。",
            ),
            Unsupported::View => (
                "Views are not modelled. Remove the view, and query its table.",
                "未建模视图。请删除视图，直接查询基表。",
            ),
            Unsupported::Prepared => (
                "Prepared statements and cursors are not modelled. Write the statement itself, with its values.",
                "未建模预处理语句和游标。请直接写出带具体值的语句。",
            ),
            Unsupported::TableLock => (
                "Table locks are not modelled. Use `SELECT … FOR UPDATE` or an advisory lock.",
                "暂不支持表锁。请使用 `SELECT … FOR UPDATE` 或咨询锁。",
            ),
            Unsupported::SessionDdl => (
                "DDL in a session is not modelled, because it takes metadata locks. Move it before the first `-- session` line.",
                "会话中的 DDL 会加元数据锁，未建模。请把它移到第一个 `-- session` 之前。",
            ),
            Unsupported::Alteration => (
                "This change to an existing table is not modelled. Write the final definition in CREATE TABLE.",
                "未建模对已有表的这种修改。请在 CREATE TABLE 中直接写出最终的定义。",
            ),
            Unsupported::Storage => (
                "Only ordinary InnoDB and PostgreSQL tables are modelled, without partitions or inheritance. Remove this clause if the race does not depend on it.",
                "只建模了普通的 InnoDB 表和 PostgreSQL 表，不含分区和继承。如果问题与这个子句无关，请去掉它。",
            ),
            Unsupported::Index => (
                "Only visible, ascending B-tree indexes on whole columns are modelled. List plain columns, without a prefix length, DESC, an expression, DEFERRABLE or NULLS NOT DISTINCT, or remove the index.",
                "只建模了建在完整列上、可见且升序的 B 树索引。请只写列名，不带前缀长度、DESC、表达式、DEFERRABLE 或 NULLS NOT DISTINCT，或删除该索引。",
            ),
            Unsupported::Deferred => (
                "SET CONSTRAINTS and DEFERRABLE transactions are not modelled. Remove the clause if the race does not depend on it.",
                "未建模 SET CONSTRAINTS 和 DEFERRABLE 事务。如果问题与这个子句无关，请去掉它。",
            ),
            Unsupported::Sequence => (
                "A sequence must belong to the only generated key of one table, in steps of 1. Check its name, or insert explicit values instead.",
                "序列必须专属于某张表唯一的自增列，且步长为 1。请检查序列名，或改为插入具体的值。",
            ),
            Unsupported::Copy => (
                "COPY is read only as pg_dump writes it: in the setup, FROM stdin, with tabs between fields. Use INSERT instead.",
                "只能读取 pg_dump 格式的 COPY：位于初始化部分，使用 FROM stdin，字段以制表符分隔。请改用 INSERT。",
            ),
        };
        invalid(en, zh)
    }
}

pub(crate) trait At {
    /// An error on this line, unless it has a more exact one.
    fn at(self, line: u32) -> Error;
}

impl At for Error {
    fn at(mut self, line: u32) -> Error {
        self.line.get_or_insert(line);
        self
    }
}

impl At for Text {
    fn at(self, line: u32) -> Error {
        Error::at(line, self)
    }
}

impl At for Unsupported {
    fn at(self, line: u32) -> Error {
        Error::from(self).at(line)
    }
}

pub(crate) fn invalid(en: &'static str, zh: &'static str) -> Error {
    Error::new(Text::new(en, zh))
}

/// For syntax of the other engine.
pub(crate) fn foreign(engine: Engine, syntax: &str, replacement: &str) -> Error {
    let engine = engine.name();
    Error::new(say!(
        "{engine} has no {syntax}. Use {replacement}, or choose the other engine.",
        "{engine} 不支持 {syntax}。请改用 {replacement}，或切换到另一种数据库。"
    ))
}

/// The start of a user's text, for a message.
pub(crate) fn excerpt(text: &str) -> String {
    let text = text.trim();
    text.char_indices().nth(40).map_or_else(|| text.to_owned(), |(end, _)| format!("{}…", &text[..end]))
}
