<!-- The class path of Vert.x's STOMP server. -->
<project>
  <modelVersion>4.0.0</modelVersion>
  <groupId>assay.lab</groupId>
  <artifactId>vertx</artifactId>
  <version>1</version>
  <packaging>pom</packaging>
  <properties>
    <broker.version>5.2.3</broker.version>
  </properties>
  <dependencies>
    <dependency>
      <groupId>io.vertx</groupId>
      <artifactId>vertx-stomp</artifactId>
      <version>${broker.version}</version>
    </dependency>
  </dependencies>
</project>
