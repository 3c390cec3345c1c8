#!/bin/sh
# Fails unless TAG is `v` followed by the version in Cargo.toml.
#
# usage: hosting/check-tag.sh TAG
set -eu

version=$(sed -n '/^\[workspace\.package\]/,/^\[/s/^version = "\(.*\)"/\1/p' "$(dirname "$0")/../Cargo.toml")
if [ "${1:-}" != "v$version" ]; then
    echo "check-tag: expected v$version as in Cargo.toml, found '${1:-}'; change the version or the tag" >&2
    exit 1
fi
