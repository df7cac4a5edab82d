//! The ledger: each database's rows. Uncommitted values are shown above committed ones, with the lock's holder and its
//! waiters. Protocols that reserve instead of locking show frozen and pending amounts.

use crate::ui::deferred::{Content, Deferred, Fragment};
use crate::ui::views::{ViewContext, has_panel};
use faultline_scenario::run::Scene;
use faultline_sim::payload::Subject;
use faultline_sim::show::{ConservedSum, Database, Journal, Ledger, Panel, Reserved, Row};
use faultline_text::Text;
use faultline_text::say;
use yew::prelude::*;

/// Longer tables show only this many rows in use and count the rest, because every row is re-rendered at every step.
const ROWS_MAX: usize = 6;
/// Only the latest lines of a journal are shown.
const JOURNAL_LINES_MAX: usize = 4;

pub fn needed(ctx: &ViewContext) -> bool {
    has_panel(ctx, |panel| matches!(panel, Panel::Ledger(_)))
}

/// Each table and the sum is a separately deferred fragment.
pub fn panels(ctx: ViewContext) -> Html {
    html! { <>{ for ledgers(&ctx.scene).enumerate().map(|(index, ledger)| draw(&ctx, ledger, index)) }</> }
}

fn ledgers(scene: &Scene) -> impl Iterator<Item = &Ledger> {
    scene.panels.iter().filter_map(|panel| match panel {
        Panel::Ledger(ledger) => Some(ledger),
        _ => None,
    })
}

static TABLE: Fragment =
    Fragment { draw: table, is_same: |one, other, place| database(one, place) == database(other, place) };
static SUM: Fragment = Fragment { draw: sums, is_same: |one, other, place| sum(one, place) == sum(other, place) };

fn draw(ctx: &ViewContext, ledger: &Ledger, index: usize) -> Html {
    let table =
        |number: usize| html! { <Deferred content={Content::Fragment(ctx.clone(), &TABLE, [index, number])} /> };
    html! {
        <section class="ledger" aria-label={ctx.text(&ledger.title)}>
            <div class="databases" tabindex="0" role="group" aria-label={ctx.text(&Text::new("Databases", "数据库"))}>
                { for (0..ledger.databases.len()).map(table) }
            </div>
            <Deferred content={Content::Fragment(ctx.clone(), &SUM, [index, 0])} />
        </section>
    }
}

fn database(scene: &Scene, [ledger, number]: [usize; 2]) -> Option<&Database> {
    ledgers(scene).nth(ledger)?.databases.get(number)
}

fn table(ctx: &ViewContext, index: [usize; 2]) -> Html {
    database(&ctx.scene, index).map(|database| draw_database(ctx, database)).unwrap_or_default()
}

fn sum(scene: &Scene, [ledger, _]: [usize; 2]) -> Option<&ConservedSum> {
    ledgers(scene).nth(ledger)?.sum.as_ref()
}

fn sums(ctx: &ViewContext, index: [usize; 2]) -> Html {
    sum(&ctx.scene, index).map(|sum| draw_sum(ctx, sum)).unwrap_or_default()
}

fn draw_database(ctx: &ViewContext, database: &Database) -> Html {
    let name = ctx.text(&database.name);
    let unit = ctx.text(&database.unit);
    let node = ctx.node_name(database.node);
    let detail = if node.eq_ignore_ascii_case(&name) { unit } else { format!("{node} · {unit}") };
    let head = |en, zh| ctx.text(&Text::new(en, zh));
    let all = database.rows.len() <= ROWS_MAX;
    let reserves = database.rows.iter().any(|row| row.reserved.is_some());
    let shown: Vec<&Row> = database.rows.iter().filter(|row| all || is_used(row)).take(ROWS_MAX).collect();
    let used = database.rows.iter().filter(|row| is_used(row)).count();
    let others_used = used.saturating_sub(shown.len());
    let rest = database.rows.len() - shown.len().max(used);
    let counted = match (others_used, rest) {
        (0, rest) => say!("{rest} rows not in use", "其余 {rest} 行未被使用"),
        (used, rest) => say!("{used} more rows in use, {rest} unused", "另有 {used} 行已使用，{rest} 行未使用"),
    };
    html! {
        <table class="rows">
            <caption>
                <span class="who">{ name }</span>
                <span class="muted">{ detail }</span>
            </caption>
            <thead>
                <tr>
                    <th scope="col">{ head("row", "行") }</th>
                    <th scope="col" class="number">{ head("value", "值") }</th>
                    if reserves {
                        <th scope="col" class="number">{ head("frozen", "冻结") }</th>
                        <th scope="col" class="number">{ head("pending", "待入账") }</th>
                    } else {
                        <th scope="col">{ head("locked by", "锁持有者") }</th>
                        <th scope="col">{ head("waiting", "等待") }</th>
                    }
                </tr>
            </thead>
            <tbody>
                { for shown.iter().map(|row| draw_row(ctx, row)) }
                if shown.len() < database.rows.len() {
                    <tr class="rest"><td colspan="4">{ ctx.text(&counted) }</td></tr>
                }
                { for database.journals.iter().map(|journal| draw_journal(ctx, journal)) }
            </tbody>
        </table>
    }
}

/// Whether an unfinished transaction touches the row.
fn is_used(row: &Row) -> bool {
    let reserves = row.reserved.is_some_and(|reserved| reserved.frozen != 0 || reserved.pending != 0);
    row.uncommitted.is_some() || reserves || row.locked_by.is_some() || !row.waiting.is_empty()
}

/// A journal's latest entries, on one line.
fn draw_journal(ctx: &ViewContext, journal: &Journal) -> Html {
    let earlier = journal.lines.len().saturating_sub(JOURNAL_LINES_MAX);
    let line = |(key, state): &(String, Text)| format!("{key} {}", ctx.text(state));
    let mut content: Vec<String> = journal.lines[earlier..].iter().map(line).collect();
    if earlier > 0 {
        content.insert(0, "…".to_owned());
    }
    let content = if content.is_empty() { ctx.text(&Text::new("empty", "空")) } else { content.join(" · ") };
    html! {
        <tr class="rest journal"><td colspan="4">{ format!("{}: {content}", ctx.text(&journal.name)) }</td></tr>
    }
}

fn draw_row(ctx: &ViewContext, row: &Row) -> Html {
    let committed = row.committed;
    let change = committed - row.initially;
    let uncommitted = row.uncommitted.map(|value| {
        let content = ctx.text(&Text::new("uncommitted: ", "未提交："));
        html! { <span class="pencil"><span class="unseen">{ content }</span>{ value }</span> }
    });
    html! {
        <tr class={classes!(row.uncommitted.map(|_| "written"))}>
            <th scope="row">{ &row.key }</th>
            <td class="number">
                { uncommitted.unwrap_or_default() }
                <span class="committed">
                    if change != 0 { <span class="muted">{ format!("({})", signed(change)) }</span>{ " " } }
                    { committed }
                </span>
            </td>
            { row.reserved.map_or_else(|| draw_lock(row), draw_reserved) }
        </tr>
    }
}

/// The holder and the waiters of a row's lock.
fn draw_lock(row: &Row) -> Html {
    html! {
        <>
            <td>{ for row.locked_by.map(|transaction_id| html! { <span class="lock"><i class="swatch" />{ transaction(transaction_id) }</span> }) }</td>
            <td>
                if !row.waiting.is_empty() {
                    <span class="waits"><i class="swatch" />{ row.waiting.iter().map(|who| transaction(*who)).collect::<Vec<_>>().join(" ") }</span>
                }
            </td>
        </>
    }
}

/// A row's reserved amounts, styled like a lock.
fn draw_reserved(reserved: Reserved) -> Html {
    let held = |amount: i64| match amount {
        0 => html! { <td class="number muted">{ "0" }</td> },
        _ => html! { <td class="number"><span class="lock"><i class="swatch" />{ amount }</span></td> },
    };
    html! { <>{ held(reserved.frozen) }{ held(reserved.pending) }</> }
}

fn transaction(subject: Subject) -> String {
    format!("t{}", subject.0)
}

fn signed(number: i64) -> String {
    if number < 0 { format!("−{}", number.unsigned_abs()) } else { format!("+{number}") }
}

fn draw_sum(ctx: &ViewContext, sum: &ConservedSum) -> Html {
    let now = sum.now;
    let expected = sum.expected;
    let difference = signed(now - expected);
    let (class, content) = match (now == expected, sum.in_progress) {
        (true, _) => ("sum", Text::new("conserved", "守恒")),
        (false, true) => (
            "sum way",
            say!("{difference} while the decision is in flight", "相差 {difference}，事务决定尚未送达所有节点"),
        ),
        (false, false) => {
            ("sum broken", say!("{difference}: expected {expected}", "相差 {difference}，应为 {expected}"))
        }
    };
    html! {
        <p class={class}>
            <span class="who">{ ctx.text(&sum.name) }</span>
            <span class="total">{ now }</span>
            <span class="said">{ ctx.text(&content) }</span>
            if !sum.parts.is_empty() {
                <span class="muted">{ sum.parts.iter().map(|part| format!("{} {}", ctx.text(&part.name), part.amount)).collect::<Vec<_>>().join(" + ") }</span>
            }
        </p>
    }
}
