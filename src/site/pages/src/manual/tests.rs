//! Tests of the manual's pages.

use super::*;
use std::{fs, path::PathBuf};

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../..")
}

fn sections(markdown: &str) -> Vec<Section> {
    markdown::sections(markdown, |link| if link == "a.md" { Ok("a.html".into()) } else { Err(link.into()) })
}

#[test]
fn the_index_lists_every_page_once() {
    let manual = Manual::load(&root()).unwrap();
    for folder in ["docs", "docs/reference"] {
        for entry in fs::read_dir(root().join(folder)).unwrap() {
            let file = format!("{folder}/{}", entry.unwrap().file_name().display());
            let count = manual.sources.iter().filter(|source| **source == file).count();
            assert_eq!(count, usize::from(file.ends_with(".md")), "{INDEX} needs one row for {file}");
        }
    }
}

#[test]
fn every_link_leads_to_a_page_and_a_heading() {
    let manual = Manual::load(&root()).unwrap();
    let pages = Vec::from_iter(manual.pages.iter().chain([&manual.index]));
    let mut checked = 0;
    for page in &pages {
        let links = page.sections.iter().flat_map(|section| section.html.split("<a href=\"").skip(1));
        for link in links.filter_map(|rest| rest.split('"').next()).filter(|link| !link.contains(':')) {
            let (file, anchor) = link.split_once('#').unwrap_or((link, ""));
            let address = if file.is_empty() { page.address.clone() } else { resolve(&page.address, file) };
            let mut sections = pages.iter().filter(|page| page.address == address).flat_map(|page| &page.sections);
            assert!(sections.any(|section| anchor.is_empty() || section.anchor == anchor), "{}: {link}", page.source);
            checked += 1;
        }
    }
    assert!(checked > pages.len());
}

#[test]
fn a_link_to_an_unpublished_file_becomes_its_path() {
    let html = &sections("[a](a.md) [b](b.py) [`c.py`](c.py) [d](https://example.org)")[0].html;
    assert_eq!(
        html,
        "<p><a href=\"a.html\">a</a> b (<code>b.py</code>) <code>c.py</code> <a href=\"https://example.org\">d</a></p>\n"
    );
}

#[test]
fn headings_get_githubs_anchors() {
    let page = sections("\u{feff}# The `ottla` command\r\n## `serve --data`\r\n## Limits\r\n### Limits\r\n");
    let anchors = Vec::from_iter(page.iter().map(|section| section.anchor.as_str()));
    assert_eq!(anchors, ["the-ottla-command", "serve---data", "limits", "limits-1"]);
}

#[test]
fn markup_stays_text_and_each_row_is_a_passage() {
    let page =
        sections("# A\n\n<!-- generated -->\n\nUse <ottla-lab>.\n\n| Key | Default |\n|---|---|\n| `acks` | all |\n");
    assert_eq!(page[0].passages, ["Use <ottla-lab>.", "acks · all"]);
    assert!(page[0].html.contains("&lt;ottla-lab&gt;") && !page[0].html.contains("generated"));
}
