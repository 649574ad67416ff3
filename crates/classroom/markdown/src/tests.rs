use recraft_sim::codec;

use super::*;

fn outline(nodes: &[Node]) -> String {
    let of_node = |node: &Node| match node {
        Node::Text(text) => text.clone(),
        Node::Element { kind: ElementKind::Paragraph | ElementKind::Preformatted, children } => {
            outline(children)
        }
        Node::Element { kind: ElementKind::Link { url }, children } => {
            format!("{url}({})", outline(children))
        }
        Node::Element { kind, children } => format!("{kind:?}({})", outline(children)),
    };
    nodes.iter().map(of_node).collect()
}

fn read(text: &str) -> Document {
    parse(&[text.into()]).remove(0)
}

#[test]
fn ordinary_markdown_keeps_its_structure() {
    for (text, expected) in [
        ("- that of\n  the candidate", "BulletList(ListItem(that of the candidate))"),
        ("2. a\n   - b\n3. c", "NumberedList { start: 2 }(ListItem(aBulletList(ListItem(b)))ListItem(c))"),
        ("[a](HTTPS://x.example) <b@x.example>", "HTTPS://x.example(a) mailto:b@x.example(b@x.example)"),
        (
            "**选举：**节点选出**“领导者”**和，**任期**。",
            "Strong(选举：)节点选出Strong(“领导者”)和，Strong(任期)。",
        ),
        ("n1**“领导者”**n2，**`c`**是 `节**(e)`", "n1Strong(“领导者”)n2，Strong(Code(c))是 Code(节**(e))"),
        ("(**a**), **b**: `d**(e)`", "(Strong(a)), Strong(b): Code(d**(e))"),
        ("(n+1)**2 is less than (n+2)**2", "(n+1)**2 is less than (n+2)**2"),
        // Examples 380 and 392 of CommonMark.
        ("a**\"foo\"**", "a**\"foo\"**"),
        ("**(**foo)", "**(**foo)"),
        ("- 节点投\n  票，\n  **任期**\n  n1", "BulletList(ListItem(节点投票，Strong(任期) n1))"),
        ("选出\n“领导者”", "选出“领导者”"),
        ("리더\n선출", "리더 선출"),
        ("[1 1 2]: S1", "[1 1 2]: S1"),
        ("C_old and C_new cost $5 or $6, 1 < 2", "C_old and C_new cost $5 or $6, 1 < 2"),
    ] {
        let document = read(text);
        assert_eq!(outline(&document.nodes), expected);
        assert_eq!(document.unsupported, [], "{text}");
    }
}

#[test]
fn what_a_slide_cannot_show_stays_text_and_is_reported() {
    for (text, unsupported) in [
        ("![A *log*](https://x.example/a.png)", Unsupported::Picture),
        ("| a | b |\n| - | - |\n| 1 | 2 |", Unsupported::Table),
        ("$a_1 * b_2$ and $$c$$", Unsupported::Formula),
        ("a <b>b</b>", Unsupported::Html),
        ("<script>\nalert(1)\n</script>", Unsupported::Html),
        ("[^1]: Ongaro", Unsupported::Footnote),
        ("[a](javascript:alert(1)) <data:text/html,a> [b](notes.pdf) [c](//x.example)", Unsupported::Link),
    ] {
        let document = read(text);
        assert_eq!(outline(&document.nodes), text);
        assert_eq!(document.unsupported, [unsupported], "{text}");
    }
}

#[test]
fn a_link_can_be_defined_on_another_slide() {
    let documents = parse(&["[The paper][1]".into(), "[1]: https://x.example".into()]);
    assert_eq!(outline(&documents[0].nodes), "https://x.example(The paper)");
}

#[test]
fn nesting_has_a_limit() {
    for sign in ["> ", "1. "] {
        let document = read(&(sign.repeat(30_000) + "a"));
        assert_eq!(document.unsupported, [Unsupported::DeepNesting]);
        assert_eq!(codec::read_own(&codec::write(&document)), Ok(document));
    }
}
