//! The application, which edits and searches products. With dual writes, it also writes to the index.

use super::message::{Call, Message, Reply, Request, Statement, Timer};
use super::operations::{BURST, BURST_SIZE, SAVE, SEARCH};
use super::plans::Action;
use super::settings::{DATABASE, Settings, Strategy};
use super::tables::{Document, DocumentChange, Edit, Key, Product, Products, Row};
use crate::numbering::skipped_numbers;
use faultline_components::store::{self, Query, Response, Write};
use faultline_protocol::prelude::*;
use faultline_sim::sorted::SortedMap;

/// The custom fault that reconciles the index with the database.
pub const RECONCILE: &str = "reconcile";

/// The continuation to run when the database or the index responds.
#[derive(Clone, Serialize)]
enum Then {
    Nothing,
    Commit(Edit, Vec<Write<Row>>),
    Index(Edit),
    Saved(Edit),
    /// The hits are displayed directly, or looked up by ID.
    List,
    ListRows(Vec<Document>),
    Scan,
    /// The rows are compared with these documents.
    Repair(Vec<Document>),
    /// The hits are displayed, but need not include the last save.
    ListEarlier,
}

/// Request numbering, from 1, and the continuation of each pending request.
#[derive(Clone, Default, Serialize)]
struct Awaited {
    sent: u32,
    then: SortedMap<u32, Then>,
}

impl Awaited {
    fn add(&mut self, then: Then) -> u32 {
        self.sent += 1;
        self.then.insert(self.sent, then);
        self.sent
    }
}

#[derive(Clone, Serialize)]
pub struct Application {
    #[serde(skip)]
    pub(super) settings: Settings,
    /// The index of its next action in the workload.
    next: u32,
    products: Products,
    statements: Awaited,
    writes: Awaited,
    reads: Awaited,
    /// The last product that it reported as saved.
    saved: Option<Product>,
    /// The result of a search that started after that save.
    list: Option<Vec<Document>>,
    /// Only a sandbox also shows a search that started before that save.
    #[serde(skip)]
    is_list_earlier: bool,
    /// In a sandbox: the price changes so far, plus the numbers skipped after a restart.
    #[serde(skip)]
    edits: u32,
}

impl Application {
    /// The saved product, if the search result omits it or shows an older version.
    pub fn misses(&self) -> Option<Product> {
        let saved = self.saved?;
        let list = self.list.as_ref().filter(|_| !self.is_list_earlier)?;
        let is_shown = |shown: &Document| shown.product.id == saved.id && shown.product.version >= saved.version;
        (!list.iter().any(is_shown)).then_some(saved)
    }

    pub(super) fn saved(&self) -> Option<Product> {
        self.saved
    }

    /// Whether an edit has yet to reach the database or the index.
    pub(super) fn is_saving(&self) -> bool {
        let mut awaited = self.statements.then.values().chain(self.writes.then.values());
        awaited.any(|then| matches!(then, Then::Commit(..) | Then::Index(_) | Then::Saved(_)))
    }

    /// Whether its latest read is a search for the user, rather than for reconciliation.
    pub(super) fn is_searching(&self) -> bool {
        matches!(self.reads.then.get(&self.reads.sent), Some(Then::List))
    }

    pub fn list(&self) -> Option<&[Document]> {
        self.list.as_deref()
    }

    fn schedule(&self, turn: &mut Turn<Application>) {
        if let Some((at, _)) = self.settings.plan.actions(&self.settings).get(self.next as usize) {
            turn.set(Timer::Next, LocalTime::from_micros(at.as_micros()).since(turn.now()));
        }
    }

    fn act(&mut self, action: Action, turn: &mut Turn<Application>) {
        match action {
            Action::Edit(edit) => self.edit(edit, None, turn),
            Action::EditInVain(edit) => {
                let failing_write = Write::Update(Row::Product(Product::initial(1)), 0);
                self.edit(edit, Some(failing_write), turn);
            }
            Action::Script(edit) => {
                let writes = vec![timestamped(edit, turn.wall()).write()];
                self.query_database(Statement::Commit, Query::Transact(writes), Then::Nothing, turn);
            }
            Action::Search => self.read(Request::Search, Then::List, turn),
            Action::Fetch(id) => self.read(Request::Fetch(id), Then::Nothing, turn),
            Action::OpenPage(id) => {
                self.query_database(Statement::Page, Query::Get(Key::Product(id)), Then::Nothing, turn)
            }
            Action::Load => self.query_database(Statement::Scan, Query::Scan, Then::Repair(Vec::new()), turn),
        }
    }

    fn change_price(&mut self, turn: &mut Turn<Application>) {
        self.edits += 1;
        let first = Product::initial(1);
        let product = Product { version: first.version + self.edits, price: first.price + self.edits, ..first };
        self.edit(Edit::Save(product), None, turn);
    }

    /// Saves an edit using the configured strategy.
    fn edit(&mut self, edit: Edit, also: Option<Write<Row>>, turn: &mut Turn<Application>) {
        let edit = timestamped(edit, turn.wall());
        let mut writes: Vec<_> = [edit.write()].into_iter().chain(also).collect();
        let then = match self.settings.strategy {
            Strategy::Log => Then::Saved(edit),
            Strategy::Outbox => {
                writes.push(Write::Insert(Row::Outbox(edit)));
                Then::Saved(edit)
            }
            Strategy::TwoWrites => Then::Index(edit),
            Strategy::IndexFirst => {
                let changes = self.products.apply(edit);
                return self.index(changes, Then::Commit(edit, writes), turn);
            }
        };
        self.query_database(Statement::Commit, Query::Transact(writes), then, turn);
    }

    fn query_database(&mut self, statement: Statement, query: Query<Row>, then: Then, turn: &mut Turn<Application>) {
        let call = Call { number: self.statements.add(then), statement };
        turn.send_connected(DATABASE, Message::Store(store::Message::Request { call, query }));
    }

    fn read(&mut self, request: Request, then: Then, turn: &mut Turn<Application>) {
        let number = self.reads.add(then);
        turn.send(self.settings.copy(0), Message::Request { number, client: turn.me(), request });
    }

    /// Sends each change without retries, and continues when the last is acknowledged or times out.
    fn index(&mut self, changes: Vec<DocumentChange>, then: Then, turn: &mut Turn<Application>) {
        for (ordinal, change) in (1..).zip(&changes) {
            let number = self.writes.add(if ordinal == changes.len() { then.clone() } else { Then::Nothing });
            let request = Request::of(*change, &self.settings);
            turn.send(self.settings.copy(0), Message::Request { number, client: turn.me(), request });
            turn.set(Timer::Timeout(number), self.settings.write_timeout());
        }
    }

    fn write_ended(&mut self, number: u32, turn: &mut Turn<Application>) {
        match self.writes.then.remove(&number) {
            Some(Then::Commit(edit, writes)) => {
                self.query_database(Statement::Commit, Query::Transact(writes), Then::Saved(edit), turn);
            }
            Some(Then::Saved(edit)) => self.confirm_saved(edit, turn),
            _ => {}
        }
    }

    fn confirm_saved(&mut self, edit: Edit, turn: &mut Turn<Application>) {
        self.saved = None;
        self.list = None;
        let Edit::Save(product) = edit else { return };
        self.saved = Some(product);
        if self.settings.is_sandbox && !self.settings.lists_rows {
            let searches = self.reads.then.iter_mut().filter(|(_, then)| matches!(then, Then::List));
            searches.for_each(|(_, then)| *then = Then::ListEarlier);
        }
        for awaited in [&mut self.reads, &mut self.statements] {
            awaited.then.retain(|_, then| !matches!(then, Then::List | Then::ListRows(_)));
        }
        self.settings.plan.after_saving().iter().for_each(|action| self.act(action(product.id), turn));
    }

    fn on_hits(&mut self, number: u32, hits: Vec<Document>, turn: &mut Turn<Application>) {
        if self.settings.is_sandbox {
            // Searches have no timeout, so a later result ends the wait for a lost one.
            self.reads.then.retain(|other, then| *other >= number || matches!(then, Then::Scan));
        }

        match self.reads.then.remove(&number) {
            Some(Then::List) if self.settings.lists_rows => {
                self.query_database(Statement::List, Query::Scan, Then::ListRows(hits), turn);
            }
            Some(then @ (Then::List | Then::ListEarlier)) => {
                self.list = Some(hits);
                self.is_list_earlier = matches!(then, Then::ListEarlier);
            }
            // Rows are read after documents, so the rows are never staler.
            Some(Then::Scan) => self.query_database(Statement::Scan, Query::Scan, Then::Repair(hits), turn),
            _ => {}
        }
    }

    fn on_database_response(&mut self, number: u32, response: &Response<Row>, turn: &mut Turn<Application>) {
        match (self.statements.then.remove(&number), response) {
            (Some(Then::Index(edit)), Response::Committed) => {
                let changes = self.products.apply(edit);
                self.index(changes, Then::Saved(edit), turn);
            }
            (Some(Then::Saved(edit)), Response::Committed) => self.confirm_saved(edit, turn),
            (Some(Then::ListRows(hits)), Response::Rows(rows)) => {
                let products = Products::of(rows);
                self.list = Some(hits.iter().filter_map(|hit| products.document(hit.product.id)).collect());
            }
            (Some(Then::Repair(hits)), Response::Rows(rows)) => {
                self.index(Products::of(rows).differences(&hits), Then::Nothing, turn);
            }
            _ => {}
        }
    }
}

/// Sets `updated_at`.
fn timestamped(edit: Edit, now: WallTime) -> Edit {
    let updated_at = 1 + u32::try_from(now.as_micros() / 1_000_000).unwrap_or(0);
    match edit {
        Edit::Save(product) => Edit::Save(Product { updated_at, ..product }),
        Edit::Delete(product) => Edit::Delete(Product { updated_at, ..product }),
        Edit::Rename => edit,
    }
}

impl Role for Application {
    type Message = Message;
    type Timer = Timer;
    type Durable = Diskless;
    type Setup = Settings;

    /// Actions that were due while it was down are skipped.
    fn start(&settings: &Settings, turn: &mut Turn<Application>) -> Application {
        let is_past = |(at, _): &&(Span, Action)| at.as_micros() <= turn.now().as_micros();
        let skipped = if settings.is_sandbox { skipped_numbers(turn.now(), settings.latency) } else { 0 };
        let awaited = || Awaited { sent: skipped, ..Awaited::default() };

        let application = Application {
            settings,
            next: settings.plan.actions(&settings).iter().filter(is_past).count() as u32,
            products: Products::initial(&settings),
            statements: awaited(),
            writes: awaited(),
            reads: awaited(),
            saved: None,
            list: None,
            is_list_earlier: false,
            edits: skipped,
        };
        application.schedule(turn);
        application
    }

    fn receive(&mut self, _from: NodeId, message: &Message, turn: &mut Turn<Application>) {
        match message {
            Message::Store(store::Message::Response { call, response }) => {
                self.on_database_response(call.number, response, turn)
            }
            Message::Reply { number, reply: Reply::Hits(hits) } => self.on_hits(*number, hits.clone(), turn),
            Message::Reply { number, reply: Reply::Document(_) } => self.on_hits(*number, Vec::new(), turn),
            Message::Reply { number, .. } => {
                turn.cancel(Timer::Timeout(*number));
                self.write_ended(*number, turn);
            }
            _ => {}
        }
    }

    fn fire(&mut self, timer: &Timer, turn: &mut Turn<Application>) {
        if let Timer::Timeout(number) = timer {
            return self.write_ended(*number, turn);
        }
        if let Some(&(_, action)) = self.settings.plan.actions(&self.settings).get(self.next as usize) {
            self.next += 1;
            self.act(action, turn);
            self.schedule(turn);
        }
    }

    fn on_custom_fault(&mut self, key: &str, _arguments: &[u32], turn: &mut Turn<Application>) -> bool {
        match key {
            RECONCILE => self.read(Request::Search, Then::Scan, turn),
            _ if !self.settings.is_sandbox => return false,
            SAVE => self.change_price(turn),
            BURST => (0..BURST_SIZE).for_each(|_| self.change_price(turn)),
            SEARCH => self.act(Action::Search, turn),
            _ => return false,
        }
        true
    }

    /// A sandbox keeps running, so it must stop waiting for the statements that have failed.
    fn disconnected(&mut self, _peer: NodeId, _turn: &mut Turn<Application>) {
        if self.settings.is_sandbox {
            self.statements.then.clear();
        }
    }

    fn status(&self, _disk: &Diskless) -> NodeStatus {
        if [&self.statements, &self.writes, &self.reads].iter().any(|awaited| !awaited.then.is_empty()) {
            NodeStatus::new("Waiting", "等待响应", StatusKind::Waiting)
        } else {
            NodeStatus::new("Idle", "空闲", StatusKind::Idle)
        }
    }
}
