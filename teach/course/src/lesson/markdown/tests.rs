//! Tests that Markdown is read as CommonMark reads it, or that its line is named.
use super::*;
use proptest::prelude::*;
use test_support::sweep;

fn parse_source(source: &str) -> (Vec<Block>, Vec<Finding>) {
    let mut findings = Vec::new();
    let blocks = parse_blocks(source, 10, &mut findings);
    (blocks, findings)
}

#[test]
fn paragraphs_lists_and_code_are_parsed() {
    let (blocks, problems) = parse_source(
        "One *two* **three** `four` [five](six.md).\n\n- a\n- b `c`\n\n```\ncode\n```\n",
    );
    assert_eq!(problems, []);
    let text = |text: &str| Inline::Text(text.to_owned());
    assert_eq!(
        blocks,
        [
            Block::Paragraph(vec![
                text("One "),
                Inline::Emphasis("two".to_owned()),
                text(" "),
                Inline::Strong("three".to_owned()),
                text(" "),
                Inline::Code("four".to_owned()),
                text(" "),
                Inline::Link { text: "five".to_owned(), to: "six.md".to_owned() },
                text("."),
            ]),
            Block::List {
                numbered: false,
                items: vec![vec![text("a")], vec![text("b "), Inline::Code("c".to_owned())]],
            },
            Block::Code("code\n".to_owned()),
        ]
    );
    assert_eq!(word_count(&blocks), 9);
}

#[test]
fn chinese_is_counted_by_characters() {
    let (blocks, _) = parse_source("领导者 n1 提交 x=1。");
    assert_eq!(word_count(&blocks), 8);
}

/// Returns the blocks as HTML without escaping.
fn html(blocks: &[Block]) -> String {
    let inline = |inline: &Inline| match inline {
        Inline::Text(text) => text.clone(),
        Inline::Emphasis(text) => format!("<em>{text}</em>"),
        Inline::Strong(text) => format!("<b>{text}</b>"),
        Inline::Code(text) => format!("<code>{text}</code>"),
        Inline::Link { text, to } => format!("<a {to}>{text}</a>"),
    };
    let line = |inlines: &Vec<Inline>| inlines.iter().map(inline).collect::<String>();
    let block = |block: &Block| match block {
        Block::Paragraph(inlines) => format!("<p>{}", line(inlines)),
        Block::Code(code) => format!("<pre>{code}"),
        Block::List { numbered, items } => {
            let items: Vec<_> = items.iter().map(line).collect();
            let tag = if *numbered { "ol" } else { "ul" };
            format!("<{tag}>{}", items.join("|"))
        }
    };
    blocks.iter().map(block).collect()
}

#[test]
fn supported_markdown_is_read_as_commonmark_reads_it() {
    for (source, expected) in [
        ("See [1] and [it](x.pdf).", "<p>See [1] and <a x.pdf>it</a>."),
        ("([R](/R_(algorithm)))", "<p>(<a /R_(algorithm)>R</a>)"),
        ("[a [b]](<c d>)", "<p><a c d>a [b]</a>"),
        ("[a](?path=01:b&amp;c)", "<p><a ?path=01:b&c>a</a>"),
        ("<https://a.test>", "<p><a https://a.test>https://a.test</a>"),
        ("_a_ __b__ max_in_flight", "<p><em>a</em> <b>b</b> max_in_flight"),
        ("2 * 3 *4 * 5", "<p>2 * 3 *4 * 5"),
        ("**a*", "<p>*<em>a</em>"),
        ("**任期**（term），_甲_。", "<p><b>任期</b>（term），<em>甲</em>。"),
        (r"\*a\* \<b> \d", r"<p>*a* <b> \d"),
        ("&amp; &#x4e2d;&#33; &#0; a && b", "<p>& 中! \u{fffd} a && b"),
        ("`` a`*b* `` **`c` d**", "<p><code>a`*b*</code> <b>`c` d</b>"),
        ("a \n  b  \nc\\\nd", "<p>a b\nc\nd"),
        ("* one\n* two", "<ul>one|two"),
        ("a\n+ b\nc\n\n+ d\n- e", "<p>a<ul>b c|d<ul>e"),
        ("1) a\n\n1) b\n\nc\n2. d", "<ol>a|b<p>c 2. d"),
        ("#1 and 1 < 2", "<p>#1 and 1 < 2"),
        (" ~~~~ go\n  a\n~~~\n~~~~\nb", "<pre> a\n~~~\n<p>b"),
        ("```a``` b", "<p><code>a</code> b"),
    ] {
        let (blocks, findings) = parse_source(source);
        assert_eq!((&*html(&blocks), findings), (expected, vec![]), "{source}");
    }
}

#[test]
fn unsupported_markdown_is_shown_and_reported_with_its_line() {
    use Unsupported as U;
    for (source, unsupported, shown) in [
        ("a\nPress <Enter>", U::Html, "<p>a Press <Enter>"),
        ("- a\n  中<b>", U::Html, "<ul>a 中<b>"),
        ("a\n<script\nx", U::Html, "<p>a <script x"),
        ("a\n![p](x.png)", U::Image, "<p>a ![p](x.png)"),
        ("a\n[x](javascript:f())", U::LinkTarget, "<p>a [x](javascript:f())"),
        ("a\n[x](data&#58;y)", U::LinkTarget, "<p>a [x](data:y)"),
        ("a\n[x](//elsewhere/y)", U::LinkTarget, "<p>a [x](//elsewhere/y)"),
        ("a\n[x](y 'z')", U::LinkTitle, "<p>a <a y>x</a>"),
        ("\n[1]: x.pdf", U::LinkDefinition, "<p>[1]: x.pdf"),
        ("a\n> b", U::Block, "<p>a > b"),
        ("a\n#### b", U::Block, "<p>a #### b"),
        ("a\n==", U::Block, "<p>a =="),
        ("\n* * *", U::Block, "<p>* * *"),
        ("-\n      a", U::IndentedCode, "<ul>a"),
        ("\n    a", U::IndentedCode, "<p>a"),
        ("\n```\na", U::UnclosedFence, "<pre>a\n"),
        ("```\n```text\na", U::TextAfterFence, "<pre><p>a"),
        ("- a\n  - b", U::NestedBlock, "<ul>a|b"),
        ("\n3. a", U::ListStart, "<ol>a"),
        ("a\n&aleph;", U::Entity, "<p>a &aleph;"),
        ("a\n**b [c](d)**", U::NestedSpan, "<p>a <b>b </b><a d>c</a>"),
        ("\n**提交。**然后", U::EmphasisAtPunctuation, "<p><b>提交。</b>然后"),
    ] {
        let (blocks, mut findings) = parse_source(source);
        findings.dedup();
        assert_eq!(findings, [(11, unsupported)], "{source}");
        assert_eq!(html(&blocks), shown, "{source}");
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(sweep::cases(2_000)))]

    #[test]
    fn any_text_is_parsed_and_findings_are_within_it(
        source in "([-*_`~<>!&#;:'()\\[\\]\\\\ \t\na1.中，]|\\]\\(|\n  |- ){0,24}"
    ) {
        let lines = 10..10 + source.lines().count();
        let (_, findings) = parse_source(&source);
        prop_assert!(findings.iter().all(|(line, _)| lines.contains(line)));
    }
}
