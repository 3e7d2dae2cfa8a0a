- name: proxy-reads-the-whole-response-first
  file: conformance/ssetest/internal/sseproxy/reference.go
  find: 'return p'
  replace: |-
    p.ModifyResponse = func(r *http.Response) error {
    		all, _ := io.ReadAll(r.Body)
    		out, in := io.Pipe()
    		go func() { _, _ = in.Write(all); in.Close() }()
    		r.Body = out
    		return nil
    	}
    	return p
  breaks: [SSE-PROXY-002, SSE-PROXY-003, SSE-PROXY-004, SSE-PROXY-006]

- name: proxy-destroys-non-ascii-and-ends-the-last-event
  file: conformance/ssetest/internal/sseproxy/reference.go
  find: 'return p'
  replace: |-
    p.ModifyResponse = func(r *http.Response) error {
    		from, buf := r.Body, make([]byte, 64<<10)
    		out, in := io.Pipe()
    		r.Body = out
    		go func() {
    			var err error
    			for err == nil {
    				var n int
    				n, err = from.Read(buf)
    				text := string(buf[:n])
    				for i := 0; i < len(text); i++ {
    					if text[i] > 127 {
    						text = text[:i] + "?" + text[i+1:]
    					}
    				}
    				if err != nil {
    					text += "\n\n"
    				}
    				_, _ = in.Write([]byte(text))
    			}
    			in.CloseWithError(err)
    		}()
    		return nil
    	}
    	return p
  breaks: [SSE-PROXY-001, SSE-PROXY-005]

- name: proxy-changes-the-finish-reason
  file: conformance/ssetest/internal/sseproxy/reference.go
  find: 'return p'
  replace: |-
    p.ModifyResponse = func(r *http.Response) error {
    		from, buf := r.Body, make([]byte, 64<<10)
    		out, in := io.Pipe()
    		r.Body = out
    		go func() {
    			var err error
    			for err == nil {
    				var n int
    				n, err = from.Read(buf)
    				text := string(buf[:n])
    				for i := range text {
    					if i >= 6 && text[i-6:i] == "length" {
    						text = text[:i-6] + "filter" + text[i:]
    					}
    				}
    				_, _ = in.Write([]byte(text))
    			}
    			in.CloseWithError(err)
    		}()
    		return nil
    	}
    	return p
  breaks: [SSE-PROXY-011]

- name: proxy-drops-last-event-id-and-serves-one-at-a-time
  file: conformance/ssetest/internal/sseproxy/reference.go
  find: 'return p'
  replace: |-
    turn := make(chan bool, 1)
    	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
    		turn <- true
    		defer func() { <-turn }()
    		r.Header.Del("Last-Event-ID")
    		p.ServeHTTP(w, r)
    	})
  breaks: [SSE-PROXY-008, SSE-PROXY-010]

- name: proxy-keeps-reading-after-the-client-has-left
  file: conformance/ssetest/internal/sseproxy/reference.go
  find: 'return p'
  replace: |-
    direct := p.Director
    	p.Director = func(r *http.Request) {
    		direct(r)
    		fresh, _ := http.NewRequest(r.Method, r.URL.String(), r.Body)
    		fresh.Header = r.Header
    		*r = *fresh
    	}
    	return p
  breaks: [SSE-PROXY-007]

- name: proxy-repeats-the-last-read-of-any-stream
  file: conformance/ssetest/internal/sseproxy/reference.go
  find: 'return p'
  replace: |-
    last := make(chan string, 1)
    	last <- ""
    	p.ModifyResponse = func(r *http.Response) error {
    		from, buf := r.Body, make([]byte, 64<<10)
    		out, in := io.Pipe()
    		r.Body = out
    		go func() {
    			var err error
    			for err == nil {
    				var n int
    				n, err = from.Read(buf)
    				text := string(buf[:n])
    				before := <-last
    				last <- text
    				text = before + text
    				_, _ = in.Write([]byte(text))
    			}
    			in.CloseWithError(err)
    		}()
    		return nil
    	}
    	return p
  breaks: [SSE-PROXY-009]

- name: proxy-looks-for-two-line-feeds
  file: conformance/ssetest/internal/sseproxy/reference.go
  find: 'return p'
  replace: |-
    p.ModifyResponse = func(r *http.Response) error {
    		if r.Header.Get("Content-Encoding") != "" {
    			return nil
    		}
    		from, buf := r.Body, make([]byte, 64<<10)
    		out, in := io.Pipe()
    		r.Body = out
    		go func() {
    			var held string
    			var err error
    			for err == nil {
    				var n int
    				n, err = from.Read(buf)
    				held += string(buf[:n])
    				if err != nil || len(held) > 1 && held[len(held)-2:] == "\n\n" {
    					_, _ = in.Write([]byte(held))
    					held = ""
    				}
    			}
    			in.CloseWithError(err)
    		}()
    		return nil
    	}
    	return p
  breaks: [SSE-PROXY-002]
