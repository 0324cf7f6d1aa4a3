<?xml version="1.0" encoding="UTF-8"?>
<!-- The samples' build takes third-party libraries from this machine's own repository first. -->
<settings xmlns="http://maven.apache.org/SETTINGS/1.0.0">
  <profiles>
    <profile>
      <id>machine</id>
      <!-- the samples and the tutorial's generated project use no deprecated API -->
      <properties>
        <maven.compiler.showDeprecation>true</maven.compiler.showDeprecation>
        <maven.compiler.failOnWarning>true</maven.compiler.failOnWarning>
      </properties>
      <repositories>
        <repository>
          <id>machine</id>
          <url>@localRepositoryUrl@</url>
          <releases>
            <enabled>true</enabled>
            <checksumPolicy>ignore</checksumPolicy>
          </releases>
          <snapshots>
            <enabled>false</enabled>
          </snapshots>
        </repository>
      </repositories>
      <pluginRepositories>
        <pluginRepository>
          <id>machine</id>
          <url>@localRepositoryUrl@</url>
          <releases>
            <enabled>true</enabled>
            <checksumPolicy>ignore</checksumPolicy>
          </releases>
        </pluginRepository>
      </pluginRepositories>
    </profile>
  </profiles>
  <activeProfiles>
    <activeProfile>machine</activeProfile>
  </activeProfiles>
</settings>
