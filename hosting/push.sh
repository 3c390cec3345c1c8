#!/bin/sh
# Commits the build in DIST to this repository's gh-pages branch and pushes it. If another job pushes first, this script
# retries on top of that job's commit. It creates no local branch or worktree.
#
# usage: hosting/push.sh DIST [VERSION]
set -eu

fail() {
    echo "push: $*" >&2
    exit 1
}

[ $# -ge 1 ] || fail "usage: hosting/push.sh DIST [VERSION]"
repository=$(git rev-parse --absolute-git-dir)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
trap 'exit 1' HUP INT TERM
site=$work/site

# Runs git on the site, with a separate index.
site_git() {
    GIT_INDEX_FILE=$work/index git -C "$site" --git-dir="$repository" --work-tree="$site" \
        -c user.name=pages -c user.email=pages@users.noreply.github.com "$@"
}

# Prints the commit of the remote branch, or nothing if the branch does not exist.
remote_commit() {
    line=$(git ls-remote origin refs/heads/gh-pages) || fail "cannot reach the remote origin; see git's message above"
    echo "$line" | cut -f 1
}

# Skip the history in a shallow clone, but do not make a full clone shallow.
depth=
[ "$(git rev-parse --is-shallow-repository)" = false ] || depth=--depth=1

for attempt in 1 2 3 4 5 6 7 8; do
    rm -rf "$site" "$work/index"
    mkdir "$site"
    parent=$(remote_commit)
    if [ -n "$parent" ]; then
        git fetch --quiet ${depth:+"$depth"} origin refs/heads/gh-pages
        parent=$(git rev-parse FETCH_HEAD)
        site_git read-tree --reset -u "$parent"
    fi
    "$(dirname "$0")/publish.sh" "$1" "$site" "${2:-}" || fail "the branch gh-pages was not changed"
    site_git add --all --force
    tree=$(site_git write-tree)
    commit=$(site_git commit-tree ${parent:+-p "$parent"} -m "publish ${2:-main} at $(git rev-parse HEAD)" "$tree")
    git push --quiet origin "$commit:refs/heads/gh-pages" && exit
    now=$(remote_commit)
    [ "$now" != "$parent" ] || fail "origin rejected the push to gh-pages; see git's message above"
    echo "push: gh-pages changed during attempt $attempt" >&2
    sleep "$attempt"
done
fail "gh-pages changed during every attempt; try again later"
