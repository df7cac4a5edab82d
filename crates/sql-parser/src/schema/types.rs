//! The types of columns and casts.

use std::sync::Arc;

use faultline_database::{Collation, Engine, Type};
use faultline_text::say;
use sqlparser::ast::{CharacterLength, DataType, EnumMember, ExactNumberInfo, TimezoneInfo};

use crate::refusal::{At, Result, excerpt, invalid};
use crate::syntax::{Cursor, Name};

const OPAQUE: &str = "inet|cidr|macaddr|xml|money|hstore|ltree|vector|geometry|geography|point|polygon|linestring|\
    int4range|int8range|numrange|daterange|tsrange|tstzrange";

/// How a declared type relates to the [`Type`] that stands for it.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Class {
    Exact,
    /// Text that takes the collation of its column or table.
    Characters,
    Boolean,
    /// PostgreSQL's `timestamp`, which ignores a literal's offset.
    LocalTime,
    /// An integer with a sequence.
    Serial,
    /// Text with one character for each byte.
    Bytes,
    /// A floating-point number, kept as a decimal.
    Approximate,
    /// Kept as text. It can be stored and returned, but not compared or computed with.
    Opaque,
}

#[derive(Clone)]
pub(crate) struct Types {
    pub engine: Engine,
    pub dialect: Engine,
    pub(super) enums: Vec<(String, Type)>,
}

impl Types {
    pub(super) fn new(engine: Engine, dialect: Engine) -> Types {
        Types { engine, dialect, enums: Vec::new() }
    }

    pub fn resolve(&self, declared: &DataType) -> Result<(Type, Class)> {
        use DataType as D;

        if let Some(kind) = exact_number(declared, self.dialect) {
            return Ok((kind, Class::Exact));
        }
        let characters = |length, is_fixed| {
            (Type::Text { length, is_fixed, collation: self.engine.default_collation() }, Class::Characters)
        };
        Ok(match declared {
            D::Bool | D::Boolean if self.engine == Engine::Postgres => (Type::Boolean, Class::Boolean),
            D::Bool | D::Boolean => (integer(1, false), Class::Boolean),
            D::Float(_) | D::Float4 | D::Float8 | D::Real | D::Double(_) | D::DoublePrecision => {
                (Type::Decimal(None), Class::Approximate)
            }
            D::FloatUnsigned(_) | D::DoubleUnsigned(_) => (Type::Decimal(None), Class::Approximate),
            D::Char(size) | D::Character(size) => characters(length(size).or(Some(1)), true),
            D::Varchar(size) | D::Nvarchar(size) | D::CharacterVarying(size) | D::CharVarying(size) => {
                characters(length(size), false)
            }
            D::Text | D::TinyText | D::MediumText | D::LongText => characters(None, false),
            D::Uuid => (text(Collation::Insensitive), Class::Exact),
            D::Bytea | D::Binary(_) | D::Varbinary(_) | D::Blob(_) | D::TinyBlob | D::MediumBlob | D::LongBlob => {
                (text(Collation::Binary), Class::Bytes)
            }
            D::Date => (Type::Date, Class::Exact),
            D::Datetime(digits) | D::Timestamp(digits, _) => {
                let default = if self.dialect == Engine::Postgres { 6 } else { 0 };
                let has_zone = matches!(declared, D::Timestamp(_, TimezoneInfo::WithTimeZone | TimezoneInfo::Tz));
                let class = if self.engine == Engine::Postgres && !has_zone { Class::LocalTime } else { Class::Exact };
                (Type::Timestamp { precision: digits.unwrap_or(default).min(6) as u8 }, class)
            }
            D::Enum(members, None) => (Type::Enum(members.iter().map(label).collect()), Class::Exact),
            D::JSON | D::JSONB | D::Array(_) | D::Set(_) | D::Time(..) | D::Interval { .. } | D::Bit(_) => opaque(),
            D::BitVarying(_) | D::VarBit(_) | D::TsVector | D::GeometricType(_) | D::Regclass => opaque(),
            D::Custom(name, _) => self.named(&Name::last(name)?)?,
            _ => return Err(unknown()),
        })
    }

    fn named(&self, name: &Name) -> Result<(Type, Class)> {
        if let Some((_, kind)) = self.enums.iter().find(|(own, _)| name.is(own)) {
            return Ok((kind.clone(), Class::Exact));
        }
        Ok(match &*name.text.to_ascii_lowercase() {
            "serial" if self.engine == Engine::InnoDb => (integer(8, true), Class::Serial),
            "smallserial" | "serial2" => (integer(2, false), Class::Serial),
            "serial" | "serial4" => (integer(4, false), Class::Serial),
            "bigserial" | "serial8" => (integer(8, false), Class::Serial),
            "text" => self.resolve(&DataType::Text)?,
            "year" => (integer(2, true), Class::Exact),
            "citext" => (text(Collation::AccentSensitive), Class::Exact),
            "bpchar" => (
                Type::Text { length: None, is_fixed: true, collation: self.engine.default_collation() },
                Class::Characters,
            ),
            other if OPAQUE.split('|').any(|known| known == other) => opaque(),
            _ => return Err(unknown()),
        })
    }
}

fn exact_number(declared: &DataType, dialect: Engine) -> Option<Type> {
    use DataType as D;

    let bytes = match declared {
        D::TinyInt(_) | D::TinyIntUnsigned(_) => 1,
        D::SmallInt(_) | D::Int2(_) | D::SmallIntUnsigned(_) => 2,
        D::MediumInt(_) | D::MediumIntUnsigned(_) => 3,
        D::Int(_) | D::Int4(_) | D::Integer(_) | D::IntUnsigned(_) | D::IntegerUnsigned(_) => 4,
        D::BigInt(_)
        | D::Int8(_)
        | D::BigIntUnsigned(_)
        | D::Signed
        | D::SignedInteger
        | D::Unsigned
        | D::UnsignedInteger => 8,
        D::Bit(_) if dialect == Engine::InnoDb => return Some(integer(8, true)),
        D::Zerofill(inner) => match exact_number(inner, dialect)? {
            Type::Integer { bytes, is_unsigned: _ } => bytes,
            decimal => return Some(decimal),
        },
        D::Decimal(digits) | D::Dec(digits) | D::Numeric(digits) | D::DecimalUnsigned(digits) => {
            return Some(Type::Decimal(match *digits {
                ExactNumberInfo::None => (dialect == Engine::InnoDb).then_some((10, 0)),
                ExactNumberInfo::Precision(precision) => Some((precision.try_into().ok()?, 0)),
                ExactNumberInfo::PrecisionAndScale(precision, scale) => {
                    Some((precision.try_into().ok()?, scale.try_into().ok()?))
                }
            }));
        }
        _ => return None,
    };
    Some(integer(bytes, is_unsigned(declared)))
}

pub(super) fn is_unsigned(declared: &DataType) -> bool {
    use DataType as D;

    matches!(
        declared,
        D::TinyIntUnsigned(_)
            | D::SmallIntUnsigned(_)
            | D::MediumIntUnsigned(_)
            | D::IntUnsigned(_)
            | D::IntegerUnsigned(_)
            | D::BigIntUnsigned(_)
            | D::Unsigned
            | D::UnsignedInteger
            | D::DecimalUnsigned(_)
            | D::FloatUnsigned(_)
            | D::DoubleUnsigned(_)
            | D::Zerofill(_)
    )
}

/// Reads `CHARACTER SET …`, `COLLATE …` or a database's locale, if one follows. An unknown collation is an error only for a
/// statement that compares by it.
pub(super) fn read_collation(cursor: &mut Cursor, collation: &mut Option<Result<Collation>>) -> Result<bool> {
    if cursor.eat("CHARACTER SET|CHARSET") {
        collation.get_or_insert(Ok(match &*cursor.value()?.to_ascii_lowercase() {
            "utf8mb4" => Collation::Insensitive,
            "binary" => Collation::Binary,
            "utf8" | "utf8mb3" => Collation::General,
            _ => Collation::Legacy,
        }));
        return Ok(true);
    }
    if !cursor.eat("COLLATE =|COLLATE|LC_COLLATE =|LC_COLLATE|LOCALE =|LOCALE") {
        return Ok(false);
    }

    let name = cursor.name()?;
    *collation = Some(Collation::named(&name.text).ok_or_else(|| {
        let text = excerpt(&name.text);
        say!(
            "The collation `{text}` is not modelled. Remove it to use the engine's default.",
            "未建模排序规则 `{text}`。去掉它即可使用数据库的默认排序规则。"
        )
        .at(name.line)
    }));
    Ok(true)
}

fn integer(bytes: u8, is_unsigned: bool) -> Type {
    Type::Integer { bytes, is_unsigned }
}

fn text(collation: Collation) -> Type {
    Type::Text { length: None, is_fixed: false, collation }
}

pub(super) fn opaque() -> (Type, Class) {
    (text(Collation::Binary), Class::Opaque)
}

fn length(size: &Option<CharacterLength>) -> Option<usize> {
    match size {
        Some(CharacterLength::IntegerLength { length, unit: _ }) => (*length).try_into().ok(),
        Some(CharacterLength::Max) | None => None,
    }
}

fn label((EnumMember::Name(name) | EnumMember::NamedValue(name, _)): &EnumMember) -> Arc<str> {
    name.as_str().into()
}

fn unknown() -> faultline_sql::Error {
    invalid(
        "This type is unknown or not modelled. Use a built-in type such as INT, DECIMAL, VARCHAR or TIMESTAMP, or an enum.",
        "该类型未知或未建模。请使用 INT、DECIMAL、VARCHAR、TIMESTAMP 等内置类型或枚举。",
    )
}
