package lab

import "strconv"

// coilMQ is a broker in Python, with its defaults: queues in memory, and no logins.
func coilMQ() Broker {
	return Broker{
		Software:   Software{Name: "coilmq", Title: "CoilMQ (Python)", find: pip("coilmq", "coilmq")},
		Transports: []string{"tcp"}, recipe: recipe{ports: 1, plan: planCoilMQ},
	}
}

func planCoilMQ(p *plan) error {
	// It logs a traceback before each ERROR, under one lock for all connections, which delays ERRORs past any deadline.
	const start = "import logging; logging.disable(); from coilmq.start import main; main()"
	p.run(command{
		name: "coilmq", path: p.program, env: []string{"PYTHONPATH=" + p.root},
		args: []string{"-c", start, "-b", "127.0.0.1", "-p", strconv.Itoa(p.ports[0])},
	})
	p.serve("tcp", 0, "")
	return nil
}
