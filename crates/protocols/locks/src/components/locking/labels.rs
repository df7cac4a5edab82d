//! Message labels that all locks share: writes to the storage and requests to the token counter.

use super::cards::token;
use super::message::Message;
use super::narration::Event;
use super::recipe::Recipe;
use super::{Hold, counter, resource};
use faultline_protocol::prelude::*;
use faultline_sim::trace::Message as Sent;

/// How many earlier messages are searched for the request that a response answers.
const SEARCHED_MAX: usize = 256;

/// Labels a message of a lock service, given the request that it answers, if any.
pub type ServiceLabel<S> = fn(&S, Option<&S>, &EventContext) -> MessageLabel;

/// The label of any message of a lock with this recipe.
pub fn label<R: Recipe>(
    sent: &Sent,
    context: &EventContext,
    service: ServiceLabel<R::Service>,
) -> Option<MessageLabel> {
    Some(match sent.payload.get::<Message<R>>()? {
        Message::Service(message) => {
            let request = request(sent, context).and_then(|request| match request.payload.get::<Message<R>>()? {
                Message::Service(request) => Some(request),
                _ => None,
            });
            service(message, request, context)
        }
        Message::Counter(counter::Message::Draw { .. }) => MessageLabel::of(Text::new("get token", "取 token")),
        Message::Counter(counter::Message::Token { token: number, .. }) => MessageLabel::of(token(*number)),
        // In a sandbox, the confirmation's caption would at once replace that of the write.
        Message::Resource(message @ resource::Message::Accepted { hold }) => {
            let writer = Event::<R>::of(context).client_after(hold.client);
            let is_routine = writer.is_some_and(|client| client.recipe().is_sandbox());
            MessageLabel { is_routine, ..storage(message, context) }
        }
        Message::Resource(message) => storage(message, context),
    })
}

/// The last message in the opposite direction with the same number. It need not be the one delivered in this event: a
/// response may wait for an fsync, a replica or the end of a pause.
fn request<'a>(response: &Sent, context: &EventContext<'a>) -> Option<&'a Sent> {
    let messages = &context.trace.messages;
    let name = &response.name;
    let earlier = messages[..messages.partition_point(|message| message.sent < response.sent)].iter().rev();
    earlier.take(SEARCHED_MAX).find(|request| {
        (request.name.to, request.name.from, request.name.subject) == (name.from, name.to, name.subject)
    })
}

fn storage(message: &resource::Message, context: &EventContext) -> MessageLabel {
    let write = Text::new("write", "写入");
    match message {
        resource::Message::Write { token: Some(token), .. } => {
            MessageLabel::new(say!("write, token {token}", "写入，token {token}"), write)
        }
        resource::Message::Write { hold, token: None } => {
            let name = context.display_name(hold.client);
            MessageLabel::new(say!("write({name})", "写入（{}）", name.zh), write)
        }
        resource::Message::Accepted { .. } => MessageLabel::new(Text::new("accepted", "已接受"), Text::same("OK")),
        resource::Message::Refused { .. } => {
            MessageLabel::new(Text::new("stale token", "已拒绝：token 过旧"), Text::new("rejected", "已拒绝"))
        }
    }
}

/// A product's reply and what it means for the lock: "nil: taken".
pub fn explained(reply: &'static str, meaning: &Text) -> MessageLabel {
    MessageLabel::new(say!("{reply}: {meaning}", "{reply}：{}", meaning.zh), Text::same(reply))
}

/// A value read from the lock's key, shown as its owner.
pub fn owner(value: &str, context: &EventContext) -> Option<MessageLabel> {
    let band = super::cards::lock_band(context.display_name(Hold::of_token(value)?.client), None);
    Some(MessageLabel::new(band.label, band.short))
}
