<!-- The class path of a Spring Boot application with WebSocket and web MVC. -->
<project>
  <modelVersion>4.0.0</modelVersion>
  <groupId>assay.lab</groupId>
  <artifactId>spring</artifactId>
  <version>1</version>
  <packaging>pom</packaging>
  <properties>
    <broker.version>3.5.16</broker.version>
  </properties>
  <dependencies>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-websocket</artifactId>
      <version>${broker.version}</version>
    </dependency>
  </dependencies>
</project>
