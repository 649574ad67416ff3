// The tap. For one run, `recraft test` adds it to a copy of the course's labrpc.go, in which the methods that it
// wraps have other names. It writes what the simulated network carries. Old courses need Go without generics.
package labrpc

import (
	recraftfmt "fmt"
	recraftrand "math/rand"
	recraftos "os"
	recraftruntime "runtime"
	recraftstrings "strings"
	recraftsync "sync"
	recrafttime "time"
)

// What the tap knows about a network. The lock of the tap protects it.
type recraftNetwork struct {
	number  int
	calls   int
	hasName bool
	servers map[interface{}]*Server
}

var recraftTap struct {
	recraftsync.Mutex
	file     *recraftos.File
	start    recrafttime.Time
	luck     *recraftrand.Rand
	networks int
}

// A record is a line of words, the last of which is the length of the bytes after it. Callers hold the lock, so the
// file has the true order. There is no buffer, because a test can end with a panic.
func (rn *Network) recraftWrite(payload []byte, words ...interface{}) {
	tap := &recraftTap
	if tap.luck == nil {
		tap.start = recrafttime.Now()
		tap.luck = recraftrand.New(recraftrand.NewSource(tap.start.UnixNano()))
		name := recraftfmt.Sprintf("%s/%020d-%d.tap", recraftos.Getenv("RECRAFT_TAP"), tap.start.UnixNano(), recraftos.Getpid())
		tap.file, _ = recraftos.Create(name)
	}
	if rn.recraft.number == 0 {
		tap.networks++
		rn.recraft.number = tap.networks
		rn.recraft.servers = map[interface{}]*Server{}
	}
	line := recraftfmt.Sprint(rn.recraft.number, int64(recrafttime.Since(tap.start)/recrafttime.Microsecond))
	for _, word := range append(words, len(payload)) {
		line += " " + recraftstrings.Join(recraftstrings.Fields(recraftfmt.Sprint(word)), "_")
	}
	// If the disk is full, the file ends here. A later record would leave a hole in it.
	if _, err := tap.file.Write(append([]byte(line+"\n"), payload...)); err != nil {
		tap.file = nil
	}
}

func (rn *Network) recraftNote(payload []byte, words ...interface{}) {
	recraftTap.Lock()
	defer recraftTap.Unlock()
	rn.recraftWrite(payload, words...)
}

// A tester connects the ends of a server, and then adds the server, in the same goroutine.
func recraftGoroutine() string {
	stack := make([]byte, 64)
	return recraftstrings.Fields(string(stack[:recraftruntime.Stack(stack, false)]))[1]
}

// The outermost function of the caller whose name begins with Test.
func recraftTestName() string {
	callers, name := make([]uintptr, 64), ""
	frames := recraftruntime.CallersFrames(callers[:recraftruntime.Callers(0, callers)])
	for more := true; more; {
		var frame recraftruntime.Frame
		frame, more = frames.Next()
		parts := recraftstrings.Split(frame.Function[recraftstrings.LastIndex(frame.Function, "/")+1:], ".")
		if len(parts) > 1 && recraftstrings.HasPrefix(parts[1], "Test") {
			name = parts[1]
		}
	}
	return name
}

func (rn *Network) Connect(end interface{}, server interface{}) {
	recraftTap.Lock()
	if !rn.recraft.hasName {
		if name := recraftTestName(); name != "" {
			rn.recraft.hasName = true
			rn.recraftWrite(nil, "test", name)
		}
	}
	rn.recraftWrite(nil, "connect", recraftGoroutine(), end, server)
	recraftTap.Unlock()
	rn.recraftConnect(end, server)
}

func (rn *Network) Enable(end interface{}, enabled bool) {
	rn.recraftNote(nil, "enable", end, enabled)
	rn.recraftEnable(end, enabled)
}

func (rn *Network) AddServer(name interface{}, server *Server) {
	recraftTap.Lock()
	rn.recraftWrite(nil, "add", recraftGoroutine(), name)
	rn.recraft.servers[name] = server
	recraftTap.Unlock()
	rn.recraftAddServer(name, server)
}

func (rn *Network) DeleteServer(name interface{}) {
	recraftTap.Lock()
	rn.recraftWrite(nil, "delete", name)
	delete(rn.recraft.servers, name)
	recraftTap.Unlock()
	rn.recraftDeleteServer(name)
}

func (rn *Network) processReq(req reqMsg) {
	if !recraftstrings.HasPrefix(req.svcMeth, "Raft.") {
		rn.recraftprocessReq(req)
		return
	}
	recraftTap.Lock()
	rn.recraft.calls++
	req.recraft = rn.recraft.calls
	rn.recraftWrite(req.args, "call", req.endname, req.svcMeth[len("Raft."):])
	recraftTap.Unlock()
	caller := req.replyCh
	req.replyCh = make(chan replyMsg, 1)
	rn.recraftprocessReq(req)
	reply := <-req.replyCh
	rn.recraftNote(nil, "return", req.recraft, reply.ok)
	caller <- reply
}

func (rn *Network) recraftDispatch(req reqMsg, server *Server, dispatch func() replyMsg) replyMsg {
	if req.recraft == 0 {
		return dispatch()
	}
	recrafttime.Sleep(rn.recraftDelay())
	rn.recraftNote(nil, "handle", req.recraft)
	reply := dispatch()
	recraftTap.Lock()
	defer recraftTap.Unlock()
	isAlive := false
	for _, other := range rn.recraft.servers {
		isAlive = isAlive || other == server
	}
	if reply.ok {
		rn.recraftWrite(reply.reply, "reply", req.recraft, isAlive)
	} else if isAlive {
		// The server has a process of its own, and this is gone.
		rn.recraftWrite(nil, "gone", req.recraft)
	}
	return reply
}

// The unreliable network of the course delays a request by at most 27 ms. That hides the most common mistake.
func (rn *Network) recraftDelay() recrafttime.Duration {
	if recraftos.Getenv("RECRAFT_LATE") != "true" {
		return 0
	}
	rn.mu.Lock()
	isReliable := rn.reliable
	rn.mu.Unlock()
	recraftTap.Lock()
	defer recraftTap.Unlock()
	if isReliable || recraftTap.luck.Intn(8) != 0 {
		return 0
	}
	return recrafttime.Duration(recraftTap.luck.Intn(500)) * recrafttime.Millisecond
}
