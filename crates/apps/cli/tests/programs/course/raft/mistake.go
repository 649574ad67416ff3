package raft

// This file stands for the code of a student, to which a stack can point.
func first(log []int) {
	println(log[0])
}
