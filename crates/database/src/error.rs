//! Why a statement fails, with each server's code for it.

use crate::schema::Engine;
use crate::value::Datum;
use faultline_text::{Text, say};
use std::fmt;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Error {
    /// The position of the index in its table, and the values that it already has.
    DuplicateKey(usize, Vec<Datum>),
    Deadlock,
    /// Among MySQL's `GET_LOCK` calls. It ends no transaction.
    AdvisoryDeadlock,
    Serialization(Cause),
    /// `NOWAIT`
    LockNotAvailable,
    /// A child row refers to no parent. The number is a position among the schema's foreign keys.
    MissingParent(usize),
    /// A parent row still has children.
    Referenced(usize),
    /// The same, under `RESTRICT` in PostgreSQL.
    Restricted(usize),
    /// In MySQL, a cascade has met a duplicate key.
    CascadeDuplicate,
    /// In MySQL, cascades are nested more than 15 deep.
    CascadeTooDeep,
    /// With the column's name.
    NotNull(String),
    /// MySQL's error for an omitted `NOT NULL` column.
    NoDefault(String),
    /// With the constraint's name.
    Check(String),
    /// PostgreSQL's upsert has met a row that it has written itself.
    AffectedTwice,
    /// A scalar subquery has returned several rows.
    TooManyRows,
    /// Of a value for a column.
    OutOfRange,
    /// Of a value inside an expression.
    Overflow,
    TooLong,
    DivisionByZero,
    ReadOnly,
    /// An earlier error has aborted the transaction.
    Aborted,
    NoSavepoint,
    /// The statement does not fit the types of the rows, or needs something that is not modelled. It is no server's answer.
    Invalid(Box<Text>),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Cause {
    /// The row has changed since the snapshot.
    ConcurrentWrite,
    /// Serializable snapshot isolation has found a dangerous structure of read/write dependencies.
    Dependencies,
}

impl Error {
    pub(crate) fn invalid(why: Text) -> Error {
        Error::Invalid(Box::new(why))
    }

    /// PostgreSQL's SQLSTATE or MySQL's error number. [`Error::Invalid`] has none.
    pub fn code(&self, engine: Engine) -> Option<&'static str> {
        let [postgres, mysql] = match self {
            Error::DuplicateKey(..) => ["23505", "1062"],
            Error::Deadlock => ["40P01", "1213"],
            Error::AdvisoryDeadlock => ["3058"; 2],
            Error::Serialization(_) => ["40001"; 2],
            Error::LockNotAvailable => ["55P03", "3572"],
            Error::MissingParent(_) => ["23503", "1452"],
            Error::Referenced(_) => ["23503", "1451"],
            Error::Restricted(_) => ["23001"; 2],
            Error::CascadeDuplicate => ["1761"; 2],
            Error::CascadeTooDeep => ["3008"; 2],
            Error::NotNull(_) => ["23502", "1048"],
            Error::NoDefault(_) => ["1364"; 2],
            Error::Check(_) => ["23514", "3819"],
            Error::AffectedTwice => ["21000"; 2],
            Error::TooManyRows => ["21000", "1242"],
            Error::OutOfRange => ["22003", "1264"],
            Error::Overflow => ["22003", "1690"],
            Error::TooLong => ["22001", "1406"],
            Error::DivisionByZero => ["22012", "1365"],
            Error::ReadOnly => ["25006", "1792"],
            Error::Aborted => ["25P02"; 2],
            Error::NoSavepoint => ["3B001", "1305"],
            Error::Invalid(_) => return None,
        };
        Some(if engine == Engine::Postgres { postgres } else { mysql })
    }

    /// In a few words.
    pub fn summary(&self) -> Text {
        match self {
            Error::DuplicateKey(..) => Text::new("duplicate key", "唯一键冲突"),
            Error::Deadlock | Error::AdvisoryDeadlock => Text::new("deadlock", "死锁"),
            Error::Serialization(_) => Text::new("serialization failure", "串行化失败"),
            Error::LockNotAvailable => Text::new("lock not available", "无法立即获得锁"),
            Error::MissingParent(_) => Text::new("foreign key violation: no parent row", "违反外键约束：父行不存在"),
            Error::Referenced(_) | Error::Restricted(_) => {
                Text::new("foreign key violation: the row is still referenced", "违反外键约束：该行仍被引用")
            }
            Error::CascadeDuplicate => Text::new("duplicate key in a cascade", "级联更新导致唯一键冲突"),
            Error::CascadeTooDeep => Text::new("the cascade is too deep", "级联层数过多"),
            Error::NotNull(column) => say!("{column} cannot be NULL", "{column} 不能为 NULL"),
            Error::NoDefault(column) => say!("{column} has no default value", "{column} 没有默认值"),
            Error::Check(name) => say!("check constraint {name} is violated", "违反 CHECK 约束 {name}"),
            Error::AffectedTwice => Text::new("the upsert affects a row twice", "upsert 两次修改同一行"),
            Error::TooManyRows => Text::new("the subquery returns more than one row", "子查询返回了多行"),
            Error::OutOfRange | Error::Overflow => Text::new("value out of range", "数值超出范围"),
            Error::TooLong => Text::new("value too long", "值过长"),
            Error::DivisionByZero => Text::new("division by zero", "除数为零"),
            Error::ReadOnly => Text::new("the transaction is read-only", "事务是只读的"),
            Error::Aborted => Text::new("the transaction is aborted", "事务已失败"),
            Error::NoSavepoint => Text::new("the savepoint does not exist", "保存点不存在"),
            Error::Invalid(why) => (**why).clone(),
        }
    }
}

impl fmt::Display for Error {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(&self.summary().en)?;
        out.write_str(match self {
            Error::Deadlock | Error::AdvisoryDeadlock => " detected",
            Error::Serialization(Cause::ConcurrentWrite) => ": concurrent update",
            Error::Serialization(Cause::Dependencies) => ": read/write dependencies",
            _ => "",
        })
    }
}

impl std::error::Error for Error {}
