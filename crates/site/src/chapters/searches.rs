//! The stages that the reader's browser computes: the table, the searches and the task.

use super::page::{Page, StageText};
use faultline_chapters::live::{Order, Outcome, PICTURES_MAX};
use faultline_chapters::{Search, Table};
use faultline_scenario::assumptions::statement;
use faultline_text::Text;
use maud::{Markup, html};

/// The element in which `static/chapter/worker.js` shows a result.
fn status() -> Markup {
    html! { div.outcome role="status" { p.headline {} p.detail.small.muted {} } }
}

fn json(order: &Order) -> String {
    serde_json::to_string(order).expect("an order is plain data")
}

fn without_pictures(search: Search) -> String {
    json(&Order::Search { search, draw_every: 0 })
}

impl Page<'_> {
    /// The container for a counterexample, with a link to it in the app.
    fn finding(&self) -> Markup {
        let open = self.say("Open this run in the simulator", "在模拟器中打开这次运行");
        html! { div.finding hidden { a.onward.small { (open) } } }
    }

    fn progress_bar(&self) -> Markup {
        html! { progress max="100" aria-label=(self.say("Search progress", "搜索进度")) hidden {} }
    }

    pub(super) fn table(&self, table: &Table) -> Markup {
        let [broken, held, press] = if table.is_of_runs() {
            [("occurs", "出现"), ("prevented", "不出现"), ("Select a cell to see its run.", "点任意一格，看这次运行。")]
        } else {
            [
                ("can happen", "会发生"),
                ("none found", "未发现"),
                ("Select a cell to see the fault search result for that case.", "点任意一格，看它的搜索结果。"),
            ]
        }
        .map(|(en, zh)| self.say(en, zh));
        let rows = html! {
            @for row in table.rows.iter() {
                tr {
                    th scope="row" { (self.words(&row.name)) }
                    @for (name, property) in table.columns.iter() {
                        td data-name=(self.words(name)) {
                            button.quiet.scripted data-order=(without_pictures(table.search(row, property))) disabled { "…" }
                            noscript { @if row.breaks.contains(property) { (broken) } @else { (held) } }
                        }
                    }
                }
            }
        };
        html! {
            section.wide[table.is_of_runs()] id="table" data-nodes=(self.runs.guess.run.topology.nodes.len()) {
                h2 { (self.words(&table.title)) }
                div {
                    p.prose { (self.words(&table.words)) " " span.scripted { (press) } }
                    table data-broken=(broken) data-unrefuted=(held) {
                        thead { tr { td {} @for (name, _) in table.columns.iter() { th scope="col" { (self.words(name)) } } } }
                        tbody { (rows) }
                    }
                }
                div.chosen.scripted { (status()) (self.finding()) }
            }
        }
    }

    pub(super) fn search(&self) -> Markup {
        let further = self.chapter.further.as_ref().zip(self.runs.further.as_ref());
        let each = self.say("Each thumbnail is one run that the search tried.", "每张缩略图对应搜索过程中的一次运行。");
        html! {
            section id="search" data-nodes=(self.runs.fix.run.topology.nodes.len()) {
                h2 { (self.say("Can it still go wrong?", "还会出错吗？")) }
                div.scripted { div.tried {} p.small.muted { (each) } (self.finding()) }
                div.telling {
                    (self.default_search())
                    @if let Some(((name, search), outcome)) = further { (self.searching(name, *search, outcome)) }
                    p {
                        a.onward.small href={ (self.document.address(self.chapter.search.run)) "&view=search" } {
                            (self.say("Search for other faults in the simulator", "在模拟器中搜索其他故障"))
                        }
                    }
                }
            }
        }
    }

    /// It takes seconds, so the build does not run it in advance.
    fn default_search(&self) -> Markup {
        let search = self.chapter.search;
        html! {
            div.searching data-order=(json(&Order::Search { search, draw_every: 1 })) {
                p.go.scripted { button.button.first { (self.say("Search for a counterexample", "搜索反例")) } }
                (self.progress_bar())
                (status())
                p.small.muted { (self.words(&statement(&self.runs.searched))) }
                noscript {
                    p { (self.say("The search needs JavaScript, or the command line:", "搜索需要 JavaScript，或使用命令行：")) }
                    p.small { code { "faultline explore '" (search.run) "' --property " (search.property) } }
                }
            }
        }
    }

    fn searching(&self, name: &Text, search: Search, outcome: &Outcome) -> Markup {
        // The search is deterministic, so its pictures can be spread evenly over it in advance.
        let order = Order::Search { search, draw_every: outcome.runs.div_ceil(PICTURES_MAX) };
        html! {
            div.searching data-order=(json(&order)) {
                p.go.scripted { button.button.first { (self.words(name)) } }
                (self.progress_bar())
                (status())
                noscript {
                    p { b { (self.words(name)) } }
                    p { (self.words(&outcome.headline)) }
                    p.small.muted { (self.words(&outcome.detail)) }
                }
            }
        }
    }

    pub(super) fn task(&self) -> Markup {
        let task = &self.chapter.task;
        let staged = &self.runs.task;
        let evaluate = Order::Check { task: task.search, barred: task.barred.to_vec(), link: "" };
        let point = self.say(
            "Or select a lifeline or an arrow and inject your own fault.",
            "也可以点击图中的生命线或箭头，自己注入故障。",
        );
        let send = self.say("Share your solution", "分享你的解法");
        let copied = self.say("Link copied", "链接已复制");
        let telling = html! {
            p.narration { (self.words(&task.asks)) }
            ul.options {
                @for (attempt, link) in task.attempts.iter().zip(&self.runs.attempts) {
                    li { button.button data-link=(link) aria-pressed="false" { (self.words(&attempt.name)) } }
                }
            }
            p.small.muted.scripted { (point) }
            div.judging data-order=(json(&evaluate)) { (status()) a.button data-copied=(copied) hidden { (send) } }
            details { summary { (self.say("Hint", "提示")) } p { (self.words(&task.hint)) } }
            p.scripted {
                button.quiet data-give-up data-order=(without_pictures(task.search)) {
                    (self.say("Find a solution for me", "自动求解"))
                }
            }
        };
        let text = StageText { title: self.say("Your turn", "轮到你了"), telling, afterword: None };
        self.stage(staged, &text, &staged.link, 0)
    }
}
