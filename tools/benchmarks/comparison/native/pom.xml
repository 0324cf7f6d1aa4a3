<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>bench</groupId>
    <artifactId>comparison</artifactId>
    <version>1</version>
  </parent>
  <artifactId>gadget-native</artifactId>
  <description>The operators on operator-lib as a native program, with the archetype's settings.</description>

  <dependencies>
    <dependency>
      <groupId>bench</groupId>
      <artifactId>gadget-operator-lib</artifactId>
      <version>1</version>
    </dependency>
    <dependency>
      <groupId>io.operatorlib</groupId>
      <artifactId>operator-lib-native</artifactId>
      <version>0.8.0-SNAPSHOT</version>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.graalvm.buildtools</groupId>
        <artifactId>native-maven-plugin</artifactId>
        <version>1.1.21</version>
        <executions>
          <execution>
            <id>native</id>
            <phase>package</phase>
            <goals>
              <goal>compile-no-fork</goal>
            </goals>
          </execution>
        </executions>
        <configuration>
          <mainClass>bench.BothOperators</mainClass>
          <imageName>operator</imageName>
          <outputDirectory>${project.build.directory}/native</outputDirectory>
          <buildArgs>
            <buildArg>-R:MaxHeapSize=192m</buildArg>
            <buildArg>-R:MaxNewSize=16m</buildArg>
            <buildArg>-R:+ExitOnOutOfMemoryError</buildArg>
            <buildArg>-H:InitialCollectionPolicy=BySpaceAndTime</buildArg>
            <buildArg>-H:+UnlockExperimentalVMOptions</buildArg>
            <buildArg>-H:+RelativeCodePointers</buildArg>
            <buildArg>-H:-UnlockExperimentalVMOptions</buildArg>
          </buildArgs>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
