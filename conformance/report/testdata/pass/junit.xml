<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="assay" time="3.001" tests="3">
	<testsuite name="demo on Alpha" tests="3" failures="0" errors="0" id="0" package="demo" time="3.001" timestamp="2026-11-29T12:00:00Z">
		<properties>
			<property name="target" value="tcp://127.0.0.1:61613"></property>
			<property name="kind" value="real"></property>
			<property name="software" value="Alpha/1.0"></property>
			<property name="versions" value="1.1, 1.2"></property>
			<property name="profile" value="demo-profile"></property>
			<property name="calibration" value="Assay&#39;s self-test passed (7 cases, 2026-11-29T11:59:00Z); laws abababababab; binary cdcdcdcdcdcd; linux/amd64 go1.26"></property>
			<property name="exit" value="exit 0: every law that was decided held"></property>
			<property name="seed" value="7"></property>
		</properties>
		<testcase name="cumulative@1.2" classname="demo.server.ack" time="0.013" status="pass"></testcase>
		<testcase name="layout@1.2" classname="demo.server.frame" time="0.013" status="pass"></testcase>
		<testcase name="close@1.2" classname="demo.server.link" time="0.013" status="pass"></testcase>
	</testsuite>
</testsuites>
