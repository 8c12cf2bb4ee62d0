//! Renders a page of `docs/` for the site.

use pulldown_cmark::{Event, Options, Parser, Tag, TagEnd, html};

/// Converts Markdown to HTML. The site has no other file of the repository, so a link to one becomes text, followed by the path
/// if it is another page of the manual.
pub fn to_html(markdown: &str) -> String {
    let mut target = None;
    let events = Parser::new_ext(markdown, Options::ENABLE_TABLES).filter_map(|event| match event {
        Event::Start(Tag::Link { dest_url, .. }) if !dest_url.contains(':') => {
            target = Some(dest_url);
            None
        }
        Event::End(TagEnd::Link) if let Some(target) = target.take() => {
            target.split_once(".md").map(|(page, _)| Event::Text(format!(" (docs/{page}.md)").into()))
        }
        other => Some(other),
    });
    let mut out = String::new();
    html::push_html(&mut out, events);
    crate::html::focusable(&out)
}

#[cfg(test)]
mod tests {
    #[test]
    fn only_links_to_other_sites_remain() {
        let html = super::to_html("[a](cli.md#serve) [b](../b.py) [c](https://example.org)");
        assert_eq!(html, "<p>a (docs/cli.md) b <a href=\"https://example.org\">c</a></p>\n");
    }
}
