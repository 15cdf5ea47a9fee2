package audit

import (
	"testing"
	"time"

	"kmsgateway/messages"
)

// BenchmarkPublish measures what a public release costs after its share has left: leaf, index and
// tree, with 600 releases for each publication.
func BenchmarkPublish(b *testing.B) {
	l := newTestLog(b)
	l.stop()
	l.start()
	for b.Loop() {
		b.StopTimer()
		l.releaseMany(600)
		b.StartTimer()
		if err := l.public.Publish(); err != nil {
			b.Fatal(err)
		}
	}
	b.ReportMetric(float64(b.Elapsed().Microseconds())/float64(l.wal.Len()), "us/release")
}

// BenchmarkOpen starts a party's logs with the releases of a month, just before the state is saved.
func BenchmarkOpen(b *testing.B) {
	l := newTestLog(b)
	for l.wal.Len() < 430_000 || l.public.state.size+1200 < l.public.saved.size+saveEvery {
		l.releaseMany(600)
		if err := l.public.Publish(); err != nil {
			b.Fatal(err)
		}
	}
	for b.Loop() {
		l.stop()
		l.start()
	}
}

// releaseMany logs releases of new identities, and returns when they are durable.
func (l *testLog) releaseMany(count uint64) {
	end := l.wal.Len() + count
	for n := end - count; n < end; n++ {
		r := Release{Request: requestID(int(n)), Time: time.Now().Unix(),
			Inputs: []Input{{Identity: messages.Hash{byte(n), byte(n >> 8), byte(n >> 16)}}}}
		l.wal.Append(r.Encode(), func(uint64, error) {})
	}
	l.await(func() bool { return l.wal.Len() == end })
}
