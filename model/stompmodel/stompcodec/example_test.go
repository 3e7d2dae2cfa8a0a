package stompcodec_test

import (
	"fmt"

	"github.com/assay/assay/model/stompmodel/stompcodec"
)

// A decoder reports what a stream holds, and where and why it fails.
func ExampleDecode() {
	stream := []byte("SEND\ndestination:/q\n\nhi\x00\nSEND\na:b\\t\n")
	d, err := stompcodec.Decode(stompcodec.DefaultCodecConfig(stompcodec.V12), [][]byte{stream[:10], stream[10:25], stream[25:]}, true)
	if err != nil {
		fmt.Println(err)
		return
	}
	for _, e := range d.Events {
		fmt.Printf("%s %q, octet %d\n", e.Frame.Command, e.Frame.Body, e.Offset)
	}
	fmt.Println(d.Err)
	// Output:
	// SEND "hi", octet 23
	//  "", octet 24
	// stompmodel: octet 35 breaks escape (STOMP-ESC-003)
}

func ExampleEncode() {
	f := stompcodec.Frame{Command: "SEND", Headers: []stompcodec.Header{{Name: "a:b", Value: "c"}}, Body: []byte("x")}
	wire, _ := stompcodec.Encode(stompcodec.V12, f)
	fmt.Printf("%q\n", wire)
	_, err := stompcodec.Encode(stompcodec.V10, f)
	fmt.Println(err)
	// Output:
	// "SEND\na\\cb:c\ncontent-length:1\n\nx\x00"
	// stompmodel: header 0 cannot be encoded: unrepresentable (STOMP-ESC-008)
}
