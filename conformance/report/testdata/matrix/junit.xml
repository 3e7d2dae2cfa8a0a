<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="assay" time="6.001" tests="12" errors="2" failures="1" skipped="2">
	<testsuite name="demo on Alpha" tests="8" failures="1" errors="2" id="0" package="demo" skipped="2" time="3.001" timestamp="2026-11-29T12:00:00Z">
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
		<testcase name="bound" classname="demo.server.ack" time="0.013" status="unsupported">
			<skipped message="unsupported: because of ack/bound"><![CDATA[verdict     unsupported
case        demo/server/ack/bound
title       does ack/bound
target      Alpha at tcp://127.0.0.1:61613
reason      because of ack/bound
laws        DEMO-ACK-003
run again   assay test demo tcp://127.0.0.1:61613 --only 'demo/server/ack/bound' --seed 7
]]></skipped>
		</testcase>
		<testcase name="cumulative@1.2" classname="demo.server.ack" time="0.013" status="fail">
			<failure message="DEMO-ACK-001: an acknowledgement settles what came before it" type="DEMO-ACK-001"><![CDATA[verdict     fail
case        demo/server/ack/cumulative@1.2
title       does ack/cumulative@1.2
target      Alpha at tcp://127.0.0.1:61613
reason      an acknowledgement settles what came before it
laws        DEMO-ACK-001 DEMO-FRAME-001

law         DEMO-ACK-001 MUST fail
            An acknowledgement settles every message before it.
source      Demo spec, section of cumulative acknowledgement
step        3
reason      an acknowledgement settles what came before it
expected    no further MESSAGE
seen        MESSAGE message-id:1\nredelivered:true
timing      steady
window      300 ms for everything that did not arrive
replay      assay replay assay-report/replays/demo_server_ack_cumulative_1.2.json
run again   assay test demo tcp://127.0.0.1:61613 --only 'demo/server/ack/cumulative@1.2' --seed 7
]]></failure>
		</testcase>
		<testcase name="unknown@1.2" classname="demo.server.ack" time="0.013" status="info">
			<system-out><![CDATA[verdict     info
case        demo/server/ack/unknown@1.2
title       does ack/unknown@1.2
target      Alpha at tcp://127.0.0.1:61613
reason      what an unknown id is answered with
laws        DEMO-ACK-002

law         DEMO-ACK-002 MAY info
            A server may answer an unknown id with an error.
source      Demo spec, section of unknown acknowledgement
step        2
reason      what an unknown id is answered with
seen        ERROR of Alpha
note        largest body: 64 KiB on Alpha
run again   assay test demo tcp://127.0.0.1:61613 --only 'demo/server/ack/unknown@1.2' --seed 7
]]></system-out>
		</testcase>
		<testcase name="layout@1.2" classname="demo.server.frame" time="0.013" status="pass"></testcase>
		<testcase name="repeated@1.2" classname="demo.server.frame" time="0.013" status="lax">
			<system-out><![CDATA[verdict     lax
case        demo/server/frame/repeated@1.2
title       does frame/repeated@1.2
target      Alpha at tcp://127.0.0.1:61613
reason      the first of repeated headers is used
laws        DEMO-FRAME-002

law         DEMO-FRAME-002 SHOULD lax
            Of repeated headers the first should be used.
source      Demo spec, section of first header wins
step        1
reason      the first of repeated headers is used
expected    first
seen        last
run again   assay test demo tcp://127.0.0.1:61613 --only 'demo/server/frame/repeated@1.2' --seed 7
]]></system-out>
		</testcase>
		<testcase name="unselected" classname="demo.server.frame" time="0.013" status="notrun">
			<skipped message="notrun: because of frame/unselected"><![CDATA[verdict     notrun
case        demo/server/frame/unselected
title       does frame/unselected
target      Alpha at tcp://127.0.0.1:61613
reason      because of frame/unselected
laws        DEMO-FRAME-001
run again   assay test demo tcp://127.0.0.1:61613 --only 'demo/server/frame/unselected' --seed 7
]]></skipped>
		</testcase>
		<testcase name="close@1.1" classname="demo.server.link" time="0.013" status="blocked">
			<error message="blocked: because of link/close@1.1" type="blocked"><![CDATA[verdict     blocked
case        demo/server/link/close@1.1
title       does link/close@1.1
target      Alpha at tcp://127.0.0.1:61613
reason      because of link/close@1.1
laws        DEMO-LINK-001
run again   assay test demo tcp://127.0.0.1:61613 --only 'demo/server/link/close@1.1' --seed 7
]]></error>
		</testcase>
		<testcase name="close@1.2" classname="demo.server.link" time="0.013" status="inconclusive">
			<error message="inconclusive: because of link/close@1.2" type="inconclusive"><![CDATA[verdict     inconclusive
case        demo/server/link/close@1.2
title       does link/close@1.2
target      Alpha at tcp://127.0.0.1:61613
reason      because of link/close@1.2
laws        DEMO-LINK-001
run again   assay test demo tcp://127.0.0.1:61613 --only 'demo/server/link/close@1.2' --seed 7
]]></error>
		</testcase>
	</testsuite>
	<testsuite name="demo on Beta" tests="4" failures="0" errors="0" id="1" package="demo" time="3.001" timestamp="2026-11-29T12:00:00Z">
		<properties>
			<property name="target" value="tcp://127.0.0.1:61613"></property>
			<property name="kind" value="real"></property>
			<property name="software" value="Beta/1.0"></property>
			<property name="versions" value="1.1, 1.2"></property>
			<property name="profile" value="demo-profile"></property>
			<property name="calibration" value="Assay&#39;s self-test passed (7 cases, 2026-11-29T11:59:00Z); laws abababababab; binary cdcdcdcdcdcd; linux/amd64 go1.26"></property>
			<property name="exit" value="exit 0: every law that was decided held"></property>
			<property name="seed" value="7"></property>
		</properties>
		<testcase name="cumulative@1.2" classname="demo.server.ack" time="0.013" status="pass"></testcase>
		<testcase name="unknown@1.2" classname="demo.server.ack" time="0.013" status="info">
			<system-out><![CDATA[verdict     info
case        demo/server/ack/unknown@1.2
title       does ack/unknown@1.2
target      Beta at tcp://127.0.0.1:61613
reason      what an unknown id is answered with
laws        DEMO-ACK-002

law         DEMO-ACK-002 MAY info
            A server may answer an unknown id with an error.
source      Demo spec, section of unknown acknowledgement
step        2
reason      what an unknown id is answered with
seen        ERROR of Beta
note        largest body: 64 KiB on Beta
run again   assay test demo tcp://127.0.0.1:61613 --only 'demo/server/ack/unknown@1.2' --seed 7
]]></system-out>
		</testcase>
		<testcase name="layout@1.2" classname="demo.server.frame" time="0.013" status="pass"></testcase>
		<testcase name="close@1.2" classname="demo.server.link" time="0.013" status="pass"></testcase>
	</testsuite>
</testsuites>
