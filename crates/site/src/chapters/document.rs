//! A chapter's document around its stages: the head, the answer, the follow-up questions and the footer.

use super::page::Page;
use crate::document::Metadata;
use crate::edition::Edition;
use crate::failure::Failure;
use crate::files::CHAPTERS_FOLDER;
use crate::prose::bullets;
use crate::{course, interview};
use faultline_chapters::{Chapter, FollowUp};
use faultline_index::front::{CHECK_SQL, SQL_INVITATION};
use faultline_index::lookup::{ANSWER_ANCHOR, follow_up_anchor};
use faultline_index::subjects::{SHOP, numbered};
use faultline_picture::thumbnail::Thumbnail;
use faultline_state::address::SQL;
use faultline_state::live::words::OPEN_SANDBOX;
use maud::{DOCTYPE, Markup, PreEscaped, html};

/// A chapter's number on the front page.
fn number(chapter: &Chapter) -> usize {
    numbered().find(|(_, subject)| subject.chapter().as_deref() == Some(chapter.id)).map_or(0, |(number, _)| number)
}

/// The answer to a follow-up question. It may reply to a misconception, which therefore comes first.
pub(crate) fn better_answer(asked: &FollowUp, edition: Edition) -> Markup {
    html! {
        @if let Some(heard) = &asked.often_heard {
            dl {
                dt { (edition.say("Common misconception", "常见误区")) }
                dd.muted { (edition.words(heard)) }
                dt { (edition.say("Correct answer", "正确回答")) }
                dd { (edition.words(&asked.better)) }
            }
        } @else {
            p.prose { (edition.words(&asked.better)) }
        }
    }
}

impl Page<'_> {
    pub(super) fn html(&self, next: Option<&Chapter>) -> Result<Markup, Failure> {
        let Chapter { id, name, question, begins, table, answer, follow_ups, .. } = self.chapter;
        let metadata = Metadata { title: name, description: question, preview_title: question, preview: answer };
        let script = html! { script src={ (self.edition.up()) "chapter/main.js" } type="module" {} };
        let actions = html! {
            button.button.scripted id="share" aria-live="polite"
                data-copied=(self.say("Link copied", "链接已复制")) { (self.say("Share", "分享")) }
        };
        Ok(html! {
            (DOCTYPE)
            html lang=(self.edition.tag) data-chapter=(id) {
                (self.document.head(&metadata, &script)?)
                body {
                    (self.document.bar(&actions))
                    main.page.chapter {
                        p.chapter-name.small.muted { (self.words(name)) }
                        h1.question { (self.words(question)) }
                        p.prose.begins { (self.words(begins)) }
                        (self.playable_link().unwrap_or_default())
                        (self.sql_link())
                        (self.contents())
                        (self.calm())
                        (self.guess())
                        (self.fix())
                        @if let Some(table) = table { (self.table(table)) }
                        (self.search())
                        (self.task())
                        section.said id=(ANSWER_ANCHOR) {
                            h2 { (self.say("Thirty-second answer", "三十秒讲清楚")) }
                            (bullets(&self.words(answer)))
                            @for table in &self.runs.alternatives { (table.html(&self.document)) }
                        }
                        section.said id="follow-ups" {
                            h2 { (self.say("Follow-up questions", "常见追问")) }
                            div {
                                @for (number, (asked, thumbnail)) in (1..).zip(follow_ups.iter().zip(&self.runs.follow_ups)) {
                                    (self.follow_up(number, asked, thumbnail))
                                }
                            }
                        }
                        (self.footer(next))
                        p.whole-chapter.small { a href="./" { (self.words(name)) " · Faultline" } }
                    }
                }
            }
        })
    }

    /// Links to the sections. They are named by kind, since their titles would give away the guess.
    fn contents(&self) -> Markup {
        let table = self.chapter.table.as_ref().map(|_| ("table", self.say("Compare", "对比")));
        let (guess, fix) = if self.chapter.fix.is_trade_off {
            (self.say("The partition", "网络分区"), self.say("The trade-off", "取舍"))
        } else {
            (self.say("The failure", "故障"), self.say("The fix", "修复"))
        };
        let answer = ("answer", self.say("Thirty-second answer", "三十秒讲清楚"));
        let before = [answer, ("calm", self.say("Normal case", "正常流程")), ("guess", guess), ("cure", fix)];
        let after = [
            ("search", self.say("Counterexamples", "搜索反例")),
            ("task", self.say("Your turn", "轮到你了")),
            ("follow-ups", self.say("Follow-up questions", "常见追问")),
        ];
        html! {
            nav.chapter-contents aria-label=(self.say("Contents", "目录")) {
                @for (id, name) in before.into_iter().chain(table).chain(after) {
                    a href={ "#" (id) } { (name) }
                }
            }
        }
    }

    fn follow_up(&self, number: usize, asked: &FollowUp, thumbnail: &Thumbnail) -> Markup {
        html! {
            details id=(follow_up_anchor(number)) {
                summary { (self.words(&asked.question)) }
                (better_answer(asked, self.edition))
                p {
                    a.proof href=(self.document.address(&format!("1/{}", asked.run))) {
                        (PreEscaped(thumbnail.svg()))
                        (self.say("Watch the run", "查看运行过程"))
                    }
                }
            }
        }
    }

    /// A link to the subject's sandbox, or to the shop.
    fn playable_link(&self) -> Option<Markup> {
        let (_, subject) = numbered().find(|(index, _)| *index == number(self.chapter))?;
        let (id, invitation, name) = if subject.is_the_shop() {
            let invitation =
                self.say("Raise the load, find the bottleneck and scale it.", "加大流量，找到瓶颈，动手扩容。");
            (SHOP, invitation, self.say("Open the shop simulator", "打开商店模拟器"))
        } else {
            let invitation = self.say("Send requests and crash nodes yourself.", "亲手发请求、让节点宕机。");
            (subject.sandbox?, invitation, self.words(&OPEN_SANDBOX))
        };

        Some(html! {
            p.following {
                span { (invitation) }
                a.button href=(self.document.address(&format!("1/{id}"))) { (name) }
            }
        })
    }

    /// A link to the SQL page, in a chapter about a database.
    fn sql_link(&self) -> Markup {
        let has_database = self.runs.searched.protocol.source().is_some_and(|source| source.has_database());
        html! {
            @if has_database {
                p.following {
                    span { (self.words(&SQL_INVITATION)) }
                    a.button href=(self.document.address(SQL)) { (self.words(&CHECK_SQL)) }
                }
            }
        }
    }

    /// The front page's rows between this chapter and the next. They have no chapter, so they open in the app.
    fn subjects_before_next_chapter(&self) -> Markup {
        let later = numbered().skip(number(self.chapter));
        html! {
            @for (number, subject) in later.take_while(|(_, subject)| subject.chapter().is_none()) {
                p.following {
                    span { b { (number) " " (self.words(&subject.name)) } br; (self.words(&subject.question)) }
                    a.button href=(self.document.address(&format!("1/{}", subject.answer()))) {
                        (self.say("Open in the simulator", "在模拟器中打开"))
                    }
                }
            }
        }
    }

    /// What follows on the front page, up to the next chapter, and the embed code for a post.
    fn footer(&self, next: Option<&Chapter>) -> Markup {
        let up = self.edition.up();
        html! {
            footer {
                (course::exercises_of(self.chapter.id, &self.document))
                (interview::way_back(self.chapter.id, &self.document))
                (self.playable_link().unwrap_or_default())
                (self.sql_link())
                (interview::next_stops(self.chapter.id, &self.document))
                div data-in-topic-order { (self.subjects_before_next_chapter()) }
                p.following data-in-topic-order {
                    @if let Some(next) = next {
                        span { b { (number(next)) " " (self.words(&next.name)) } br; (self.words(&next.question)) }
                        a.button.first href={ (up) (CHAPTERS_FOLDER) "/" (next.id) "/" (self.edition.under) } {
                            (self.say("Next chapter", "下一个专题"))
                        }
                    } @else {
                        a.button.first href=(up) { (self.say("All chapters", "全部专题")) }
                    }
                }
                details.scripted id="embed" {
                    summary { (self.say("Embed this chapter", "嵌入本专题")) }
                    select.field aria-label=(self.say("Section to embed", "嵌入范围")) {
                        option value="" { (self.say("The whole chapter", "整章")) }
                    }
                    " "
                    textarea.field.notation readonly aria-label="HTML" {}
                }
            }
        }
    }
}
