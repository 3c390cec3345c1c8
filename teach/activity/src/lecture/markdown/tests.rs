use super::*;
use course::lesson::parse_markdown;

#[test]
fn text_that_only_looks_like_markup_stays_as_it_was_typed() {
    for text in [
        "Needs 2*f+1 nodes and 2*RTT",
        "n*m, (a+b)*(c+d), 2**8 and 2**n, a * b * c",
        "需要 2*节点数，即2*f",
        "next_index and match_index",
        "4) Commit\n5) Apply\n= 3",
        "Steps:\n1) Elect\n2) Commit",
        "01. Elect\n007. Commit",
        "&lt;, &#42; and &copy;",
        "# of nodes\n---\n> 3\n-1",
        "<b>log[i](x)</b> [a](javascript:x) [a](?lesson=01) [a](//example.org) [a](data:text/html,x)",
    ] {
        let blocks = read(text);
        assert_eq!(blocks, [TextBlock::plain(text.to_owned())]);
        assert_eq!(read(&write(&blocks)), blocks);
        let exported = parse_markdown(&Dialect::Export.write(&blocks));
        assert_eq!(exported, [Block::Paragraph(vec![Inline::Text(text.to_owned())])]);
    }
}

#[test]
fn gaps_and_indentation_keep_their_width() {
    for text in ["n1:   1 1  2", "if a  *  b:\n    commit", "  late\nearly", "https://a.example  b"]
    {
        let blocks = read(text);
        let exported = parse_markdown(&Dialect::Export.write(&blocks));
        for shown in [blocks[0].text(), exported[0].text()] {
            assert_eq!(shown.replace(|it: char| it != '\n' && it.is_whitespace(), " "), text);
            assert!(!shown.contains("  "), "a browser would collapse {shown:?}");
        }
    }
}

#[test]
fn deliberate_markup_keeps_working() {
    for source in [
        "One\n**two** <b>\n\n- [a](https://example.org/)\n- `b`\n\n```\nc\nd\n```",
        "**L**eader, *re*try, `2*f*g`, 已**提交**的*条目*",
        "0. Start\n1. Elect",
        "+ simple\n    - a\n    - b\n- one leader",
        "4. Commit\n    - a\n        - b\n5. Apply\n\n7. Reply",
    ] {
        assert_eq!(write(&read(source)), source);
    }
}

#[test]
fn an_export_reads_like_the_slide() {
    for (typed, exported) in [
        ("- a\n- b\nplain", "- a\n- b\n\nplain"),
        ("+ simple\n- one leader", "- \\+ simple\n- \\- one leader"),
        ("+ a\n+ b\n  * c", "- a\n- b\n    - c"),
        ("Then\n4. Commit\n7. Apply", "Then\n\n4. Commit\n\n7) Apply"),
        ("1. a\n1. b\n - c", "1. a\n2. b\n    - c"),
        ("# a\n---\n==", "\\# a  \n\\---  \n&#61;="),
        ("See https://example.org/_a_/b_c.", "See <https://example.org/_a_/b_c>."),
        ("*2*f+1* <i>", "*2\\*f+1* &#60;i\\>"),
        ("  ```go\n  a\n   b\n  ```", "```\na\n b\n```"),
        ("```选举\na\n``` Then", "选举\n\n```\na\n```\n\nThen"),
        ("~~~\n```\n<i>\n~~~", "````\n```\n<i>\n````"),
        ("[a](<https://example.org/ \\<i\\>>)", "[a](https://example.org/%20%3Ci%3E)"),
    ] {
        assert_eq!(Dialect::Export.write(&read(typed)), exported);
    }
}

#[test]
fn pasted_bullets_become_a_list_and_pasted_cells_become_columns() {
    for (pasted, meant) in [
        ("•\tElect\n\t◦ votes\n•Commit", "- Elect\n    - votes\n- Commit"),
        (
            "Then:\n\tMatch\tNext\n**n2**\t4\t5\nend",
            "Then:\n```\n    Match  Next\nn2  4      5\n```\nend",
        ),
        ("节点\ta\nn2\tb", "```\n节点    a\nn2\u{3000}\u{3000}  b\n```"),
    ] {
        assert_eq!(read(pasted), read(meant));
    }
}
