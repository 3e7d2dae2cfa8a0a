package transport

import (
	"encoding/binary"
	"net"

	"golang.org/x/sys/unix"
)

// diagID is struct inet_diag_sockid of sock_diag(7). Ports and addresses are in network order.
type diagID struct {
	SourcePort, DestinationPort [2]byte
	Source, Destination         [16]byte
	Interface                   uint32
	Cookie                      [2]uint32
}

type diagRequest struct {
	unix.NlMsghdr
	Family, Protocol, Extensions, _ uint8
	States                          uint32
	ID                              diagID
}

type diagReply struct {
	unix.NlMsghdr
	Family, State, Timer, Retransmits uint8
	ID                                diagID
	Expires, Unread, Unsent           uint32
}

// queuesAt asks the kernel how many bytes wait in the socket at the other end of a connection.
func queuesAt(peer, own *net.TCPAddr) (q queues, known bool) {
	const sockDiagByFamily, noCookie = 20, ^uint32(0)
	request := diagRequest{Family: unix.AF_INET, Protocol: unix.IPPROTO_TCP, ID: diagID{Cookie: [2]uint32{noCookie, noCookie}}}
	request.NlMsghdr = unix.NlMsghdr{Len: uint32(binary.Size(request)), Type: sockDiagByFamily, Flags: unix.NLM_F_REQUEST}
	source, destination := peer.IP.To4(), own.IP.To4()
	if source == nil {
		request.Family, source, destination = unix.AF_INET6, peer.IP, own.IP
	}
	copy(request.ID.Source[:], source)
	copy(request.ID.Destination[:], destination)
	binary.BigEndian.PutUint16(request.ID.SourcePort[:], uint16(peer.Port))
	binary.BigEndian.PutUint16(request.ID.DestinationPort[:], uint16(own.Port))

	fd, err := unix.Socket(unix.AF_NETLINK, unix.SOCK_DGRAM|unix.SOCK_CLOEXEC, unix.NETLINK_SOCK_DIAG)
	if err != nil {
		return q, false
	}
	defer unix.Close(fd)
	message, _ := binary.Append(nil, binary.NativeEndian, request) // its size is fixed
	if _, err := unix.Write(fd, message); err != nil {
		return q, false
	}
	// The kernel has answered by the time that the write returns.
	answer := make([]byte, 1<<10)
	size, _, err := unix.Recvfrom(fd, answer, unix.MSG_DONTWAIT)
	var reply diagReply
	if err == nil {
		_, err = binary.Decode(answer[:size], binary.NativeEndian, &reply)
	}
	// If the connection is not on this machine, the kernel may offer a listener with that port instead.
	if err != nil || reply.Type != sockDiagByFamily || reply.State == unix.BPF_TCP_LISTEN {
		return q, false
	}
	return queues{int(reply.Unread), int(reply.Unsent)}, true
}
