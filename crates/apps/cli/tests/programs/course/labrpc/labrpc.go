// Package labrpc is a small look-alike of a course's simulated network. It has only the names that the tap needs, and
// never delays or loses a message on a link that is enabled.
package labrpc

import (
	"bytes"
	"encoding/gob"
	"sync"
)

type reqMsg struct {
	endname interface{}
	svcMeth string
	args    []byte
	replyCh chan replyMsg
}

type replyMsg struct {
	ok    bool
	reply []byte
}

// A Server handles a call. It gets the name of the method, and a function that decodes the arguments.
type Server struct {
	Handle func(method string, decode func(interface{})) interface{}
}

type Network struct {
	mu       sync.Mutex
	reliable bool
	targets  map[interface{}]interface{}
	open     map[interface{}]bool
	running  map[interface{}]*Server
}

func New(reliable bool) *Network {
	return &Network{
		reliable: reliable,
		targets:  map[interface{}]interface{}{},
		open:     map[interface{}]bool{},
		running:  map[interface{}]*Server{},
	}
}

func (rn *Network) locked(change func()) {
	rn.mu.Lock()
	change()
	rn.mu.Unlock()
}

func (rn *Network) Connect(end interface{}, name interface{}) {
	rn.locked(func() { rn.targets[end] = name })
}

func (rn *Network) Enable(end interface{}, open bool) {
	rn.locked(func() { rn.open[end] = open })
}

func (rn *Network) AddServer(name interface{}, server *Server) {
	rn.locked(func() { rn.running[name] = server })
}

func (rn *Network) DeleteServer(name interface{}) {
	rn.locked(func() { delete(rn.running, name) })
}

func (rn *Network) Call(end interface{}, method string, args interface{}, reply interface{}) bool {
	req := reqMsg{endname: end, svcMeth: method, args: encode(args), replyCh: make(chan replyMsg)}
	go rn.processReq(req)
	result := <-req.replyCh
	if result.ok {
		decode(result.reply, reply)
	}
	return result.ok
}

func (rn *Network) processReq(req reqMsg) {
	var server *Server
	rn.locked(func() {
		if rn.open[req.endname] {
			server = rn.running[rn.targets[req.endname]]
		}
	})
	if server == nil {
		req.replyCh <- replyMsg{}
		return
	}
	req.replyCh <- server.dispatch(req)
}

func (s *Server) dispatch(req reqMsg) replyMsg {
	return replyMsg{true, encode(s.Handle(req.svcMeth, func(args interface{}) { decode(req.args, args) }))}
}

func encode(value interface{}) []byte {
	var buffer bytes.Buffer
	if err := gob.NewEncoder(&buffer).Encode(value); err != nil {
		panic(err)
	}
	return buffer.Bytes()
}

func decode(data []byte, value interface{}) {
	if err := gob.NewDecoder(bytes.NewReader(data)).Decode(value); err != nil {
		panic(err)
	}
}
