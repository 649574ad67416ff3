// These tests move puppets: servers without timers and rules, which say yes to everything. They are not a Raft.
package raft

import (
	"encoding/gob"
	"fmt"
	"os"
	"strconv"
	"sync"
	"testing"
	"time"

	"course/labrpc"
)

type Op struct {
	Key   string
	Value int
	Seen  map[string][]float64
	Inner interface{}
}

type Inner struct{ Data []byte }

type Entry struct {
	Command interface{}
	Term    int
}

type Ballot struct{ Term, CandidateId, LastLogIndex, LastLogTerm int }

type Entries struct {
	Term, PreLogIndex, PreLogTerm int
	Log                           []Entry
	LeaderCommit                  int
}

type Answer struct {
	Term    int
	Success bool
}

func init() {
	gob.Register(Op{})
	gob.Register(Inner{})
}

type stage struct {
	sync.Mutex
	net     *labrpc.Network
	starts  [3]int
	lengths [3]int
	cuts    bool
	sawLate bool
}

func newStage(reliable bool) *stage {
	s := &stage{net: labrpc.New(reliable)}
	for server := range s.starts {
		s.start(server)
	}
	s.ask(0, 1, 1)
	return s
}

func (s *stage) end(from, to int) string {
	return fmt.Sprint(from, to, s.starts[from])
}

func (s *stage) start(server int) {
	s.starts[server]++
	for to := range s.starts {
		s.net.Connect(s.end(server, to), to)
		s.net.Enable(s.end(server, to), true)
	}
	s.net.AddServer(server, &labrpc.Server{Handle: func(method string, decode func(interface{})) interface{} {
		var args Entries
		decode(&args)
		s.Lock()
		defer s.Unlock()
		if end := args.PreLogIndex + len(args.Log); method == "Raft.Replicate" {
			s.sawLate = s.sawLate || end < s.lengths[server]
			if s.cuts || end > s.lengths[server] {
				s.lengths[server] = end
			}
		}
		return Answer{args.Term, true}
	}})
}

func (s *stage) ask(from, to, term int) {
	ballot := Ballot{Term: term, CandidateId: from, LastLogIndex: s.lengths[from]}
	if ballot.LastLogIndex > 0 {
		ballot.LastLogTerm = 1
	}
	s.net.Call(s.end(from, to), "Raft.RequestVote", ballot, &Answer{})
}

// Server 0 sends the entries after `previous`, up to `last`.
func (s *stage) replicate(to, previous, last, commit int) {
	args := Entries{Term: 1, PreLogIndex: previous, LeaderCommit: commit}
	if previous > 0 {
		args.PreLogTerm = 1
	}
	for index := previous + 1; index <= last; index++ {
		args.Log = append(args.Log, Entry{Op{"x", index, map[string][]float64{"a": {0.5}}, Inner{[]byte{1}}}, 1})
	}
	s.net.Call(s.end(0, to), "Raft.Replicate", args, &Answer{})
}

// Sends ever longer logs, until one of them overtakes another.
func overtake(cuts bool) {
	s := newStage(false)
	s.cuts = cuts
	for last := 2; last < 400 && !s.sawLate; last += 2 {
		done := make(chan bool)
		go func() {
			s.replicate(1, 0, last-1, 0)
			close(done)
		}()
		select {
		case <-done:
		case <-time.After(20 * time.Millisecond):
		}
		s.replicate(1, 0, last, 0)
		<-done
	}
	s.ask(1, 2, 2)
}

func TestCuts(t *testing.T) { overtake(true) }

func TestKeeps(t *testing.T) { overtake(false) }

func TestRestart(t *testing.T) {
	s := newStage(true)
	s.replicate(1, 0, 2, 0)
	s.replicate(1, 2, 2, 2)
	old := s.end(1, 2)
	s.net.Enable(old, false)
	s.net.DeleteServer(1)
	s.start(1)
	// The server that was killed has a shorter log, and keeps sending.
	s.net.Call(old, "Raft.RequestVote", Ballot{Term: 2}, &Answer{})
	s.ask(1, 2, 2)
	fmt.Println("a line of the course")
}

func TestStuck(t *testing.T) {
	s := newStage(true)
	s.replicate(1, 0, 1, 0)
	s.net.Enable(s.end(0, 1), false)
	s.net.Enable(s.end(0, 2), false)
	s.replicate(1, 1, 2, 1)
	t.Fatal("no agreement")
}

func TestBackup2B(t *testing.T) {
	t.Fatal("one(7) failed to reach agreement")
}

func TestPanics(t *testing.T) {
	newStage(true)
	go first(nil)
	time.Sleep(time.Hour)
}

func TestHangs(t *testing.T) {
	newStage(true)
	fmt.Println("waiting")
	time.Sleep(time.Hour)
}

func TestMany(t *testing.T) {
	s := newStage(true)
	calls, _ := strconv.Atoi(os.Getenv("CALLS"))
	for last := 1; last <= calls/2; last++ {
		s.replicate(1, last-1, last, last-1)
		s.replicate(2, last-1, last, last)
	}
}
