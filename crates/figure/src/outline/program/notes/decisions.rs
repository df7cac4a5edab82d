//! What a node decides, and why.

use crate::outline::Source;
use faultline_explanation::{Decision, Deed, Fact, Outcome};
use faultline_sim::trace::EventIndex;
use faultline_text::{Text, say};

impl Source<'_> {
    /// "Shop accepts it, because key 1 had not been marked as seen."
    pub(super) fn decision_note(self, event: EventIndex, decision: &Decision) -> Option<Text> {
        let words = self.words()?;
        let is_handler = self.handles_request(event);
        let is_idle = is_handler && !self.assigns(event) && !self.calls(event);
        let looked_up =
            if let [Fact::Member { item, is_in: false, .. }] = &decision.facts[..] { Some(&item.value) } else { None };

        let outcome = match &decision.outcome {
            Outcome::Does(Deed::Raises) if is_idle => Text::new("rejects the request", "拒绝了请求"),
            Outcome::Does(Deed::Stops) if is_idle => Text::new("ignores it", "忽略了它"),
            Outcome::Does(Deed::Adds(_, added)) if looked_up == Some(added) => {
                Text::new("treats it as new", "把它当作新的来处理")
            }
            Outcome::Does(Deed::Removes(place, item)) if decision.facts.iter().any(Fact::is_about_time) => {
                words.expiry(place, item)
            }
            Outcome::Does(deed) => self.action(event, deed)?,
            Outcome::GoesAhead if is_handler && self.assigns(event) => Text::new("accepts it", "接受了请求"),
            Outcome::Skips(Some(field)) if self.assigns(event) || self.calls(event) => {
                say!("leaves “{field}” unchanged", "没有修改 {field}")
            }
            Outcome::Skips(Some(field)) if self.activity(event)?.result_sources.iter().any(|it| it.field == *field) => {
                Text::new("returns its stored value", "返回了已保存的值")
            }
            Outcome::Skips(_) if is_handler => Text::new("ignores it", "忽略了它"),
            Outcome::Skips(_) => Text::new("changes nothing", "没有做任何修改"),
            Outcome::Selects(item) => {
                let item = words.value(item);
                say!("picks {item}", "选中了 {item}")
            }
            Outcome::FiltersOut(item) => {
                let item = words.value(item);
                say!("filters out entry {item}", "过滤掉了 {item}")
            }
            _ => Text::new("goes ahead", "继续执行"),
        };

        let name = self.name(self.node_of(event)?);
        let misled: Vec<Fact> = decision.facts.iter().filter(|fact| self.is_misled(event, fact)).cloned().collect();
        let grounds = words.grounds(if misled.is_empty() { &decision.facts } else { &misled });
        Some(say!("{name} {outcome}, because {grounds}.", "{name:#}{outcome:#}，因为当时{grounds:#}。"))
    }

    /// A handler that stores an argument accepts its request.
    pub fn action(self, event: EventIndex, deed: &Deed) -> Option<Text> {
        match deed {
            Deed::Sets(_, value) if self.carries(event, value) => Some(Text::new("accepts it", "接受了请求")),
            _ => Some(self.words()?.deed(deed)),
        }
    }
}
