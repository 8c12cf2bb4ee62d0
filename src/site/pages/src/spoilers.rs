//! Keeps the solutions of challenges out of static pages and search results, and identifies lessons whose text reveals a cause.

use ottla_prose::{Block, split_front_matter};

const VARIANT: u32 = 1;

/// Reduces a challenge to the objective, brief and requirements of its first variant. Other lessons are unchanged.
pub fn public_blocks(blocks: Vec<Block>) -> Vec<Block> {
    let Some(Block::Challenge(brief)) = blocks.last().cloned() else { return blocks };
    let public = blocks.into_iter().filter_map(|block| match block {
        Block::Objective(_) => Some(block),
        Block::Prose(html) => Some(Block::Prose(brief.fill_html(&html, VARIANT))),
        Block::Challenge(mut filled) => {
            for requirement in &mut filled.requirements {
                requirement.text = brief.fill(&requirement.text, VARIANT);
            }
            Some(Block::Challenge(filled))
        }
        _ => None,
    });
    public.collect()
}

/// Whether a lesson file asks the learner to find a cause that its later steps name.
pub fn conceals_cause(source: &str) -> bool {
    let header = split_front_matter(source).and_then(|(header, _)| toml::from_str::<toml::Table>(header).ok());
    header.is_some_and(|header| header.contains_key("conceal_until"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_challenge_keeps_only_the_brief_and_requirements_of_variant_1() {
        let table = "kind = 'build'\nrequirement = [{ text = 'Keep %{topic}' }]\nvalues = { topic = ['<a', 'b'] }";
        let mut blocks = vec![Block::Prose("Fix %{topic}".into()), Block::Summary("The cause".into())];
        assert_eq!(public_blocks(blocks.clone()), blocks);
        blocks.push(Block::Challenge(toml::from_str(table).unwrap()));
        let public = public_blocks(blocks);
        let [Block::Prose(html), Block::Challenge(brief)] = &public[..] else { panic!("{public:?}") };
        assert_eq!(html, "Fix &lt;a");
        assert_eq!(brief.requirements[0].text, "Keep <a");
    }

    #[test]
    fn conceal_until_counts_only_in_the_header() {
        assert!(conceals_cause("+++\nconceal_until = 'found'\n+++\n"));
        assert!(!conceals_cause("+++\nid = 'a'\n+++\nconceal_until = 'found'\n"));
    }
}
