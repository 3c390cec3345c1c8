//! Class lists in the code pages in which Excel saves CSV.
use super::FULL;
use crate::support::{TestDir, assert_like};
use encoding_rs::Encoding;

/// Asserts that the gradebook has the `names` unchanged, and that a warning names the encoding.
#[track_caller]
fn assert_read_as(label: &str, headings: &str, names: &[&str]) {
    let mut list = format!("{headings}\r\n");
    for (at, name) in names.iter().enumerate() {
        list += &format!("{name},s{at}@example.org,https://example.org/puzzle.html{FULL}\r\n");
    }
    let encoding = Encoding::for_label(label.as_bytes()).expect(label);
    let dir = TestDir::new(&format!("encodings-{label}-{}", names.len()));
    dir.write("a.csv", encoding.encode(&list).0);
    let printed = dir.exits(0, "check --links a.csv --gradebook moodle:7");
    let written = printed.out.lines().skip(1).filter_map(|line| line.split(',').next());
    assert_eq!(Vec::from_iter(written), names, "{}", printed.err);
    assert_like(&printed.err, &format!("…warning: …read as {label};…"));
}

#[test]
fn a_few_western_names_stay_in_windows_1252() {
    let names = ["Hélène", "Anaïs", "Gößmann", "Conceição", "Þórður", "Määttä", "D’Éon", "Mª Peña"];
    for names in names.chunks(1).chain(names.chunks(2)) {
        assert_read_as("Windows-1252", "Name,Email,Link", names);
    }
    assert_read_as("Windows-1252", "Nom,Courriel,Lien «\u{a0}n°1\u{a0}» • § 2", &["Hélène"]);
}

#[test]
fn other_scripts_are_detected_from_the_headings_or_from_three_names() {
    for (label, headings, names) in [
        ("GBK", "姓名,电子邮件,作业链接", ["张伟", "李娜", "王强"]),
        ("Big5", "姓名,電子郵件,連結", ["陳怡君", "林志豪", "張雅婷"]),
        ("Shift_JIS", "氏名,メール,リンク", ["山田太郎", "佐藤花子", "鈴木一郎"]),
        ("EUC-KR", "이름,이메일,링크", ["김민준", "이서연", "박지훈"]),
        ("Windows-1251", "Имя,Почта,Ссылка", ["Иван Петров", "Анна", "Юлия Ким"]),
    ] {
        assert_read_as(label, headings, &names[..1]);
        assert_read_as(label, "Name,Email,Link", &names);
    }
}

#[test]
fn three_names_tell_the_latin_code_pages_apart() {
    for (label, names) in [
        ("Windows-1250", ["Jiří Dvořák", "Kateřina Černá", "Tomáš Němec"]),
        ("Windows-1250", ["Gergő Szűcs", "Enikő Tóth", "Győző Kovács"]),
        ("Windows-1250", ["Ivan Kovačić", "Ana Petrović", "Đuro Babić"]),
        ("Windows-1250", ["Jan Wiśniewski", "Ewa Kamińska", "Paweł Dąbek"]),
        ("Windows-1250", ["Ştefan Bălan", "Mădălina Niţă", "Cătălin Popa"]),
        ("Windows-1254", ["Ayşe Yılmaz", "Çağla Doğan", "İbrahim Şahin"]),
        ("Windows-1257", ["Jānis Bērziņš", "Līga Kalniņa", "Šarūnas Žukauskas"]),
        ("Windows-1252", ["Hélène Lefèvre", "Niccolò Cantù", "Søren Kjær"]),
        ("Windows-1252", ["Sigurður Bøe", "Anaïs Çelik", "Jürgen"]),
        ("Windows-1252", ["Irène Bergère", "Thérèse Noël", "Mònica Peña"]),
    ] {
        assert_read_as(label, "Name,Email,Link", &names);
    }
}

#[test]
fn one_foreign_name_does_not_outvote_a_class() {
    let turkish = ["Ayşe Yılmaz", "İbrahim Şahin", "Çağla Doğan", "José García"];
    assert_read_as("Windows-1254", "Name,Email,Link", &turkish);
    let icelandic = ["Þórður Jónsson", "Þorsteinn", "Guðrún Ýr", "Sigríður", "Jane Doe"];
    assert_read_as("Windows-1252", "Name,Email,Link", &icelandic);
}
