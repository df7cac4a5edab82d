//! The stages that narrate a run: the normal case, the guess and the fix.

use super::options::shown_options;
use super::page::{Page, StageText};
use faultline_chapters::Step;
use faultline_check::Verdict;
use faultline_scenario::link::Link;
use faultline_text::{Text, say};
use maud::{Markup, html};

impl Page<'_> {
    pub(super) fn calm(&self) -> Markup {
        let staged = &self.runs.calm;
        let steps = self.chapter.calm.steps;
        let telling = html! {
            ol.steps { (self.captions(steps, &html! {})) }
            (self.step_bar(&self.say("What can go wrong?", "哪里会出错？")))
        };
        let text = StageText { title: self.say("Normal case", "正常流程"), telling, afterword: None };
        self.stage(staged, &text, &staged.bare(), steps[0].event)
    }

    /// A list item for each step. The `conclusion` follows the last caption.
    fn captions(&self, steps: &[Step], conclusion: &Markup) -> Markup {
        html! {
            @for (index, step) in steps.iter().enumerate() {
                @let button = step.button.as_ref().map_or_else(|| self.next_step(), |button| self.words(button));
                li data-step=(step.event + 1) data-button=(button) {
                    (self.words(&step.words))
                    @if index + 1 == steps.len() { (conclusion) }
                }
            }
        }
    }

    fn next_step(&self) -> String {
        self.say("Next step", "下一步")
    }

    /// The buttons that lead through the steps, and then `onward`.
    fn step_bar(&self, onward: &str) -> Markup {
        html! {
            p.go.scripted {
                button.button.first data-next=(onward) { (self.next_step()) }
                " "
                span.small.muted data-count {}
                button.quiet data-back { (self.say("Back", "上一步")) }
                span.unseen role="status" {}
            }
        }
    }

    pub(super) fn guess(&self) -> Markup {
        let staged = &self.runs.guess;
        let guess = &self.chapter.guess;
        let verdict = |index: usize| {
            if index == guess.right {
                self.say("Correct. ", "你猜对了。")
            } else {
                let right = &guess.options[guess.right];
                self.words(&say!("The answer is “{right}”. ", "正确答案是“{}”。", right.zh))
            }
        };
        let onward = if self.chapter.fix.is_trade_off {
            self.say("What is the alternative?", "另一种选择呢？")
        } else {
            self.say("How do you fix it?", "怎么解决？")
        };
        let because = html! { p.because { b {} (self.words(&guess.because)) } };
        let telling = html! {
            div.undecided {
                p.narration { (self.words(&guess.question)) }
                ul.options {
                    @for (index, option) in shown_options(self.chapter) {
                        li { button.button data-option=(index) data-verdict=(verdict(index)) { (self.words(option)) } }
                    }
                }
            }
            div.decided {
                ol.steps { (self.captions(guess.story.steps, &because)) }
                (self.step_bar(&onward))
            }
        };
        let guessed = html! {
            p.decided.guessed.small.scripted {
                span.muted { (self.say("Your guess", "你的猜测")) }
                " "
                span data-guess {}
                " "
                button.quiet data-again { (self.say("Guess again", "重新猜")) }
            }
        };
        let text =
            StageText {
                title: self.say("What do you think?", "你猜会怎样？"), telling, afterword: Some(guessed)
            };
        self.stage(staged, &text, &staged.bare(), guess.story.steps[0].event)
    }

    /// The place of the step that decides the guess: the first that shows the violation, or else the last.
    fn deciding_step(&self) -> usize {
        let steps = self.chapter.guess.story.steps;
        let violation = self.runs.guess.run.asked().and_then(|result| match result.verdict {
            Verdict::Violated { at, .. } => steps.iter().position(|step| step.event >= at),
            Verdict::Holds | Verdict::NotSeen | Verdict::NotYet { .. } => None,
        });
        violation.unwrap_or(steps.len() - 1)
    }

    pub(super) fn fix(&self) -> Markup {
        let fix = &self.chapter.fix;
        let fixed = &self.runs.fix;
        let guess = &self.runs.guess;
        let variant = |link: Link, words: &Text, is_fixed: bool| {
            let link = Link { only: fixed.bare().only, ..link };
            html! {
                li {
                    button.button.held[is_fixed && !fix.is_trade_off].broken[!is_fixed && !fix.is_trade_off]
                        data-link=(link) aria-pressed=(is_fixed) { (self.words(words)) }
                }
            }
        };
        let telling = html! {
            ul.options {
                (variant(guess.alternating_with(fixed), &fix.without, false))
                (variant(fixed.alternating_with(guess), &fix.with, true))
            }
            div.variant-steps {
                ol.steps.scripted data-opens=(self.deciding_step()) inert {
                    (self.captions(self.chapter.guess.story.steps, &html! {}))
                }
                ol.steps data-opens="0" { (self.captions(fix.steps, &html! {})) }
            }
            (self.step_bar(&self.say("Can it still go wrong?", "还会出错吗？")))
        };
        let summary = html! {
            p.summary { (self.words(&fix.words)) }
            p {
                a.onward.small href=(self.document.address(&fixed.after(guess).unframed().to_string())) {
                    (self.say("Compare both runs side by side", "并排对比两次运行"))
                }
            }
            p {
                a.onward.small href=(self.document.address(&fixed.link.clone().unframed().to_string())) {
                    (self.say("Open this run in the simulator", "在模拟器中打开这次运行"))
                }
            }
        };
        let text = StageText { title: self.words(&fix.title), telling, afterword: Some(summary) };
        self.stage(fixed, &text, &fixed.alternating_with(guess), fix.steps[0].event)
    }
}
