#!/usr/bin/env python3
"""Records what a real etcd writes: `record.py > 3.4.23.txt`, with Debian's etcd-server installed.

One member of a cluster of two is etcd; this script acts as the other. It grants every vote,
accepts every append and records the messages that it receives. Each output line has a record kind
and raftpb bytes in hexadecimal: the WAL entries and hard states, the first snapshot, and the messages."""
import base64, glob, http.client, http.server, json, signal, subprocess, tempfile, threading, time

CLIENT, ETCD, HERE = 23790, 23800, 23801
url = lambda port: f"http://127.0.0.1:{port}"


def fields(data):
    """Returns the varint and bytes fields of a protobuf message, keeping the last value of each."""
    at, found = 0, {}

    def varint():
        nonlocal at
        value = shift = 0
        while True:
            byte = data[at]
            at, value, shift = at + 1, value | (byte & 127) << shift, shift + 7
            if byte < 128:
                return value

    while at < len(data):
        key = varint()
        value = varint()
        if key & 7 == 2:
            at, value = at + value, data[at : at + value]
        found[key >> 3] = value
    return found


def message(**numbers):
    """A raftpb.Message of numbers and one context."""
    out = bytearray()

    def varint(value):
        while value > 127:
            out.append(value & 127 | 128)
            value >>= 7
        out.append(value)

    names = {"type": 1, "to": 2, "sender": 3, "term": 4, "index": 6, "context": 12}
    for name, value in numbers.items():
        if isinstance(value, bytes):
            varint(names[name] << 3 | 2)
            varint(len(value))
            out.extend(value)
        else:
            varint(names[name] << 3)
            varint(value)
    return bytes(out)


kept = []


class Peer(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    log_message = lambda *_: None

    def answer(self, code, body=b""):
        self.send_response(code)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def do_GET(self):
        if self.path == "/version":
            return self.answer(200, b'{"etcdserver":"3.4.23","etcdcluster":"3.4.0"}')
        self.answer(404)

    def do_POST(self):
        body = self.rfile.read(int(self.headers["Content-Length"]))
        self.answer(204)
        m = fields(body)
        # Heartbeats are many and alike: of those without a context the first is enough.
        if m[1] != 8 or 12 in m or all(fields(other)[1] != 8 for other in kept):
            kept.append(body)
        kind, ends = m[1], {"to": m[3], "sender": m[2], "term": m[4]}
        if kind == 5:
            reply = message(type=6, **ends)
        elif kind == 3:
            last = fields(m[7])[3] if 7 in m else m[6]
            reply = message(type=4, **ends, index=last)
        elif kind == 8:
            reply = message(type=9, **ends, context=m.get(12, b""))
        else:
            return
        names = ["X-Etcd-Cluster-ID", "X-Server-Version", "X-Min-Cluster-Version"]
        headers = {name: self.headers[name] for name in names} | {"X-Server-From": f"{m[2]:x}"}
        there = http.client.HTTPConnection("127.0.0.1", ETCD)
        there.request("POST", "/raft", reply, headers | {"Content-Type": "application/protobuf"})
        there.getresponse().read()


def ask(path, body):
    there = http.client.HTTPConnection("127.0.0.1", CLIENT, timeout=9)
    there.request("POST", path, json.dumps(body))
    there.getresponse().read()


server = http.server.ThreadingHTTPServer(("127.0.0.1", HERE), Peer)
threading.Thread(target=server.serve_forever, daemon=True).start()
folder = tempfile.mkdtemp()
etcd = subprocess.Popen(
    ["etcd", "--name=a", f"--data-dir={folder}/a", f"--initial-cluster=a={url(ETCD)},b={url(HERE)}"]
    + [f"--initial-advertise-peer-urls={url(ETCD)}", f"--listen-peer-urls={url(ETCD)}", "--snapshot-count=12"]
    + ["--strict-reconfig-check=false"]
    + [f"--advertise-client-urls={url(CLIENT)}", f"--listen-client-urls={url(CLIENT)}", "--logger=zap"],
    stderr=subprocess.DEVNULL,
)
time.sleep(4)
text = lambda word: base64.b64encode(word.encode()).decode()
for number in range(8):
    ask("/v3/kv/put", {"key": text("x"), "value": text(str(number))})
ask("/v3/kv/range", {"key": text("x")})
ask("/v3/cluster/member/add", {"peerURLs": [url(23802)], "isLearner": True})
ask("/v3/kv/put", {"key": text("y"), "value": text("long" * 50)})
time.sleep(1)
etcd.send_signal(signal.SIGTERM)
etcd.wait()

[wal] = glob.glob(f"{folder}/a/member/wal/*.wal")
data, at = open(wal, "rb").read(), 0
while size := int.from_bytes(data[at : at + 8], "little"):
    # The highest byte says by how many zeros the record is filled up to eight bytes.
    length, filled = size & (1 << 56) - 1, size >> 56 & 7
    record = fields(data[at + 8 : at + 8 + length])
    at += 8 + length + filled
    if kind := {2: "entry", 3: "state"}.get(record[1]):
        print(kind, record[3].hex())
first = sorted(glob.glob(f"{folder}/a/member/snap/*.snap"))[0]
print("snapshot", fields(open(first, "rb").read())[2].hex())
for body in kept:
    print("message", body.hex())
