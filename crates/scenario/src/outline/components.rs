//! What a reader has to know about a program's Redis, queue and database, whose code is not in the program.

use super::labels::joined;
use super::{Source, code, fields};
use faultline_protocol::card::{Icon, literal};
use faultline_sim::fault::Fault;
use faultline_sim::trace::{EventIndex, Loss, MessageIndex, NodeId, StepKind};
use faultline_text::{Text, counted, say};

/// The field that holds a Redis's keys.
const KEYS: &str = "data";

/// Rewords "field = value" as a Redis's keys, or as a table's rows.
pub(super) fn state(icon: Icon, equation: Text) -> Text {
    let reworded = equation.en.split_once(" = ").and_then(|(field, value)| match icon {
        Icon::Cache if field == KEYS => keys(value),
        Icon::Database => rows(field, value),
        _ => None,
    });
    reworded.unwrap_or(equation)
}

fn keys(dict: &str) -> Option<Text> {
    let keys = code::entries(dict)?.into_iter().map(|(key, value)| literal(format!("{key} = {value}")));
    Some(joined(keys, "; "))
}

/// `None` for a table of plain values, which reads well as a dict.
fn rows(table: &str, dict: &str) -> Option<Text> {
    let row = |(id, columns): (&str, &str)| Some(format!("{id} ({})", columns.strip_prefix('{')?.strip_suffix('}')?));
    let rows: Vec<String> = code::entries(dict)?.into_iter().map(row).collect::<Option<_>>()?;

    let count = counted(rows.len() as u64, "row");
    let list = rows.join(", ");
    Some(say!("{table} table has {count}: {list}", "{table} 表有 {} 行：{list}", rows.len()))
}

impl Source<'_> {
    pub fn icon(self, node: NodeId) -> Icon {
        self.icons.get(node.index()).copied().unwrap_or(Icon::Server)
    }

    /// Whether a timer of a Redis removes a key.
    pub fn is_expiry(self, event: EventIndex) -> bool {
        let step = self.run.trace.event(event);
        matches!(step.kind, StepKind::Fire(_)) && self.icon(step.node) == Icon::Cache && self.assigns(event)
    }

    /// "The TTL of lock expires", unless the card abridges the keys.
    pub fn expired_keys(self, event: EventIndex) -> Option<Text> {
        let node = self.node_of(event)?;
        let before = fields::value_at(self.run, node, KEYS, event.checked_sub(1)?)?;
        let after = fields::value_at(self.run, node, KEYS, self.synced(event).unwrap_or(event))?;

        let left = code::entries(&after.en).unwrap_or_default();
        let gone = code::entries(&before.en)?.into_iter().filter(|(key, _)| left.iter().all(|(own, _)| own != key));
        let keys = joined(gone.map(|(key, _)| literal(key)), ", ");
        let is_known = keys != Text::NONE && !after.en.contains('…');
        is_known.then(|| say!("The TTL of {keys} expires", "{keys:#}的 TTL 到期"))
    }

    /// Whether a message only rearranges Redis servers and their clients after a failover.
    pub fn is_handshake(self, message: MessageIndex) -> bool {
        let name = self.message(message).name;
        let promotes =
            |fault: &Fault| matches!(fault, Fault::Intervention { node, key: "failover", .. } if *node == name.from);
        let is_resync = self.icon(name.to) == Icon::Cache && self.run.scenario.faults.iter().any(promotes);
        self.is_own_program()
            && self.icon(name.from) == Icon::Cache
            && (is_resync || ["psync", "switch-master"].contains(&name.kind))
    }

    /// Whether a queue tries a consumer that is down. It will try again.
    pub fn is_vain_redelivery(self, message: MessageIndex) -> bool {
        self.icon(self.message(message).name.from) == Icon::Queue
            && self.is_timeout(self.trigger_at_node(self.sent(message)))
            && self.ends(message).any(|end| self.kind(end) == StepKind::Lose(message, Loss::ReceiverDown))
    }

    pub fn failover_note(self, event: EventIndex) -> Option<Text> {
        let StepKind::Strike(index) = self.kind(event) else { return None };
        let Fault::Intervention { node, key: "failover", .. } = self.run.scenario.faults.get(usize::from(index))?
        else {
            return None;
        };

        let name = self.name(*node);
        (self.icon(*node) == Icon::Cache && self.assigns(event)).then(|| {
            say!(
                "Replication is asynchronous: any write to the old primary that has not reached {name} by now will be lost.",
                "复制是异步的：旧主库上的写入，只要此时还没到达{name:#}，都会丢失。"
            )
        })
    }

    /// Of an old primary's data that reaches its successor.
    pub fn replication_note(self, message: MessageIndex) -> Option<Text> {
        let name = self.message(message).name;
        let is_replication = name.kind == "replicate" && self.icon(name.to) == Icon::Cache && !self.is_lost(message);
        let arrival = self.ends(message).next().filter(|_| is_replication)?;

        let receiver = self.name(name.to);
        (fields::value_at(self.run, name.to, "role", arrival)?.en == "primary").then(|| {
            say!("{receiver} is already promoted, and ignores this.", "{receiver:#}已成为主库，会忽略这次复制。")
        })
    }

    /// Of PostgreSQL's response to the `COMMIT` of a failed transaction.
    pub fn rollback_note(self, response: MessageIndex) -> Option<Text> {
        let is_rollback = self.icon(self.message(response).name.from) == Icon::Database
            && self.full_label(response).en == "ROLLBACK"
            && self.call_name(response) == "COMMIT";
        is_rollback.then_some(Text::new(
            "An earlier error aborted the transaction, so COMMIT rolls all of it back.",
            "之前的错误已使事务失效，所以 COMMIT 会回滚整个事务。",
        ))
    }
}
