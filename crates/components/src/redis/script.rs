//! The Lua scripts that locks use. Redis runs each one atomically.
//!
//! Each is implemented in Rust; [`Script::source`] is the equivalent Lua, which `tests/conformance` runs on a real
//! Redis. A script's effects are logged and replicated as individual changes.

use super::keys::{Execution, Outcome};
use super::{Command, Reply, Word};
use serde::Serialize;

/// A script with its keys and arguments.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub enum Script {
    /// Compare-and-delete: releases a plain lock.
    DeleteIfMine { key: Word, token: Word },
    /// Compare-and-expire: renews a plain lock.
    ExpireIfMine { key: Word, token: Word, milliseconds: i64 },
    /// Acquires a plain lock and increments a counter, which gives its fencing token.
    SetWithFence { key: Word, token: Word, milliseconds: i64, counter: Word },
    /// Acquires or re-enters a reentrant lock, or else returns its remaining TTL. With a counter, the first acquisition
    /// issues the next fencing token.
    Enter { key: Word, owner: Word, milliseconds: i64, counter: Option<Word> },
    /// Decrements a reentrant lock's hold count; at zero, deletes the lock and publishes on the channel. The latch
    /// stores the reply, which makes a retried request idempotent.
    Leave { key: Word, owner: Word, milliseconds: i64, channel: Word, latch: Word, latch_milliseconds: i64 },
    /// Renews a reentrant lock if the owner holds it.
    Renew { key: Word, owner: Word, milliseconds: i64 },
}

/// The message that [`Script::Leave`] publishes.
pub const FREED: &str = "0";

impl Script {
    pub(super) fn run(&self, keys: &mut Execution) -> Outcome {
        match self {
            Script::DeleteIfMine { key, token } => {
                if !has_value(keys, key, token)? {
                    return Ok(Reply::Integer(0));
                }
                keys.run(&Command::Del { key: key.clone() })
            }
            Script::ExpireIfMine { key, token, milliseconds } => {
                if !has_value(keys, key, token)? {
                    return Ok(Reply::Integer(0));
                }
                keys.run(&Command::Pexpire { key: key.clone(), milliseconds: *milliseconds })
            }
            Script::SetWithFence { key, token, milliseconds, counter } => {
                let key = key.clone();
                let value = token.clone();
                let taken = keys.run(&Command::Set { key, value, only_new: true, expires_ms: Some(*milliseconds) })?
                    == Reply::Ok;
                if taken { keys.run(&Command::Incr { key: counter.clone() }) } else { Ok(Reply::Nil) }
            }
            Script::Enter { key, owner, milliseconds, counter } => {
                enter(keys, key, owner, *milliseconds, counter.as_ref())
            }
            Script::Leave { key, owner, milliseconds, channel, latch, latch_milliseconds } => {
                if let Reply::Text(cached) = keys.run(&Command::Get { key: latch.clone() })? {
                    return Ok(Reply::Integer(cached.parse().unwrap_or(0)));
                }
                let Some(freed) = leave(keys, key, owner, *milliseconds)? else { return Ok(Reply::Nil) };
                if freed {
                    keys.publish(channel, &Word::from(FREED));
                }
                let value = Word::from(if freed { "1" } else { "0" });
                let expires_ms = Some(*latch_milliseconds);
                keys.run(&Command::Set { key: latch.clone(), value, only_new: false, expires_ms })?;
                Ok(Reply::Integer(freed.into()))
            }
            Script::Renew { key, owner, milliseconds } => {
                if !has_owner(keys, key, owner)? {
                    return Ok(Reply::Integer(0));
                }
                keys.run(&Command::Pexpire { key: key.clone(), milliseconds: *milliseconds })?;
                Ok(Reply::Integer(1))
            }
        }
    }

    /// The lock's key.
    pub fn key(&self) -> &Word {
        match self {
            Script::DeleteIfMine { key, .. }
            | Script::ExpireIfMine { key, .. }
            | Script::SetWithFence { key, .. }
            | Script::Enter { key, .. }
            | Script::Leave { key, .. }
            | Script::Renew { key, .. } => key,
        }
    }

    /// The equivalent Lua script.
    pub fn source(&self) -> &'static str {
        match self {
            Script::DeleteIfMine { .. } => {
                "if redis.call('get', KEYS[1]) ~= ARGV[1] then return 0 end
                 return redis.call('del', KEYS[1])"
            }
            Script::ExpireIfMine { .. } => {
                "if redis.call('get', KEYS[1]) ~= ARGV[1] then return 0 end
                 return redis.call('pexpire', KEYS[1], ARGV[2])"
            }
            Script::SetWithFence { .. } => {
                "if not redis.call('set', KEYS[1], ARGV[1], 'NX', 'PX', ARGV[2]) then return nil end
                 return redis.call('incr', KEYS[2])"
            }
            Script::Enter { counter: None, .. } => {
                "local mine = redis.call('exists', KEYS[1]) == 0 or redis.call('hexists', KEYS[1], ARGV[1]) == 1
                 if not mine then return redis.call('pttl', KEYS[1]) end
                 redis.call('hincrby', KEYS[1], ARGV[1], 1)
                 redis.call('pexpire', KEYS[1], ARGV[2])
                 return nil"
            }
            Script::Enter { counter: Some(_), .. } => {
                "local first = redis.call('exists', KEYS[1]) == 0
                 if not first and redis.call('hexists', KEYS[1], ARGV[1]) == 0 then
                   return redis.call('pttl', KEYS[1])
                 end
                 redis.call('hincrby', KEYS[1], ARGV[1], 1)
                 redis.call('pexpire', KEYS[1], ARGV[2])
                 if first then redis.call('incr', KEYS[2]) end
                 return redis.call('get', KEYS[2])"
            }
            Script::Leave { .. } => {
                "local answered = redis.call('get', KEYS[3])
                 if answered then return tonumber(answered) end
                 if redis.call('hexists', KEYS[1], ARGV[1]) == 0 then return nil end
                 local freed = 0
                 if redis.call('hincrby', KEYS[1], ARGV[1], -1) > 0 then
                   redis.call('pexpire', KEYS[1], ARGV[2])
                 else
                   redis.call('del', KEYS[1])
                   redis.call('publish', KEYS[2], ARGV[3])
                   freed = 1
                 end
                 redis.call('set', KEYS[3], freed, 'PX', ARGV[4])
                 return freed"
            }
            Script::Renew { .. } => {
                "if redis.call('hexists', KEYS[1], ARGV[1]) == 0 then return 0 end
                 redis.call('pexpire', KEYS[1], ARGV[2])
                 return 1"
            }
        }
    }

    /// Its `KEYS` and `ARGV`.
    pub fn arguments(&self) -> (Vec<Word>, Vec<Word>) {
        let number = |number: &i64| Word::from(number.to_string());
        let key = self.key().clone();
        match self {
            Script::DeleteIfMine { token, .. } => (vec![key], vec![token.clone()]),
            Script::ExpireIfMine { token, milliseconds, .. } => (vec![key], vec![token.clone(), number(milliseconds)]),
            Script::SetWithFence { token, milliseconds, counter, .. } => {
                (vec![key, counter.clone()], vec![token.clone(), number(milliseconds)])
            }
            Script::Enter { owner, milliseconds, counter, .. } => {
                (std::iter::once(key).chain(counter.clone()).collect(), vec![owner.clone(), number(milliseconds)])
            }
            Script::Leave { owner, milliseconds, channel, latch, latch_milliseconds, .. } => (
                vec![key, channel.clone(), latch.clone()],
                vec![owner.clone(), number(milliseconds), Word::from(FREED), number(latch_milliseconds)],
            ),
            Script::Renew { owner, milliseconds, .. } => (vec![key], vec![owner.clone(), number(milliseconds)]),
        }
    }
}

fn has_value(keys: &mut Execution, key: &Word, token: &Word) -> Result<bool, super::Failure> {
    Ok(keys.run(&Command::Get { key: key.clone() })? == Reply::Text(token.clone()))
}

fn has_owner(keys: &mut Execution, key: &Word, owner: &Word) -> Result<bool, super::Failure> {
    Ok(keys.run(&Command::Hexists { key: key.clone(), field: owner.clone() })? == Reply::Integer(1))
}

fn enter(keys: &mut Execution, key: &Word, owner: &Word, milliseconds: i64, counter: Option<&Word>) -> Outcome {
    let first = keys.run(&Command::Exists { key: key.clone() })? == Reply::Integer(0);
    if !first && !has_owner(keys, key, owner)? {
        return keys.run(&Command::Pttl { key: key.clone() });
    }
    keys.run(&Command::Hincrby { key: key.clone(), field: owner.clone(), by: 1 })?;
    keys.run(&Command::Pexpire { key: key.clone(), milliseconds })?;
    let Some(counter) = counter else { return Ok(Reply::Nil) };
    if first {
        keys.run(&Command::Incr { key: counter.clone() })?;
    }
    keys.run(&Command::Get { key: counter.clone() })
}

/// Decrements the hold count and returns whether the lock is now free; `None` if the owner does not hold it.
fn leave(keys: &mut Execution, key: &Word, owner: &Word, milliseconds: i64) -> Result<Option<bool>, super::Failure> {
    if !has_owner(keys, key, owner)? {
        return Ok(None);
    }
    let key = key.clone();
    let field = owner.clone();
    let left = keys.run(&Command::Hincrby { key: key.clone(), field, by: -1 })?;
    let freed = matches!(left, Reply::Integer(..=0));
    let end = if freed { Command::Del { key } } else { Command::Pexpire { key, milliseconds } };
    keys.run(&end)?;
    Ok(Some(freed))
}
