<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="assay" time="3.001" tests="4" errors="1" skipped="3">
	<testsuite name="demo on Alpha" tests="4" failures="0" errors="1" id="0" package="demo" skipped="3" time="3.001" timestamp="2026-11-29T12:00:00Z">
		<properties>
			<property name="target" value="tcp://127.0.0.1:61613"></property>
			<property name="kind" value="real"></property>
			<property name="software" value="Alpha/1.0"></property>
			<property name="versions" value="1.1, 1.2"></property>
			<property name="profile" value="demo-profile"></property>
			<property name="calibration" value="the self-test was not run (7 cases, 2026-11-29T11:59:00Z); laws abababababab; binary cdcdcdcdcdcd; linux/amd64 go1.26"></property>
			<property name="exit" value="exit 2: the run ended early"></property>
			<property name="stopped" value="interrupted"></property>
			<property name="seed" value="7"></property>
		</properties>
		<testcase name="cumulative@1.2" classname="demo.server.ack" time="0.013" status="notrun">
			<skipped message="notrun: because of ack/cumulative@1.2"><![CDATA[verdict     notrun
case        demo/server/ack/cumulative@1.2
title       does ack/cumulative@1.2
target      Alpha at tcp://127.0.0.1:61613
reason      because of ack/cumulative@1.2
laws        DEMO-ACK-001
run again   assay test demo tcp://127.0.0.1:61613 --only 'demo/server/ack/cumulative@1.2' --seed 7
]]></skipped>
		</testcase>
		<testcase name="layout@1.2" classname="demo.server.frame" time="0.013" status="notrun">
			<skipped message="notrun: because of frame/layout@1.2"><![CDATA[verdict     notrun
case        demo/server/frame/layout@1.2
title       does frame/layout@1.2
target      Alpha at tcp://127.0.0.1:61613
reason      because of frame/layout@1.2
laws        DEMO-FRAME-001
run again   assay test demo tcp://127.0.0.1:61613 --only 'demo/server/frame/layout@1.2' --seed 7
]]></skipped>
		</testcase>
		<testcase name="close@1.2" classname="demo.server.link" time="0.013" status="notrun">
			<skipped message="notrun: because of link/close@1.2"><![CDATA[verdict     notrun
case        demo/server/link/close@1.2
title       does link/close@1.2
target      Alpha at tcp://127.0.0.1:61613
reason      because of link/close@1.2
laws        DEMO-LINK-001
run again   assay test demo tcp://127.0.0.1:61613 --only 'demo/server/link/close@1.2' --seed 7
]]></skipped>
		</testcase>
		<testcase name="outcome" classname="assay" time="0.000">
			<error message="exit 2: the run ended early" type="exit"></error>
		</testcase>
	</testsuite>
</testsuites>
