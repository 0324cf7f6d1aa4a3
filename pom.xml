<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.operatorlib</groupId>
    <artifactId>operator-lib-bom</artifactId>
    <version>0.8.0-SNAPSHOT</version>
    <relativePath>operator-lib/bom/pom.xml</relativePath>
  </parent>
  <artifactId>operator-lib-parent</artifactId>
  <packaging>pom</packaging>
  <name>operator-lib parent</name>
  <description>Kubernetes operators in Java that can be trusted: a reconciler is a function from what is observed to a plan.</description>

  <!-- in the order that keeps two cores busy: the longest modules as early as possible -->
  <modules>
    <module>operator-lib/bom</module>
    <module>tools/test-support</module>
    <module>operator-lib</module>
    <module>operator-lib-testing/apiserver</module>
    <module>operator-lib-testing/simulation</module>
    <module>operator-lib-testing/local-cluster</module>
    <module>etcd-operator</module>
    <module>operator-lib-testing</module>
    <module>postgres-operator-sketch</module>
    <module>operator-lib/engine-tests</module>
    <module>operator-lib/fabric8</module>
    <module>operator-lib/native</module>
    <module>operator-lib/spring-boot-starter</module>
    <module>operator-lib-testing/spring-boot-test</module>
    <module>operator-lib/archetype</module>
    <module>operator-lib-testing/crash-test</module>
    <module>operator-lib-testing/crash-test-shaded</module>
    <module>docs/examples</module>
    <module>etcd-operator/jobs</module>
    <module>etcd-operator/kubectl-etcd</module>
    <module>etcd-operator/demo</module>
    <module>etcd-operator/e2e</module>
    <module>tools/compatibility</module>
    <module>tools/benchmarks</module>
    <module>tools/benchmarks/etcd</module>
  </modules>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>

    <!-- protobuf uses sun.misc.Unsafe, of which Java complains -->
    <unsafe.allowed>--sun-misc-unsafe-memory-access=allow</unsafe.allowed>
    <archunit.version>1.5.1</archunit.version>
    <awssdk.version>2.61.10</awssdk.version>
    <azure-blob.version>12.37.3</azure-blob.version>
    <!-- 0.15 needs a newer protobuf than client-java brings -->
    <cel.version>0.14.0</cel.version>
    <checker-qual.version>4.5.0</checker-qual.version>
    <errorprone.version>2.54.0</errorprone.version>
    <!-- JOSDK is built with fabric8 7; with 8, operator-lib-fabric8 is tested too. 7.9.1 has no CRD generator -->
    <fabric8.version>7.9.0</fabric8.version>
    <google-api-client.version>2.9.4</google-api-client.version>
    <google-auth.version>1.61.0</google-auth.version>
    <google-storage.version>v1-rev20261117-2.9.4</google-storage.version>
    <!-- only an API to compile against: that of the oldest GraalVM for Java 25, 25.0 -->
    <graalvm.version>25.0.4</graalvm.version>
    <!-- 0.8.8 goes back to vertx-grpc 4.5.32, which does not resolve -->
    <jetcd.version>0.8.7</jetcd.version>
    <jimfs.version>1.3.2</jimfs.version>
    <josdk.version>5.5.0</josdk.version>
    <kotlin.version>2.5.0</kotlin.version>
    <!-- that of OkHttp's kotlin-stdlib: a user's framework selects that library, and may select an older one than the latest -->
    <kotlin-metadata.version>2.1.21</kotlin-metadata.version>
    <luaj.version>3.0.1</luaj.version>
    <micrometer.version>1.18.1</micrometer.version>
    <msal4j.version>1.26.1</msal4j.version>
    <netty.version>4.2.22.Final</netty.version>
    <nullaway.version>0.14.4</nullaway.version>
    <palantir-format.version>2.103.0</palantir-format.version>
    <jedis.version>8.0.2</jedis.version>
    <pgjdbc.version>42.7.15</pgjdbc.version>
    <picocli.version>4.7.7</picocli.version>
    <!-- that of its operator extension 7.7.3; the extension's 7.8.0 and the platform properties of Quarkus 4.0 do not resolve -->
    <quarkus.version>3.33.2</quarkus.version>
    <re2j.version>1.9</re2j.version>
    <spring-boot.version>4.2.1</spring-boot.version>

    <compiler-plugin.version>3.16.0</compiler-plugin.version>
    <exec-plugin.version>3.8.1</exec-plugin.version>
    <forbiddenapis.version>3.11</forbiddenapis.version>
    <jacoco.version>0.8.16</jacoco.version>
    <jar-plugin.version>3.5.1</jar-plugin.version>
    <jib.version>3.5.4</jib.version>
    <native-plugin.version>1.1.21</native-plugin.version>
    <resources-plugin.version>3.5.0</resources-plugin.version>
    <surefire.version>3.7.0</surefire.version>

    <!-- a library sets the name that its jar has on the module path -->
    <module.name/>

    <!-- of the images that -Pimage builds -->
    <image.architecture>${os.arch}</image.architecture>
    <!-- true in the modules that are not published -->
    <maven.deploy.skip>false</maven.deploy.skip>

    <!-- 4 for runs that are long enough for the optimizing compiler to pay off -->
    <test.jit.level>1</test.jit.level>
    <test.jit>-XX:TieredStopAtLevel=${test.jit.level}</test.jit>
    <!-- For simulations of a few minutes: the optimizing compiler with little inlining, which pays off after half a minute. -->
    <test.jit.simulations>-XX:MaxInlineLevel=3 -XX:FreqInlineSize=60 -XX:InlineSmallCode=500 -XX:-DoEscapeAnalysis -XX:LoopOptsCount=5 -XX:LoopUnrollLimit=0 -XX:Tier3DelayOn=1000</test.jit.simulations>

    <!-- Huge pages save a tenth of the processor time in a virtual machine. Where there are none, Java ignores the option. -->
    <test.memory>-XX:+UseTransparentHugePages -Xlog:pagesize=off -XX:MetaspaceSize=256m</test.memory>
    <!-- what tests print goes to target/surefire-reports/*-output.txt -->
    <test.quiet>true</test.quiet>
    <test.excluded>(large-only | slow) &amp; !short-case ${test.static}</test.excluded>
    <!-- empty where the tests with @StaticCheck run too -->
    <test.static>| static-check</test.static>
    <!-- for each test without a @Timeout: see testsupport.Deadlines -->
    <operatorlib.tests.deadlineSeconds>600</operatorlib.tests.deadlineSeconds>

    <!-- the agent of -Pcoverage is put here -->
    <argLine></argLine>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>io.netty</groupId>
        <artifactId>netty-bom</artifactId>
        <version>${netty.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>software.amazon.awssdk</groupId>
        <artifactId>bom</artifactId>
        <version>${awssdk.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>${junit.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>io.operatorlib</groupId>
        <artifactId>test-support</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.etcd</groupId>
        <artifactId>jetcd-core</artifactId>
        <version>${jetcd.version}</version>
      </dependency>
      <dependency>
        <groupId>io.micrometer</groupId>
        <artifactId>micrometer-core</artifactId>
        <version>${micrometer.version}</version>
      </dependency>
      <dependency>
        <groupId>io.micrometer</groupId>
        <artifactId>micrometer-registry-prometheus</artifactId>
        <version>${micrometer.version}</version>
      </dependency>
      <dependency>
        <groupId>io.opentelemetry</groupId>
        <artifactId>opentelemetry-sdk-testing</artifactId>
        <version>${opentelemetry.version}</version>
      </dependency>
      <dependency>
        <groupId>com.google.jimfs</groupId>
        <artifactId>jimfs</artifactId>
        <version>${jimfs.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.cel</groupId>
        <artifactId>cel</artifactId>
        <version>${cel.version}</version>
      </dependency>
      <dependency>
        <groupId>com.tngtech.archunit</groupId>
        <artifactId>archunit</artifactId>
        <version>${archunit.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <pluginManagement>
      <plugins>
        <!-- bound to no phase: .ci/run checks the format, which would take a tenth of mvn verify -->
        <plugin>
          <groupId>com.diffplug.spotless</groupId>
          <artifactId>spotless-maven-plugin</artifactId>
          <version>${spotless.version}</version>
          <configuration>
            <java>
              <palantirJavaFormat>
                <version>${palantir-format.version}</version>
              </palantirJavaFormat>
            </java>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-resources-plugin</artifactId>
          <version>${resources-plugin.version}</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>${compiler-plugin.version}</version>
          <configuration>
            <parameters>true</parameters>
            <annotationProcessorPaths>
              <path>
                <groupId>org.immutables</groupId>
                <artifactId>value</artifactId>
                <version>${immutables.version}</version>
              </path>
            </annotationProcessorPaths>
            <compilerArgs>
              <arg>-Xlint:auxiliaryclass,cast,deprecation,dep-ann,divzero,empty,fallthrough,finally,overloads,overrides,rawtypes,removal,static,try,unchecked,varargs</arg>
              <arg>-Werror</arg>
            </compilerArgs>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>${surefire.version}</version>
          <configuration>
            <trimStackTrace>false</trimStackTrace>
            <systemPropertyVariables>
              <junit.jupiter.execution.parallel.config.executor-service>FORK_JOIN_POOL</junit.jupiter.execution.parallel.config.executor-service>
              <operatorlib.tests.lock>shared</operatorlib.tests.lock>
              <operatorlib.tests.deadlineSeconds>${operatorlib.tests.deadlineSeconds}</operatorlib.tests.deadlineSeconds>
            </systemPropertyVariables>
            <redirectTestOutputToFile>${test.quiet}</redirectTestOutputToFile>
            <excludedGroups>${test.excluded}</excludedGroups>
            <!-- simulations compute all the time: throughput counts, and a tenth of it is in the collector -->
            <argLine>@{argLine} ${unsafe.allowed} ${test.memory} -Xms768m -XX:+UseParallelGC -XX:+UseCompactObjectHeaders ${test.jit} -XX:ReservedCodeCacheSize=240m -Dsun.net.httpserver.nodelay=true</argLine>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-failsafe-plugin</artifactId>
          <version>${surefire.version}</version>
          <configuration>
            <trimStackTrace>false</trimStackTrace>
            <systemPropertyVariables>
              <junit.jupiter.execution.parallel.config.executor-service>FORK_JOIN_POOL</junit.jupiter.execution.parallel.config.executor-service>
              <operatorlib.tests.lock>exclusive</operatorlib.tests.lock>
              <operatorlib.tests.deadlineSeconds>${operatorlib.tests.deadlineSeconds}</operatorlib.tests.deadlineSeconds>
            </systemPropertyVariables>
            <environmentVariables>
              <!-- kubectl, kube-apiserver and etcd live briefly here, and need not save memory -->
              <GOGC>400</GOGC>
            </environmentVariables>
            <!-- these tests wait for other programs, and end before the optimizing compiler pays off -->
            <argLine>@{argLine} ${unsafe.allowed} ${test.memory} -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Dsun.net.httpserver.nodelay=true</argLine>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-jar-plugin</artifactId>
          <version>${jar-plugin.version}</version>
          <configuration>
            <archive>
              <manifest>
                <addDefaultImplementationEntries>true</addDefaultImplementationEntries>
              </manifest>
              <manifestEntries>
                <Automatic-Module-Name>${module.name}</Automatic-Module-Name>
              </manifestEntries>
            </archive>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-invoker-plugin</artifactId>
          <version>3.11.0</version>
        </plugin>
        <plugin>
          <groupId>com.google.cloud.tools</groupId>
          <artifactId>jib-maven-plugin</artifactId>
          <version>${jib.version}</version>
        </plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>exec-maven-plugin</artifactId>
          <version>${exec-plugin.version}</version>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <!-- Programs run with all jars of a lib folder. After a git pull, those of the former version would be among them. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-clean-plugin</artifactId>
        <executions>
          <execution>
            <id>jars-of-other-versions</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>clean</goal>
            </goals>
            <configuration>
              <excludeDefaultDirectories>true</excludeDefaultDirectories>
              <filesets>
                <fileset>
                  <directory>${project.build.directory}</directory>
                  <includes>
                    <include>lib/operator-lib-*.jar</include>
                    <include>lib/etcd-operator-*.jar</include>
                    <include>image/root/app/lib/operator-lib-*.jar</include>
                  </includes>
                  <excludes>
                    <exclude>**/*-${project.version}.jar</exclude>
                  </excludes>
                </fileset>
              </filesets>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <executions>
          <execution>
            <id>machine</id>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <requireJavaVersion>
                  <version>[25,)</version>
                  <message>operator-lib needs a JDK 25 or newer, but Maven runs on ${java.version}. Set JAVA_HOME to the folder of such a JDK.</message>
                </requireJavaVersion>
                <requireMavenVersion>
                  <version>[3.10,)</version>
                </requireMavenVersion>
                <!-- no test dependency may lower a library below the version that users get -->
                <requireUpperBoundDeps>
                  <includes>
                    <include>io.kubernetes:client-java-api</include>
                    <include>com.google.code.gson:gson</include>
                    <include>com.squareup.okhttp3:okhttp-jvm</include>
                    <include>io.micrometer:micrometer-core</include>
                  </includes>
                </requireUpperBoundDeps>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- Java and images have different names for this architecture. -->
    <profile>
      <id>arm64</id>
      <activation>
        <os>
          <arch>aarch64</arch>
        </os>
      </activation>
      <properties>
        <image.architecture>arm64</image.architecture>
      </properties>
    </profile>
    <!-- Tests that -Dtest selects print to the console, and run even if they are @LargeOnly or @Slow. -->
    <profile>
      <id>selected-tests</id>
      <activation>
        <property>
          <name>test</name>
        </property>
      </activation>
      <properties>
        <test.quiet>false</test.quiet>
        <test.excluded/>
      </properties>
    </profile>

    <!-- The replay command of an inherited test names no class. -->
    <profile>
      <id>sim-replay</id>
      <activation>
        <property>
          <name>operatorlib.sim.replay</name>
        </property>
      </activation>
      <properties>
        <test.quiet>false</test.quiet>
        <test.excluded/>
      </properties>
    </profile>
    <profile>
      <id>chaos-replay</id>
      <activation>
        <property>
          <name>operatorlib.chaos.replay</name>
        </property>
      </activation>
      <properties>
        <test.quiet>false</test.quiet>
        <test.excluded/>
      </properties>
    </profile>

    <!-- Adds the classes named *IT: tests with real etcd, PostgreSQL, S3, kube-apiserver and other programs. -->
    <profile>
      <id>integration</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-failsafe-plugin</artifactId>
            <executions>
              <execution>
                <id>integration</id>
                <goals>
                  <goal>integration-test</goal>
                  <goal>verify</goal>
                </goals>
                <configuration>
                  <includes>
                    <include>**/*IT.java</include>
                  </includes>
                  <summaryFile>${project.build.directory}/failsafe-reports/failsafe-summary-integration.xml</summaryFile>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>

    <!-- Adds the classes named *E2E: the quickstart, the tutorials, the episodes and the sample applications. -->
    <profile>
      <id>e2e</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-failsafe-plugin</artifactId>
            <executions>
              <execution>
                <id>e2e</id>
                <goals>
                  <goal>integration-test</goal>
                  <goal>verify</goal>
                </goals>
                <configuration>
                  <includes>
                    <include>**/*E2E.java</include>
                  </includes>
                  <summaryFile>${project.build.directory}/failsafe-reports/failsafe-summary-e2e.xml</summaryFile>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>

    <!-- Of the classes named *Test, runs only the simulations that the gate adds to mvn verify, with small samples. -->
    <profile>
      <id>simulations</id>
      <properties>
        <test.excluded>short-case | slow</test.excluded>
      </properties>
      <build>
        <pluginManagement>
          <plugins>
            <plugin>
              <groupId>org.apache.maven.plugins</groupId>
              <artifactId>maven-surefire-plugin</artifactId>
              <configuration>
                <groups>large-only</groups>
                <reportNameSuffix>simulations</reportNameSuffix>
              </configuration>
            </plugin>
          </plugins>
        </pluginManagement>
      </build>
    </profile>

    <!-- Of the classes named *Test, runs only the slow simulations, and the large samples of seeds and crash points. -->
    <profile>
      <id>large</id>
      <properties>
        <test.excluded/>
      </properties>
      <build>
        <pluginManagement>
          <plugins>
            <plugin>
              <groupId>org.apache.maven.plugins</groupId>
              <artifactId>maven-surefire-plugin</artifactId>
              <configuration>
                <groups>(sampled | slow) &amp; !short-case</groups>
                <reportNameSuffix>large</reportNameSuffix>
                <systemPropertyVariables>
                  <operatorlib.samples.large>true</operatorlib.samples.large>
                </systemPropertyVariables>
              </configuration>
            </plugin>
          </plugins>
        </pluginManagement>
      </build>
    </profile>

    <!-- Every jar contains the licence. -->
    <profile>
      <id>licence</id>
      <activation>
        <file>
          <exists>${basedir}/src</exists>
        </file>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-resources-plugin</artifactId>
            <executions>
              <execution>
                <id>licence</id>
                <!-- this early, because the compiler warns if a module with only tests has no folder of classes -->
                <phase>process-resources</phase>
                <goals>
                  <goal>copy-resources</goal>
                </goals>
                <configuration>
                  <outputDirectory>${project.build.outputDirectory}/META-INF</outputDirectory>
                  <resources>
                    <resource>
                      <directory>${maven.multiModuleProjectDirectory}</directory>
                      <includes>
                        <include>LICENSE</include>
                      </includes>
                    </resource>
                  </resources>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>

    <!-- Adds sources and Javadoc to the profile of this name in the BOM. With -Dsources it is active alone. -->
    <profile>
      <id>release</id>
      <activation>
        <property>
          <name>sources</name>
        </property>
      </activation>
      <build>
        <plugins>
          <!-- no published POM refers to this one -->
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-deploy-plugin</artifactId>
            <inherited>false</inherited>
            <configuration>
              <skip>true</skip>
            </configuration>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-source-plugin</artifactId>
            <version>3.5.0</version>
            <executions>
              <execution>
                <id>sources</id>
                <goals>
                  <goal>jar-no-fork</goal>
                </goals>
                <configuration>
                  <forceCreation>true</forceCreation>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-javadoc-plugin</artifactId>
            <version>3.12.0</version>
            <executions>
              <execution>
                <id>javadoc</id>
                <goals>
                  <goal>jar</goal>
                </goals>
                <configuration>
                  <skip>${maven.deploy.skip}</skip>
                  <excludePackageNames>*.internal:*.internal.*</excludePackageNames>
                  <doclint>all,-missing</doclint>
                  <detectOfflineLinks>false</detectOfflineLinks>
                  <notimestamp>true</notimestamp>
                  <quiet>true</quiet>
                  <bottom>Apache License 2.0</bottom>
                  <legacyMode>true</legacyMode>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>

    <!-- Every crash point, and thousands of seeds. Add the profiles integration and e2e for their tests. -->
    <profile>
      <id>nightly</id>
      <properties>
        <test.excluded/>
        <operatorlib.tests.deadlineSeconds>86400</operatorlib.tests.deadlineSeconds>
        <test.jit.level>4</test.jit.level>
        <test.jit.simulations>-XX:TieredStopAtLevel=4</test.jit.simulations>
      </properties>
      <build>
        <pluginManagement>
          <plugins>
            <plugin>
              <groupId>org.apache.maven.plugins</groupId>
              <artifactId>maven-failsafe-plugin</artifactId>
              <configuration>
                <systemPropertyVariables>
                  <operatorlib.crd.migrated>5000</operatorlib.crd.migrated>
                  <operatorlib.crd.shapes>1000</operatorlib.crd.shapes>
                  <operatorlib.programs.real>50</operatorlib.programs.real>
                  <operatorlib.conversion.list>5000</operatorlib.conversion.list>
                  <operatorlib.episodes>200</operatorlib.episodes>
                  <operatorlib.mistakes.real>30</operatorlib.mistakes.real>
                  <operatorlib.continuous.whole>true</operatorlib.continuous.whole>
                  <operatorlib.defragmentation.mebibytes>256</operatorlib.defragmentation.mebibytes>
                  <operatorlib.integrity.all>true</operatorlib.integrity.all>
                  <!-- the gate upgrades with Helm 4 -->
                  <operatorlib.upgrade.helm3>true</operatorlib.upgrade.helm3>
                  <operatorlib.recoveries>50</operatorlib.recoveries>
                  <operatorlib.postgres.whole>true</operatorlib.postgres.whole>
                  <operatorlib.postgres.episodes>50</operatorlib.postgres.episodes>
                </systemPropertyVariables>
              </configuration>
            </plugin>
            <plugin>
              <groupId>org.apache.maven.plugins</groupId>
              <artifactId>maven-surefire-plugin</artifactId>
              <configuration>
                <systemPropertyVariables>
                  <operatorlib.samples.large>true</operatorlib.samples.large>
                  <operatorlib.crd.migrated>5000</operatorlib.crd.migrated>
                  <operatorlib.crd.races>3000</operatorlib.crd.races>
                  <operatorlib.programs>1000</operatorlib.programs>
                  <operatorlib.crd.shapes>1000</operatorlib.crd.shapes>
                  <operatorlib.elector.seeds>10000</operatorlib.elector.seeds>
                  <operatorlib.seeds.engine>10000</operatorlib.seeds.engine>
                  <operatorlib.seeds.informer>10000</operatorlib.seeds.informer>
                  <operatorlib.seeds.references>100</operatorlib.seeds.references>
                  <operatorlib.shards.seeds>60</operatorlib.shards.seeds>
                  <operatorlib.plans.sequences>600</operatorlib.plans.sequences>
                  <operatorlib.expiry.seeds>10000</operatorlib.expiry.seeds>
                  <operatorlib.sim.every>1</operatorlib.sim.every>
                  <operatorlib.sim.runs>single</operatorlib.sim.runs>
                  <operatorlib.mistakes.every>1</operatorlib.mistakes.every>
                  <operatorlib.guidelines.every>12</operatorlib.guidelines.every>
                  <operatorlib.sim.seeds>20</operatorlib.sim.seeds>
                  <operatorlib.chaos.seeds>1000</operatorlib.chaos.seeds>
                  <operatorlib.chaos.seeds.etcd>10000</operatorlib.chaos.seeds.etcd>
                  <operatorlib.chaos.seeds.etcd-upgraded>10000</operatorlib.chaos.seeds.etcd-upgraded>
                  <operatorlib.chaos.seeds.etcd-restored>10000</operatorlib.chaos.seeds.etcd-restored>
                  <operatorlib.chaos.seeds.postgres>100</operatorlib.chaos.seeds.postgres>
                  <operatorlib.blind.whole>true</operatorlib.blind.whole>
                  <operatorlib.conversion.objects>10000</operatorlib.conversion.objects>
                  <operatorlib.conversion.list>5000</operatorlib.conversion.list>
                  <operatorlib.webhook.malformed>10000</operatorlib.webhook.malformed>
                </systemPropertyVariables>
              </configuration>
            </plugin>
          </plugins>
        </pluginManagement>
      </build>
    </profile>

    <!-- With -Dlint, as in the gate: Error Prone for all sources, NullAway for the main ones, and the tests with @StaticCheck. -->
    <profile>
      <id>lint</id>
      <activation>
        <property>
          <name>lint</name>
        </property>
      </activation>
      <properties>
        <test.static/>
        <!-- matters of style -->
        <errorprone.style>-Xep:BoxingComparator:OFF -Xep:EffectivelyPrivate:OFF -Xep:InlineMeSuggester:OFF -Xep:InvalidBlockTag:OFF -Xep:MissingSummary:OFF -Xep:SameNameButDifferent:OFF -Xep:StringSplitter:OFF</errorprone.style>
        <!-- the most expensive checks for libraries and annotations that this project does not use -->
        <errorprone.unused>-Xep:ASTHelpersSuggestions:OFF -Xep:DirectInvocationOnMock:OFF -Xep:FutureTransformAsync:OFF -Xep:InlineMeValidator:OFF -Xep:RedundantSetterCall:OFF -Xep:RestrictedApi:OFF -Xep:TruthIncompatibleType:OFF</errorprone.unused>
        <errorprone>-Xplugin:ErrorProne -XepDisableWarningsInGeneratedCode -XepOpt:NullAway:OnlyNullMarked=true -Xep:JavaTimeDefaultTimeZone:ERROR ${errorprone.style} ${errorprone.unused}</errorprone>
      </properties>
      <build>
        <pluginManagement>
          <plugins>
            <plugin>
              <groupId>org.apache.maven.plugins</groupId>
              <artifactId>maven-compiler-plugin</artifactId>
              <configuration>
                <annotationProcessorPaths combine.children="append">
                  <path>
                    <groupId>com.google.errorprone</groupId>
                    <artifactId>error_prone_core</artifactId>
                    <version>${errorprone.version}</version>
                  </path>
                  <path>
                    <groupId>com.uber.nullaway</groupId>
                    <artifactId>nullaway</artifactId>
                    <version>${nullaway.version}</version>
                  </path>
                </annotationProcessorPaths>
                <compilerArgs combine.children="append">
                  <arg>-XDcompilePolicy=simple</arg>
                  <arg>--should-stop=ifError=FLOW</arg>
                  <arg>-XDaddTypeAnnotationsToSymbol=true</arg>
                </compilerArgs>
              </configuration>
              <executions>
                <execution>
                  <id>default-compile</id>
                  <configuration>
                    <compilerArgs combine.children="append">
                      <arg>${errorprone} -Xep:NullAway:ERROR</arg>
                    </compilerArgs>
                  </configuration>
                </execution>
                <execution>
                  <id>default-testCompile</id>
                  <configuration>
                    <compilerArgs combine.children="append">
                      <arg>${errorprone} -Xep:NullAway:OFF</arg>
                    </compilerArgs>
                  </configuration>
                </execution>
              </executions>
            </plugin>
          </plugins>
        </pluginManagement>
      </build>
    </profile>

    <!-- The code coverage of the tests, as a page in each module's target/site/jacoco. Counting slows simulations by a sixth. -->
    <profile>
      <id>coverage</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.jacoco</groupId>
            <artifactId>jacoco-maven-plugin</artifactId>
            <version>${jacoco.version}</version>
            <executions>
              <execution>
                <id>agent</id>
                <goals>
                  <goal>prepare-agent</goal>
                </goals>
                <configuration>
                  <!-- counting in others' code took a third of the simulation's time -->
                  <includes>
                    <include>io.operatorlib.*</include>
                  </includes>
                </configuration>
              </execution>
              <execution>
                <id>report</id>
                <phase>verify</phase>
                <goals>
                  <goal>report</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
