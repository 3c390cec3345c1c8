//! The messages for files that cannot be read.
use crate::unpack::Unreadable;
use bilingual::Language;

bilingual::templates! {
    const BZIP2 = {
        en: "is compressed with bzip2: decompress it with `bunzip2` first",
        zh: "是 bzip2 压缩文件：请先用 `bunzip2` 解压",
    };
    const ZSTD = {
        en: "is compressed with zstd: decompress it with `unzstd` first",
        zh: "是 zstd 压缩文件：请先用 `unzstd` 解压",
    };
    const SEVEN_ZIP = {
        en: "is a 7z archive: extract it first",
        zh: "是 7z 压缩包：请先解压",
    };
    const RAR = {
        en: "is a RAR archive: extract it first",
        zh: "是 RAR 压缩包：请先解压",
    };
    const SYSTEMD_JOURNAL = {
        en: "is a binary systemd journal: convert it with `journalctl --file FILE > etcd.log`",
        zh: "是 systemd 的二进制日志：请用 `journalctl --file FILE > etcd.log` 转为文本",
    };
    const PDF = {
        en: "is a PDF: copy the lines as text",
        zh: "是 PDF：请以文本形式复制日志",
    };
    const IMAGE = {
        en: "is an image: copy the lines as text",
        zh: "是图片：请以文本形式复制日志",
    };
    const MIXED_MEMBERS = {
        en: "mixes lines from several members without naming them: use one file per member, or `kubectl logs --prefix`",
        zh: "混有多个成员的日志，且没有标明来源：请为每个成员单独保存文件，或使用 `kubectl logs --prefix`",
    };
    const ENCRYPTED = {
        en: "is encrypted: extract it first",
        zh: "已加密：请先解压",
    };
    const DAMAGED = {
        en: "is damaged, or was cut off while it was copied: copy it again",
        zh: "已损坏，或复制时被截断：请重新复制",
    };
    const TRUNCATED = {
        en: "was cut off while it was copied: copy it again",
        zh: "在复制时被截断：请重新复制",
    };
    const TRUNCATED_ARCHIVE = {
        en: "is the last file read from an archive that was cut off while it was copied, so lines or files might be missing: copy the archive again",
        zh: "是从压缩包中读到的最后一个文件。该压缩包在复制时被截断，可能缺少部分记录或文件：请重新复制压缩包",
    };
    const ZIP_METHOD = {
        en: "could not be read in full, because the zip archive uses an unsupported compression method: extract it first",
        zh: "无法完整读取，因为 zip 压缩包使用了不支持的压缩方法：请先解压",
    };
    const TOO_DEEP = {
        en: "has too many levels of nested compression: extract it first",
        zh: "的压缩嵌套层数过多：请先解压",
    };
    const TOO_MANY_ENTRIES = {
        en: "is where reading stopped, because the archive has too many files: extract the etcd logs from it first",
        zh: "之后的内容未读取，因为压缩包中的文件过多：请先从中解压出 etcd 日志",
    };
    const EXPORT_TOO_LARGE = {
        en: "is too large to read as a JSON or CSV export: export a shorter time range, or use the plain log files",
        zh: "作为 JSON 或 CSV 导出文件过大，无法读取：请导出更短的时间范围，或使用纯文本日志",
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
            Self::Truncated => TRUNCATED,
            Self::TruncatedArchive => TRUNCATED_ARCHIVE,
            Self::ZipMethod => ZIP_METHOD,
            Self::TooDeep => TOO_DEEP,
            Self::TooManyEntries => TOO_MANY_ENTRIES,
            Self::ExportTooLarge => EXPORT_TOO_LARGE,
        };
        template.get(language)
    }
}
