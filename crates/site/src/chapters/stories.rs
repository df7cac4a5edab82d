//! The stages that narrate a run: the normal case, the guess and the cure.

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
        let told = self.steps(story, &html! {}, &self.say("What can go wrong?", "它会出什么错？"));
        self.stage(staged, &self.say("How it goes", "正常流程"), &told, &staged.bare(), story.steps[0].event)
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
            true => self.say("You were right. ", "你猜对了。"),
            false => {
                let right = &guess.options[guess.right];
                self.words(&say!("The answer is “{right}”. ", "正确答案是“{}”。", right.zh))
            }
        };
        let because = html! { p.because { b {} (self.words(&guess.because)) } };
        let told = html! {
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
                    span.muted { (self.say("Your guess", "你猜")) }
                    " "
                    span data-guess {}
                    " "
                    button.quiet data-again { (self.say("Guess again", "重猜")) }
                }
                (self.steps(&guess.story, &because, &self.say("How is it cured?", "怎么修？")))
            }
        };
        let title = self.say("What do you think?", "你猜会怎样？");
        self.stage(staged, &title, &told, &staged.bare(), guess.story.steps[0].event)
    }

    pub(super) fn cure(&self) -> Markup {
        let (cure, cured) = (&self.chapter.cure, &self.runs.cure);
        let variant = |staged: &Staged, event: EventIndex, words: &Text, is_cured: bool| {
            let link = Link { only: cured.bare().only, ..staged.bare() };
            html! {
                li {
                    button.button.held[is_cured].broken[!is_cured]
                        data-link=(link) data-step=(event + 1) aria-pressed=(is_cured) { (self.words(words)) }
                }
            }
        };
        let broken = self.chapter.guess.story.steps.last().map_or(0, |step| step.event);
        let end = cured.link.at.map_or_else(|| cured.run.story().decisive, |at| cured.run.trace.event_at(at));
        let told = html! {
            p { (self.words(&cure.words)) }
            ul.options {
                (variant(&self.runs.guess, broken, &cure.without, false))
                (variant(cured, end, &cure.with, true))
            }
            p {
                a.onward.small href=(self.address(&cured.link.clone().unframed().to_string())) {
                    (self.say("Open this run in the laboratory", "在实验室里打开这次运行"))
                }
            }
        };
        self.stage(cured, &self.words(&cure.title), &told, &cured.bare(), end)
    }
}
