#!/usr/bin/env bash
# Records a real etcd cluster before and after a recovery procedure from etcd's operations guide.
#   tests/recordings/record-recovery.sh OUT PROCEDURE...
# Writes OUT/PROCEDURE/{before,after}/{logs,data}, the acknowledged keys (`acknowledged.txt`) and
# those that the recovery lost (`lost.txt`). Requires etcd and etcdctl 3.4, and curl. The members
# listen on 127.48.NET.0/24. NET and FLAGS can be set in the environment.
# The recoveries use no flag that the advice (`text/catalogues/src/procedure.rs`) omits.
# To try a different recovery by hand, source this file and call `resume OUT/PROCEDURE`.
NET=${NET:-0} FLAGS=${FLAGS:---logger=zap}
declare -A PID

# --- building blocks ------------------------------------------------------------------------------
peer() { echo "http://127.48.$NET.$1:22380"; }
client() { echo "http://127.48.$NET.$1:22379"; }
cluster() { local n list=; for n; do list+=",m$n=$(peer "$n")"; done; echo "${list#,}"; } # N...
start() { # N [flags]: the long election timeout avoids spurious elections on a busy machine
  local n=$1; shift
  etcd --name "m$n" --data-dir "data/m$n" --log-outputs=stderr \
    --listen-client-urls "$(client "$n")" --advertise-client-urls "$(client "$n")" \
    --listen-peer-urls "$(peer "$n")" --initial-advertise-peer-urls "$(peer "$n")" \
    --initial-cluster "$CLUSTER" --heartbeat-interval 300 --election-timeout 3000 \
    $FLAGS "$@" >>"logs/m$n.log" 2>&1 &
  PID[$n]=$!
}
end() { # TERM|KILL N...
  local signal=$1 n; shift
  for n; do kill "-$signal" "${PID[$n]}"; done 2>/dev/null
  for n; do wait "${PID[$n]}"; unset "PID[$n]"; done 2>/dev/null
}
ctl() { ETCDCTL_API=3 ETCDCTL_ENDPOINTS=$(client "$1") etcdctl "${@:2}"; } # N ARGUMENTS
retry() { for _ in $(seq 30); do "$@" >/dev/null 2>&1 && return; sleep 1; done; echo "failed: $*" >&2; return 1; }
ready() { local n; for n; do retry ctl "$n" get k; done; } # N...
id() { ctl "$1" member list | grep -F "$(peer "$2")" | cut -d, -f1; } # ASKED N
lead() { # N: makes member N the leader
  local n; for n in "${!PID[@]}"; do [ "$n" = "$1" ] || ctl "$n" move-leader "$(id "$1" "$1")"; done >/dev/null 2>&1
  ready "$1"
}
boot() { local n; CLUSTER=$(cluster "$@"); for n; do start "$n"; done; ready "$@"; lead 1; } # N...
put() { # N FIRST LAST: writes keys through member N, and notes each acknowledged key
  local key
  for key in $(seq -f 'key%02g' "$2" "$3"); do
    curl -sf --noproxy '*' -m 5 -o /dev/null "$(client "$1")/v3/kv/put" \
      -d "{\"key\":\"$(printf %s "$key" | base64)\",\"value\":\"c2VjcmV0\"}" && echo "$key" >>acknowledged.txt
  done
}
lost() { ctl "$1" get key --prefix --keys-only | grep . | grep -vxFf - acknowledged.txt; } # N
join() { # ASKED N [flags of `member add`]: adds member N with an empty data directory
  retry ctl "$1" member add "m$2" --peer-urls "$(peer "$2")" "${@:3}"
  rm -rf "data/m$2"; start "$2" --initial-cluster-state existing
}
restore() { # FILE N [flags]
  rm -rf "data/m$2"
  ctl "$2" snapshot restore "$1" --name "m$2" --data-dir "data/m$2" --initial-cluster "$CLUSTER" \
    --initial-advertise-peer-urls "$(peer "$2")" --initial-cluster-token restored "${@:3}" >/dev/null 2>&1
}
damage() { # N KEY: changes one byte of the WAL record that holds KEY
  local wal=(data/"m$1"/member/wal/*.wal)
  printf X | dd of="${wal[0]}" bs=1 conv=notrunc status=none seek="$(grep -abom1 "$2" "${wal[0]}" | head -1 | cut -d: -f1)"
}
lose() { local n; mkdir -p "$DIR/gone"; for n; do mv "data/m$n" "logs/m$n.log" "$DIR/gone"; done; } # N...: the machines are gone
keep() { mkdir -p "$DIR/$1"; cp -r --sparse=always logs data "$DIR/$1"; find "$DIR/$1" -name '*.tmp' -delete; }
before() { keep before; cp acknowledged.txt "$DIR/before"; }
after() { sleep 2; ready "$1"; lost "$1" >"$DIR/lost.txt"; cp acknowledged.txt "$DIR"; keep after; } # N
resume() { cd "$(mktemp -d)" && cp -r --sparse=always "$1"/before/* .; } # ABSOLUTE_DIRECTORY

# --- procedures -----------------------------------------------------------------------------------
replaced-by-learner() { # Runtime reconfiguration: replace a failed machine
  boot 1 2 3; put 1 1 20; end TERM 3; damage 3 key10; start 3; sleep 3; end KILL 3; put 1 21 30; sleep 4; before
  retry ctl 1 member remove "$(id 1 3)"; join 1 3 --learner; sleep 3
  retry ctl 1 member promote "$(id 1 3)"; ready 3; put 3 31 35; after 3
}
five-forced() { # Three of five are gone. One survivor has every entry, and the other is behind.
  boot 1 2 3 4 5; put 1 1 10; sleep 1; end KILL 5; put 1 11 20; sleep 1; end KILL 4; put 1 21 25
  end KILL 1 2 3; lose 1 2 4; start 3; start 5; sleep 14; end TERM 3 5; before
  start 3 --force-new-cluster; ready 3; CLUSTER=$(cluster 3 5); join 3 5; ready 5; put 3 26 30; after 5
}
five-from-db() { # Three of five are gone, and both survivors are behind.
  boot 1 2 3 4 5; put 1 1 10; sleep 1; end KILL 5; put 1 11 20; sleep 1; end KILL 4; put 1 21 25
  end KILL 1 2 3; lose 1 2 3; start 4; start 5; sleep 14; end TERM 4 5; before
  cp data/m4/member/snap/db copy.db; CLUSTER=$(cluster 4 5)
  for n in 4 5; do restore copy.db "$n" --skip-hash-check; start "$n"; done; ready 4 5; put 4 26 30; after 5
}
older-backup() { # Disaster recovery: two of three are gone, and the backup is older than the survivor.
  boot 1 2 3; put 1 1 20; ctl 1 snapshot save backup.db >/dev/null 2>&1; put 1 21 30; sleep 1
  end KILL 2 3; lose 2 3; sleep 14; before; cp backup.db "$DIR/before"; end TERM 1
  for n in 1 2 3; do restore backup.db "$n"; start "$n"; done; ready 1 2 3; put 1 31 35; after 1
}
no-space() { # Maintenance: space quota
  local FLAGS="$FLAGS --quota-backend-bytes 400000"
  boot 1 2 3; put 1 1 20
  while printf '%040000d' 0 | ctl 1 put filler >/dev/null 2>&1; do sleep 0.2; done; put 1 21 22; sleep 2; before
  ctl 1 compaction --physical "$(ctl 1 endpoint status --write-out fields | sed -n 's/"Revision" : //p')"
  for n in 1 2 3; do ctl "$n" defrag; done; ctl 1 alarm disarm; put 1 23 30; after 1
}
single-damaged() { # The only member is killed while it writes, and its WAL is damaged.
  boot 1; put 1 1 20; sleep 1; put 1 21 30; end KILL 1; damage 1 key10
  for _ in 1 2; do start 1; sleep 3; end KILL 1; done; before
  cp data/m1/member/snap/db copy.db; restore copy.db 1 --skip-hash-check; start 1; ready 1; put 1 31 35; after 1
}
mistaken-add() { # A second member is added but never started, so the first loses its quorum.
  boot 1; put 1 1 20; ctl 1 member add m2 --peer-urls "$(peer 2)" >/dev/null; put 1 21 21; sleep 10; before
  end TERM 1; start 1 --force-new-cluster; ready 1; put 1 22 25; after 1
}

if [ "${BASH_SOURCE[0]}" = "$0" ]; then
  OUT=$(realpath -m "$1"); shift
  WORK=$(mktemp -d)
  trap 'end KILL "${!PID[@]}"; rm -rf "$WORK"' EXIT
  for procedure; do
    DIR=$OUT/$procedure
    mkdir -p "$DIR" "$WORK/$procedure"/{logs,data} && cd "$WORK/$procedure" || exit
    "$procedure"; end KILL "${!PID[@]}"
  done
fi
