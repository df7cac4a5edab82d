//! Derive macros for payload types (`Named`) and parameter choices (`Choices`).
//!
//! The first paragraph of an item's doc comment is its English text in the UI. An attribute gives its key in links and
//! its Chinese text. Each name is therefore declared once, and the docs cannot drift from the UI.

use proc_macro::TokenStream;
use proc_macro2::TokenStream as Code;
use quote::{quote, quote_spanned};
use syn::parse::{Parse, ParseStream};
use syn::spanned::Spanned;
use syn::{
    Attribute, Data, DeriveInput, Error, Expr, ExprLit, Fields, Ident, Lit, LitStr, Member, Meta, Result, Token,
};

/// A parsed naming attribute, such as `#[request("ask", "申请", "…")]`, with its doc paragraph.
struct Naming {
    /// The attribute's name.
    form: Ident,
    english: String,
    key: LitStr,
    /// The arrow label, which defaults to the key: `"votes" = "vote timeout"`.
    label: LitStr,
    chinese: LitStr,
    rest: Option<Expr>,
}

struct Arguments(LitStr, LitStr, LitStr, Option<Expr>);

impl Parse for Arguments {
    fn parse(input: ParseStream) -> Result<Self> {
        let key: LitStr = input.parse()?;
        let label = if input.parse::<Option<Token![=]>>()?.is_some() { input.parse()? } else { key.clone() };
        if input.is_empty() {
            return Err(input.error(format!("the Chinese for \"{}\" is missing", key.value())));
        }
        input.parse::<Token![,]>()?;
        let chinese = input.parse()?;
        let more = input.parse::<Option<Token![,]>>()?.is_some() && !input.is_empty();
        Ok(Arguments(key, label, chinese, if more { Some(input.parse()?) } else { None }))
    }
}

/// The paragraphs of a doc comment.
fn paragraphs(attributes: &[Attribute]) -> Vec<String> {
    let mut paragraphs = vec![String::new()];
    for attribute in attributes {
        let Meta::NameValue(pair) = &attribute.meta else { continue };
        let Expr::Lit(ExprLit { lit: Lit::Str(line), .. }) = &pair.value else { continue };
        if !pair.path.is_ident("doc") {
            continue;
        }
        match (line.value().trim(), paragraphs.last_mut()) {
            ("", _) => paragraphs.push(String::new()),
            (line, Some(paragraph)) if paragraph.is_empty() => paragraph.push_str(line),
            (line, Some(paragraph)) => *paragraph += &format!(" {line}"),
            (_, None) => {}
        }
    }
    paragraphs
}

/// Parses an item's naming attributes, and pairs each with one paragraph of its doc comment.
fn namings(of: &Ident, attributes: &[Attribute], forms: &[&str]) -> Result<Vec<Naming>> {
    let missing = |what: String| Error::new(of.span(), what);
    let mut paragraphs = paragraphs(attributes).into_iter();
    let is_naming = |attribute: &&Attribute| forms.iter().any(|form| attribute.path().is_ident(form));
    let all = attributes.iter().filter(is_naming).map(|attribute| {
        let english = paragraphs.next().filter(|english| !english.is_empty());
        let english =
            english.ok_or_else(|| missing(format!("`{of}` needs a doc comment: it is the English text in the UI")))?;
        let Arguments(key, label, chinese, rest) = attribute.parse_args()?;
        Ok(Naming { form: attribute.path().require_ident()?.clone(), english, key, label, chinese, rest })
    });
    let all = all.collect::<Result<Vec<Naming>>>()?;
    if all.is_empty() {
        return Err(missing(format!("`{of}` needs a naming attribute: `#[{}(\"key\", \"中文\", …)]`", forms[0])));
    }
    Ok(all)
}

const NAMING_ATTRIBUTES: [&str; 5] = ["word", "request", "commit", "abort", "decision"];

/// Implements `Named` for a message, record or timer type, and lists its glossary entries in `TERMS`.
///
/// - `#[request]`, `#[word]` (a response), `#[commit]` and `#[abort]` give the key, the Chinese and the tone.
/// - `#[decision]` takes its tone from the field `outcome`, which also selects among several attributes.
/// - `#[about(field)]` sets the subject, by default the first field. `#[about]` on a variant or enum means none.
/// - `#[kind("key")]` reuses a term that another type declares.
/// - `#[inner]` delegates to the variant's only field; `#[named_by(field)]` delegates only the kind and the tone.
#[proc_macro_derive(Named, attributes(word, request, commit, abort, decision, kind, inner, about, named_by))]
pub fn named(input: TokenStream) -> TokenStream {
    derived(input, |input| {
        let name = &input.ident;
        let mut arms = Arms::default();
        match &input.data {
            Data::Struct(data) => arms.add(name, quote!(#name), &input.attrs, &data.fields)?,
            Data::Enum(data) => {
                let about = input.attrs.iter().filter(|attribute| attribute.path().is_ident("about"));
                for variant in &data.variants {
                    let ident = &variant.ident;
                    let attributes: Vec<Attribute> = variant.attrs.iter().chain(about.clone()).cloned().collect();
                    arms.add(ident, quote!(#name::#ident), &attributes, &variant.fields)?;
                }
            }
            Data::Union(_) => return Err(Error::new(name.span(), "`Named` cannot be derived for a union")),
        }
        let Arms { kinds, subjects, tones, terms } = arms;
        let (generics, arguments, bounds) = input.generics.split_for_impl();
        Ok(quote! {
            impl #generics ::faultline_protocol::derived::Named for #name #arguments #bounds {
                fn kind(&self) -> &'static str { match self { #kinds } }
                fn subject(&self) -> ::faultline_protocol::derived::Subject { match self { #subjects } }
                fn tone(&self) -> ::faultline_protocol::derived::Tone { match self { #tones } }
            }
            impl #generics #name #arguments #bounds {
                /// The glossary entries of this type.
                pub const TERMS: &'static [::faultline_protocol::derived::Term] = &[#terms];
            }
        })
    })
}

/// The generated match arms and terms.
#[derive(Default)]
struct Arms {
    kinds: Code,
    subjects: Code,
    tones: Code,
    terms: Code,
}

impl Arms {
    fn add(&mut self, of: &Ident, path: Code, attributes: &[Attribute], fields: &Fields) -> Result<()> {
        let find = |name: &str| attributes.iter().find(|attribute| attribute.path().is_ident(name));
        let named = quote!(::faultline_protocol::derived::Named);
        let members: Vec<Member> = fields.members().collect();
        if find("inner").is_some() {
            let [inner] = &members[..] else {
                return Err(Error::new(of.span(), "`#[inner]` requires exactly one field"));
            };
            self.kinds.extend(quote!(#path { #inner: inner } => #named::kind(inner),));
            self.subjects.extend(quote!(#path { #inner: inner } => #named::subject(inner),));
            self.tones.extend(quote!(#path { #inner: inner } => #named::tone(inner),));
            return Ok(());
        }
        let about: Option<Member> = match find("about") {
            Some(attribute) if matches!(attribute.meta, Meta::Path(_)) => None,
            Some(attribute) => Some(attribute.parse_args()?),
            None => members.first().cloned(),
        };
        self.subjects.extend(match about {
            Some(member) => {
                let field = fields.iter().zip(&members).find(|(_, other)| **other == member);
                let span = field.map_or_else(|| member.span(), |(field, _)| field.ty.span());
                let subject = quote_spanned!(span=> ::faultline_protocol::derived::About::subject(about));
                quote!(#path { #member: about, .. } => #subject,)
            }
            None => quote!(#path { .. } => ::faultline_protocol::derived::Subject::NONE,),
        });
        if let Some(attribute) = find("named_by") {
            let member: Member = attribute.parse_args()?;
            self.kinds.extend(quote!(#path { #member: by, .. } => #named::kind(by),));
            self.tones.extend(quote!(#path { #member: by, .. } => #named::tone(by),));
            return Ok(());
        }
        let tone = |tone: Code| quote!(::faultline_protocol::derived::Tone::#tone);
        if let Some(attribute) = find("kind") {
            let key: LitStr = attribute.parse_args()?;
            let reply = tone(quote!(Reply));
            self.kinds.extend(quote!(#path { .. } => #key,));
            self.tones.extend(quote!(#path { .. } => #reply,));
            return Ok(());
        }
        let all = namings(of, attributes, &NAMING_ATTRIBUTES)?;
        let last = all.len() - 1;
        for (number, Naming { form, english, key, label, chinese, rest }) in all.into_iter().enumerate() {
            let outcome = quote!(::faultline_protocol::derived::Outcome);
            let (when, decided) = match form.to_string().as_str() {
                "request" => (quote!(_), quote!(Request)),
                "commit" => (quote!(Some(#outcome::Commit)), quote!(Decision(#outcome::Commit))),
                "abort" => (quote!(Some(#outcome::Abort)), quote!(Decision(#outcome::Abort))),
                "decision" => (quote!(_), quote!(Decision(*outcome))),
                _ => (quote!(None), quote!(Reply)),
            };
            let tone = tone(decided);
            // The last attribute is the fallback.
            if number < last {
                let guard = quote!(if matches!(::core::option::Option::<#outcome>::from(*outcome), #when));
                self.kinds.extend(quote!(#path { outcome, .. } #guard => #key,));
                self.tones.extend(quote!(#path { outcome, .. } #guard => #tone,));
            } else {
                let decides = if form == "decision" { quote!(outcome,) } else { quote!() };
                self.kinds.extend(quote!(#path { .. } => #key,));
                self.tones.extend(quote!(#path { #decides .. } => #tone,));
            }
            let gloss =
                rest.unwrap_or_else(|| Expr::Lit(ExprLit { attrs: Vec::new(), lit: Lit::Str(chinese.clone()) }));
            self.terms.extend(quote!(::faultline_protocol::derived::Term {
                kind: #key,
                label: ::faultline_protocol::derived::Text::new(#label, #chinese),
                gloss: ::faultline_protocol::derived::Text::new(#english, #gloss),
            },));
        }
        Ok(())
    }
}

/// Implements `Choices` for an enum whose first variant is the default. `#[mistake("key", "中文", PROPERTY)]` marks a
/// deliberate mistake that violates that property.
#[proc_macro_derive(Choices, attributes(word, mistake))]
pub fn choices(input: TokenStream) -> TokenStream {
    derived(input, |input| {
        let name = &input.ident;
        let Data::Enum(data) = &input.data else {
            return Err(Error::new(name.span(), "`Choices` can only be derived for an enum"));
        };
        let mut all = Code::new();
        let mut keys = Code::new();
        let mut of = Code::new();
        for variant in &data.variants {
            let ident = &variant.ident;
            let mut declared = namings(ident, &variant.attrs, &["word", "mistake"])?;
            let Naming { form, english, key, chinese, rest, .. } = declared.remove(0);
            let breaks = match (form == "mistake", rest) {
                (true, Some(property)) => quote!(::core::option::Option::Some(#property.id)),
                (true, None) => {
                    return Err(Error::new(form.span(), "a mistake must name the property that it violates"));
                }
                (false, _) => quote!(::core::option::Option::None),
            };
            all.extend(quote!(::faultline_protocol::derived::Choice {
                key: #key, name: ::faultline_protocol::derived::Text::new(#english, #chinese), breaks: #breaks,
            },));
            keys.extend(quote!(#name::#ident => #key,));
            of.extend(quote!(#key => #name::#ident,));
        }
        Ok(quote! {
            impl #name {
                /// The choice's key in links.
                pub const fn key(self) -> &'static str { match self { #keys } }
            }
            impl ::faultline_protocol::derived::Choices for #name {
                const ALL: &'static [::faultline_protocol::derived::Choice] = &[#all];
                fn of(key: &str) -> Self {
                    match key { #of _ => unreachable!("a value is one of its parameter's choices") }
                }
            }
        })
    })
}

fn derived(input: TokenStream, derive: impl FnOnce(&DeriveInput) -> Result<Code>) -> TokenStream {
    let input = syn::parse_macro_input!(input as DeriveInput);
    derive(&input).unwrap_or_else(Error::into_compile_error).into()
}
