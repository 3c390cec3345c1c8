//! The messages for files that cannot be read.
use crate::unpack::Unreadable;
use etcd_text::Language;

etcd_text::templates! {
    const BZIP2 = {
        en: "is packed with bzip2: unpack it with `bunzip2` first",
        zh: "是 bzip2 压缩文件：请先用 `bunzip2` 解压",
    };
    const ZSTD = {
        en: "is packed with zstd: unpack it with `unzstd` first",
        zh: "是 zstd 压缩文件：请先用 `unzstd` 解压",
    };
    const SEVEN_ZIP = {
        en: "is a 7z archive: unpack it first",
        zh: "是 7z 压缩包：请先解压",
    };
    const RAR = {
        en: "is a rar archive: unpack it first",
        zh: "是 rar 压缩包：请先解压",
    };
    const SYSTEMD_JOURNAL = {
        en: "is a journal of systemd: write it as text with `journalctl --file FILE > etcd.log`",
        zh: "是 systemd 的二进制日志：请用 `journalctl --file FILE > etcd.log` 转为文本",
    };
    const PDF = {
        en: "is a PDF: copy the lines as text",
        zh: "是 PDF：请以文本形式复制日志",
    };
    const IMAGE = {
        en: "is a picture: copy the lines as text",
        zh: "是图片：请以文本形式复制日志",
    };
    const MIXED_MEMBERS = {
        en: "mixes lines of several members without their names, so that they cannot be told apart: use a file for each member, or `kubectl logs --prefix`",
        zh: "混有多个成员的记录却没有它们的名称，无法区分：请为每个成员单独保存文件，或使用 `kubectl logs --prefix`",
    };
    const ENCRYPTED = {
        en: "is encrypted: unpack it first",
        zh: "已加密：请先解压",
    };
    const DAMAGED = {
        en: "is damaged, or was cut off while it was copied: copy it again",
        zh: "已损坏，或复制时被截断：请重新复制",
    };
}

impl Unreadable {
    /// Describes the problem and its solution. The text continues a sentence that begins with the
    /// file name.
    pub fn describe(self, language: Language) -> &'static str {
        let template = match self {
            Self::Bzip2 => BZIP2,
            Self::Zstd => ZSTD,
            Self::SevenZip => SEVEN_ZIP,
            Self::Rar => RAR,
            Self::SystemdJournal => SYSTEMD_JOURNAL,
            Self::Pdf => PDF,
            Self::Image => IMAGE,
            Self::MixedMembers => MIXED_MEMBERS,
            Self::Encrypted => ENCRYPTED,
            Self::Damaged => DAMAGED,
        };
        template.get(language)
    }
}
