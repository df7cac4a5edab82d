//! A chapter's document around its stages: the head, the answer, the follow-up questions and the footer.

use super::page::Page;
use crate::edition::alternates;
use crate::files::{CHAPTERS_FOLDER, FIRST_SHEET};
use faultline_chapters::{Chapter, FollowUp};
use faultline_index::subjects::{SHOP, numbered};
use faultline_picture::thumbnail::Thumbnail;
use maud::{DOCTYPE, Markup, PreEscaped, html};

const POLICY: &str = "default-src 'self'; img-src 'self' data:; object-src 'none'; base-uri 'none'; form-action 'none'";

/// A chapter's number on the front page.
fn number(chapter: &Chapter) -> usize {
    numbered().find(|(_, subject)| subject.chapter().as_deref() == Some(chapter.id)).map_or(0, |(number, _)| number)
}

impl Page<'_> {
    pub(super) fn document(&self, next: Option<&Chapter>, icon_and_worker: &Markup, base: Option<&str>) -> Markup {
        let Chapter { id, name, question, begins, table, answer, follow_ups, .. } = self.chapter;
        let (other_tag, other_path, other_name) = self.edition.other();
        html! {
            (DOCTYPE)
            html lang=(self.edition.tag) data-chapter=(id) {
                (self.head(icon_and_worker, base))
                body {
                    header.bar {
                        a.mark href=(self.edition.up()) { "Faultline" }
                        span.place { (number(self.chapter)) " " (self.words(name)) }
                        a.quiet href={ (self.edition.up()) "?search" } { (self.say("Search", "搜索")) }
                        button.quiet.scripted id="share" aria-live="polite"
                            data-copied=(self.say("Link copied", "链接已复制")) { (self.say("Share", "分享")) }
                        a.quiet href=(other_path) hreflang=(other_tag) { (other_name) }
                    }
                    main.page.chapter {
                        h1.question { (self.words(question)) }
                        p.prose.begins { (self.words(begins)) }
                        (self.shop_link())
                        (self.contents())
                        (self.calm())
                        (self.guess())
                        (self.fix())
                        @if let Some(table) = table { (self.table(table)) }
                        (self.search())
                        (self.task())
                        section.said id="answer" {
                            h2 { (self.say("Thirty-second answer", "三十秒讲清楚")) }
                            p.narration.prose { (self.words(answer)) }
                        }
                        section.said id="follow-ups" {
                            h2 { (self.say("Follow-up questions", "常见追问")) }
                            div {
                                @for (asked, thumbnail) in follow_ups.iter().zip(&self.runs.follow_ups) {
                                    (self.follow_up(asked, thumbnail))
                                }
                            }
                        }
                        (self.footer(next))
                        p.whole-chapter.small { a href="./" { (self.words(name)) " · Faultline" } }
                    }
                }
            }
        }
    }

    fn head(&self, icon_and_worker: &Markup, base: Option<&str>) -> Markup {
        let Chapter { id, name, question, answer, .. } = self.chapter;
        let up = self.edition.up();
        html! {
            head {
                meta charset="utf-8";
                meta http-equiv="Content-Security-Policy" content=(POLICY);
                meta name="viewport" content="width=device-width, initial-scale=1";
                meta name="color-scheme" content="light dark";
                title { (self.words(name)) " · Faultline" }
                meta name="description" content=(self.words(question));
                meta property="og:title" content=(self.words(question));
                meta property="og:description" content=(self.words(answer));
                meta property="og:type" content="article";
                @if let Some(base) = base {
                    @let english = format!("{base}{CHAPTERS_FOLDER}/{id}/");
                    link rel="canonical" href={ (english) (self.edition.under) };
                    (alternates(&english))
                }
                (icon_and_worker)
                link rel="stylesheet" href={ (up) (FIRST_SHEET) };
                link rel="stylesheet" href={ (up) "chapter/chapter.css" };
                script src={ (up) "chapter/first.js" } {}
                script src={ (up) "fault-line.js" } defer {}
                script src={ (up) "chapter/main.js" } type="module" {}
            }
        }
    }

    /// Links to the sections. They are named by kind, since their titles would give away the guess.
    fn contents(&self) -> Markup {
        let table = self.chapter.table.as_ref().map(|_| ("table", self.say("Compare", "对比")));
        let (guess, fix) = match self.chapter.cure.is_trade_off {
            true => (self.say("The partition", "网络分区"), self.say("The trade-off", "取舍")),
            false => (self.say("The failure", "故障"), self.say("The fix", "修复")),
        };
        let before = [("calm", self.say("Normal case", "正常流程")), ("guess", guess), ("cure", fix)];
        let after = [
            ("search", self.say("Counterexamples", "搜索反例")),
            ("task", self.say("Your turn", "轮到你了")),
            ("answer", self.say("Thirty-second answer", "三十秒讲清楚")),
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

    fn follow_up(&self, asked: &FollowUp, thumbnail: &Thumbnail) -> Markup {
        html! {
            details {
                summary { (self.words(&asked.question)) }
                @if let Some(heard) = &asked.often_heard {
                    dl {
                        dt { (self.say("Common answer", "常见回答")) }
                        dd.muted { (self.words(heard)) }
                        dt { (self.say("Better answer", "更好的回答")) }
                        dd { (self.words(&asked.better)) }
                    }
                } @else {
                    p.prose { (self.words(&asked.better)) }
                }
                p {
                    a.proof href=(self.address(&format!("1/{}", asked.run))) {
                        (PreEscaped(thumbnail.svg()))
                        (self.say("Watch the run", "查看运行过程"))
                    }
                }
            }
        }
    }

    /// A link to the shop, if this is the chapter of its subject.
    fn shop_link(&self) -> Markup {
        let is_shop = numbered().any(|(index, subject)| index == number(self.chapter) && subject.is_the_shop());
        html! {
            @if is_shop {
                p.following {
                    span { (self.say("Raise the load, find the bottleneck and scale it.", "加大流量，找到瓶颈，动手扩容。")) }
                    a.button href=(self.address(&format!("1/{SHOP}"))) {
                        (self.say("Open the shop simulator", "打开商店模拟器"))
                    }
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
                    a.button href=(self.address(&format!("1/{}", subject.answer()))) {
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
                (self.shop_link())
                (self.subjects_before_next_chapter())
                p.following {
                    @if let Some(next) = next {
                        span { b { (number(next)) " " (self.words(&next.name)) } br; (self.words(&next.question)) }
                        a.button.first href={ (up) (CHAPTERS_FOLDER) "/" (next.id) "/" (self.edition.under) } {
                            (self.say("Next chapter", "下一章"))
                        }
                    } @else {
                        a.button.first href=(up) { (self.say("All chapters", "全部章节")) }
                    }
                }
                details.scripted id="embed" {
                    summary { (self.say("Embed this chapter", "嵌入本章")) }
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
