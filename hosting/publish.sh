#!/bin/sh
# Copies the build in DIST into the directory SITE, which must be empty or an earlier Raftglass site. Without VERSION, it
# replaces the build at the top level. With VERSION, it goes to v/VERSION and is never replaced, so that pages that embed
# it keep working. A file that no build wrote is never deleted or changed.
#
# usage: hosting/publish.sh DIST SITE [VERSION]
set -eu

fail() {
    echo "publish: $*" >&2
    exit 1
}

[ $# -ge 2 ] || fail "usage: hosting/publish.sh DIST SITE [VERSION]"
[ -f "$1/sw.js" ] || fail "$1 is not a Raftglass build; run: cargo xtask single-file"
[ -d "$2" ] || fail "$2 is not a directory"
dist=$(CDPATH='' cd -- "$1" && pwd)
site=$2
version=${3:-}
version=${version#v} # accept a tag such as v1.2.3
CDPATH='' cd -- "$site"

# Lists the files that this script has copied to the top level.
record=.raftglass-files

# Prints the relative path of each file in a directory, except those of git and of the published versions.
files_in() {
    (cd "$1" && find . -path ./.git -prune -o -path ./v -prune -o ! -type d -print) | sed 's|^\./||'
}

# Succeeds if one of the given files is the service worker of a build.
has_build() {
    grep -qs "raftglass-web.*': 'sha256-" "$@"
}

is_empty() {
    [ -z "$(find . -mindepth 1 -maxdepth 1 ! -name .git ! -name CNAME ! -name .nojekyll ! -name .DS_Store)" ]
}

# Prints the files at the top level that came from a build. A site without a record still has the build's own lists.
built_files() {
    if [ -f $record ]; then
        cat $record
    fi
    if has_build sw.js; then
        printf '%s\n' sw.js index.html raftglass.html
        sed -n "s/^ *'\(.*\)': 'sha256-.*/\1/p" sw.js
        grep -s '^manual/' manual/files.txt || true
        [ -f $record ] || files_in . | grep -E '^app-[0-9a-f]{16}/' || true
    fi
}

publish_version() {
    case $version in
        *[!0-9A-Za-z.+-]* | .*) fail "invalid version '$version': expected letters, digits, '.', '+' or '-', and no leading dot" ;;
    esac
    [ ! -e "v/$version" ] || fail "v/$version is already published and cannot be replaced; use a new version"
    mkdir -p v
    cp -R "$dist" "v/$version"
    cp "$work/old" $record
}

publish_top_level() {
    files_in "$dist" > "$work/new"
    grep -Fxv -f "$work/old" "$work/new" > "$work/added" || true
    while IFS= read -r file; do
        [ ! -e "$file" ] || cmp -s "$dist/$file" "$file" ||
            fail "$site/$file is not from an earlier build, and this build would replace it; move it away. Nothing was changed."
    done < "$work/added"

    # Keep the previous app-… directory, because cached pages still request files from it.
    previous=$(grep -so 'app-[0-9a-f]*' index.html | head -n 1)
    grep -Fxv -f "$work/new" "$work/old" | grep -v "^$previous/" > "$work/obsolete" || true

    # The record comes first, so that the next run can finish one that was interrupted.
    sort "$work/old" "$work/added" > $record
    cp -R "$dist/." .
    while IFS= read -r file; do
        rm -- "$file"
        rmdir -p -- "$(dirname -- "$file")" 2>/dev/null || true
    done < "$work/obsolete"
    sort "$work/old" "$work/added" | grep -Fxv -f "$work/obsolete" > $record
}

[ -f $record ] || has_build sw.js v/*/sw.js || is_empty ||
    fail "$site is neither empty nor an earlier Raftglass site; choose an empty directory. Nothing was changed."

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
trap 'exit 1' HUP INT TERM
built_files > "$work/built"
files_in . | grep -Fx -f "$work/built" | sort > "$work/old"

if [ -n "$version" ]; then
    publish_version
else
    publish_top_level
fi
touch .nojekyll # stops GitHub Pages from running Jekyll
