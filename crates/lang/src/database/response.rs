//! What `Database`'s methods return and raise.

use super::probe::excuse;
use crate::runtime::exception::{Exception, ExceptionKind, Outcome};
use crate::runtime::heap::Heap;
use crate::runtime::value::{Kind, Value};
use faultline_database::{Cause, Datum, Error, Output, Schema, Statement};

pub fn value(heap: &mut Heap, method: &str, output: Output) -> Outcome<Value> {
    match (output, method) {
        (Output::Rows(rows), "get") => rows.first().map_or(Ok(Value::None), |row| heap.value_of(&row.value)),
        (Output::Rows(rows), _) => {
            let items = rows.iter().flat_map(|row| [&row.key, &row.value]).map(|datum| heap.value_of(datum));
            let items = items.collect::<Outcome<_>>()?;
            heap.object(Kind::Dict, items)
        }
        (Output::Done, _) | (_, "put" | "upsert" | "advisory_lock") => Ok(Value::None),
        (Output::Values(rows), "try_advisory_lock" | "advisory_unlock") => {
            Ok(Value::Bool(rows == [[Datum::Bool(true)]]))
        }
        (Output::Values(rows), _) => rows.iter().flatten().next().map_or(Ok(Value::None), |it| heap.value_of(it)),
        (Output::Count(count), "update_where" | "delete_where") => Ok(Value::Int(count as i64)),
        (Output::Count(count), _) => Ok(Value::Bool(count > 0)),
        // Only the picture sees this: as with a real driver, the `with` block ends normally.
        (Output::RolledBack, _) => heap.string("ROLLBACK"),
    }
}

pub fn exception(heap: &mut Heap, schema: &Schema, statement: &Statement, error: Error) -> Exception {
    let (kind, message) = match error {
        Error::DuplicateKey(index, values) => {
            let message = duplicate(heap, schema, statement, index, &values);
            return message
                .map_or_else(|limit| limit, |message| heap.raise_text(ExceptionKind::DuplicateKey, &message));
        }
        Error::LockNotAvailable => (ExceptionKind::LockNotAvailable, "the row is locked"),
        Error::MissingParent(_) => (ExceptionKind::ForeignKeyViolation, "the parent row does not exist"),
        Error::Referenced(_) | Error::Restricted(_) => {
            (ExceptionKind::ForeignKeyViolation, "the row is still referenced")
        }
        Error::Deadlock | Error::AdvisoryDeadlock => (ExceptionKind::Deadlock, "deadlock detected"),
        Error::Serialization(Cause::ConcurrentWrite) => (ExceptionKind::SerializationFailure, "concurrent update"),
        Error::Serialization(Cause::Dependencies) => (ExceptionKind::SerializationFailure, "read/write dependencies"),
        Error::Aborted => (ExceptionKind::Failed, "the transaction was rolled back"),
        Error::NoSavepoint => (ExceptionKind::Failed, "the savepoint does not exist"),
        Error::Invalid(why) => return excuse(statement).map_or(Exception::Mistake(why), Exception::fatal),
        other => return heap.raise_text(ExceptionKind::Failed, &other.to_string()),
    };
    heap.raise_text(kind, message)
}

/// `7 is already in orders`, or `ann is already in users(name)`.
fn duplicate(
    heap: &mut Heap,
    schema: &Schema,
    statement: &Statement,
    index: usize,
    values: &[Datum],
) -> Outcome<String> {
    let mut shown = Vec::new();
    for datum in values {
        let text = heap.value_of(datum).and_then(|value| heap.formatted(value, false))?;
        shown.push(heap.passed_on(text)?);
    }

    let place = if let Statement::Query(query) = statement {
        schema.tables[query.table].index_name(index)
    } else {
        String::new()
    };
    Ok(format!("{} is already in {place}", shown.join(", ")))
}
