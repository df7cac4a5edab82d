//! The URL of the source code, which the front page and the manual link to. Only the person who builds the site knows it.

use crate::process::Outcome;
use std::env;

const VARIABLE: &str = "FAULTLINE_SOURCE";

/// The URL of the repository's root folder, without a final slash.
pub fn url() -> Outcome<Option<String>> {
    env::var(VARIABLE).ok().filter(|url| !url.is_empty()).map(|url| parse(&url)).transpose()
}

fn parse(url: &str) -> Outcome<String> {
    // Paths are appended to it, and it goes into an attribute unescaped.
    let is_plain =
        |rest: &&str| !rest.is_empty() && rest.chars().all(|it| it.is_alphanumeric() || "/-._~%:+@".contains(it));
    let url = url.trim_end_matches('/');
    let rest = url.strip_prefix("https://").or_else(|| url.strip_prefix("http://")).filter(is_plain).ok_or_else(|| {
        format!("{VARIABLE} is `{url}`. Give the URL of the source's root folder without a query, such as https://example.org/faultline/tree/main.")
    })?;
    // A repository's home page on these hosts has no files under it.
    Ok(match rest.split('/').collect::<Vec<_>>()[..] {
        ["github.com", _, _] => format!("{}/tree/HEAD", url.trim_end_matches(".git")),
        ["gitlab.com", _, _] => format!("{}/-/tree/HEAD", url.trim_end_matches(".git")),
        _ => url.to_owned(),
    })
}

#[cfg(test)]
mod tests {
    use super::parse;

    #[test]
    fn the_url_is_one_that_paths_can_be_appended_to() {
        assert_eq!(parse("https://example.org/a/").unwrap(), "https://example.org/a");
        assert_eq!(parse("https://github.com/a/b.git").unwrap(), "https://github.com/a/b/tree/HEAD");
        assert_eq!(parse("https://github.com/a/b/tree/v1").unwrap(), "https://github.com/a/b/tree/v1");
        for wrong in ["example.org", "https://", "javascript:a", "https://example.org/?a=b", "https://example.org/\"a"]
        {
            assert!(parse(wrong).unwrap_err().starts_with("FAULTLINE_SOURCE is"), "{wrong}");
        }
    }
}
