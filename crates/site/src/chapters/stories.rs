//! The stages that narrate a run: the normal case, the guess and the fix.

use super::page::Page;
use super::runs::Staged;
use faultline_chapters::Story;
use faultline_scenario::link::Link;
use faultline_sim::trace::EventIndex;
use faultline_text::{Text, say};
use maud::{Markup, html};

impl Page<'_> {
    pub(super) fn calm(&self) -> Markup {
        let (staged, story) = (&self.runs.calm, &self.chapter.calm);
        let content = self.steps(story, &html! {}, &self.say("What can go wrong?", "哪里会出错？"));
        self.stage(staged, &self.say("Normal case", "正常流程"), &content, &staged.bare(), story.steps[0].event)
    }

    /// The steps of a story, what goes `beneath` them, and the button that leads through them and then `onward`.
    fn steps(&self, story: &Story, beneath: &Markup, onward: &str) -> Markup {
        let next = self.say("Next step", "下一步");
        html! {
            ol.steps {
                @for step in story.steps.iter() {
                    @let button = step.button.as_ref().map_or_else(|| next.clone(), |button| self.words(button));
                    li data-step=(step.event + 1) data-button=(button) {
                        (self.words(&step.words))
                    }
                }
            }
            (beneath)
            p.go.scripted {
                button.button.first data-next=(onward) { (next) }
                " "
                span.small.muted data-count {}
                button.quiet data-back { (self.say("Back", "上一步")) }
                span.unseen role="status" {}
            }
        }
    }

    pub(super) fn guess(&self) -> Markup {
        let (staged, guess) = (&self.runs.guess, &self.chapter.guess);
        let verdict = |place: usize| match place == guess.right {
            true => self.say("Correct. ", "你猜对了。"),
            false => {
                let right = &guess.options[guess.right];
                self.words(&say!("The answer is “{right}”. ", "正确答案是“{}”。", right.zh))
            }
        };
        let onward = match self.chapter.cure.is_trade_off {
            true => self.say("What is the alternative?", "另一种选择呢？"),
            false => self.say("How do you fix it?", "怎么解决？"),
        };
        let because = html! { p.because { b {} (self.words(&guess.because)) } };
        let content = html! {
            div.undecided {
                p.narration { (self.words(&guess.question)) }
                ul.options {
                    @for (place, option) in guess.options.iter().enumerate() {
                        li { button.button data-verdict=(verdict(place)) { (self.words(option)) } }
                    }
                }
            }
            div.decided {
                p.guessed.small.scripted {
                    span.muted { (self.say("Your guess", "你的猜测")) }
                    " "
                    span data-guess {}
                    " "
                    button.quiet data-again { (self.say("Guess again", "重新猜")) }
                }
                (self.steps(&guess.story, &because, &onward))
            }
        };
        let title = self.say("What do you think?", "你猜会怎样？");
        self.stage(staged, &title, &content, &staged.bare(), guess.story.steps[0].event)
    }

    pub(super) fn cure(&self) -> Markup {
        let (cure, fixed) = (&self.chapter.cure, &self.runs.cure);
        let variant = |staged: &Staged, event: EventIndex, words: &Text, is_fixed: bool| {
            let link = Link { only: fixed.bare().only, ..staged.bare() };
            html! {
                li {
                    button.button.held[is_fixed && !cure.is_trade_off].broken[!is_fixed && !cure.is_trade_off]
                        data-link=(link) data-step=(event + 1) aria-pressed=(is_fixed) { (self.words(words)) }
                }
            }
        };
        let broken = self.chapter.guess.story.steps.last().map_or(0, |step| step.event);
        let end = fixed.link.at.map_or_else(|| fixed.run.story().decisive, |at| fixed.run.trace.event_at(at));
        let content = html! {
            p { (self.words(&cure.words)) }
            ul.options {
                (variant(&self.runs.guess, broken, &cure.without, false))
                (variant(fixed, end, &cure.with, true))
            }
            p {
                a.onward.small href=(self.address(&fixed.link.clone().unframed().to_string())) {
                    (self.say("Open this run in the simulator", "在模拟器中打开这次运行"))
                }
            }
        };
        self.stage(fixed, &self.words(&cure.title), &content, &fixed.bare(), end)
    }
}
