<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="assay" time="3.001" tests="3" failures="3">
	<testsuite name="demo on Alpha" tests="3" failures="3" errors="0" id="0" package="demo" time="3.001" timestamp="2026-11-29T12:00:00Z">
		<properties>
			<property name="target" value="tcp://127.0.0.1:61613"></property>
			<property name="kind" value="real"></property>
			<property name="software" value="Alpha/1.0"></property>
			<property name="versions" value="1.1, 1.2"></property>
			<property name="profile" value="demo-profile"></property>
			<property name="calibration" value="Assay&#39;s self-test passed (7 cases, 2026-11-29T11:59:00Z); laws abababababab; binary cdcdcdcdcdcd; linux/amd64 go1.26"></property>
			<property name="exit" value="exit 1: a law is broken"></property>
			<property name="seed" value="7"></property>
		</properties>
		<testcase name="cumulative@1.2" classname="demo.server.ack" time="0.013" status="fail">
			<failure message="DEMO-ACK-001: it must hold" type="DEMO-ACK-001"><![CDATA[verdict     fail
case        demo/server/ack/cumulative@1.2
title       does ack/cumulative@1.2
target      Alpha at tcp://127.0.0.1:61613
reason      it must hold
laws        DEMO-ACK-001

law         DEMO-ACK-001 MUST fail
            An acknowledgement settles every message before it.
source      Demo spec, section of cumulative acknowledgement
step        1
reason      it must hold
expected    this
seen        that
run again   assay test demo tcp://127.0.0.1:61613 --only 'demo/server/ack/cumulative@1.2' --seed 7
]]></failure>
		</testcase>
		<testcase name="layout@1.2" classname="demo.server.frame" time="0.013" status="fail">
			<failure message="DEMO-FRAME-001: it must hold" type="DEMO-FRAME-001"><![CDATA[verdict     fail
case        demo/server/frame/layout@1.2
title       does frame/layout@1.2
target      Alpha at tcp://127.0.0.1:61613
reason      it must hold
laws        DEMO-FRAME-001

law         DEMO-FRAME-001 MUST fail
            A frame is a command, headers, a blank line and a body.
source      Demo spec, section of frame layout
step        1
reason      it must hold
expected    this
seen        that
run again   assay test demo tcp://127.0.0.1:61613 --only 'demo/server/frame/layout@1.2' --seed 7
]]></failure>
		</testcase>
		<testcase name="close@1.2" classname="demo.server.link" time="0.013" status="fail">
			<failure message="DEMO-LINK-001: it must hold" type="DEMO-LINK-001"><![CDATA[verdict     fail
case        demo/server/link/close@1.2
title       does link/close@1.2
target      Alpha at tcp://127.0.0.1:61613
reason      it must hold
laws        DEMO-LINK-001

law         DEMO-LINK-001 MUST fail
            After an error the server closes the connection.
source      Demo spec, section of closing
step        1
reason      it must hold
expected    this
seen        that
run again   assay test demo tcp://127.0.0.1:61613 --only 'demo/server/link/close@1.2' --seed 7
]]></failure>
		</testcase>
	</testsuite>
</testsuites>
