<!--
  The Kafka broker of the e2e suite. Download it, and set KAFKA_LIBS to DIRECTORY (an absolute path):
  mvn -q -f test/support/kafka-pom.xml dependency:copy-dependencies -DoutputDirectory=DIRECTORY
-->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>tocsin</groupId>
  <artifactId>kafka-test-broker</artifactId>
  <version>0</version>
  <packaging>pom</packaging>
  <dependencies>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka_2.13</artifactId>
      <version>4.4.0</version>
    </dependency>
  </dependencies>
</project>
