plugins {
    application
}

application {
    mainClass = "com.example.greeting.GreetingOperator"
}

// region dependencies
repositories {
    mavenLocal { content { includeGroup("io.operatorlib") } }
    mavenCentral()
}

dependencies {
    implementation(platform("io.operatorlib:operator-lib-bom:0.8.0-SNAPSHOT"))
    implementation("io.operatorlib:operator-lib")
    runtimeOnly("ch.qos.logback:logback-classic")
    testImplementation("io.operatorlib:operator-lib-testing")
    testImplementation("org.junit.jupiter:junit-jupiter")
    testImplementation("org.assertj:assertj-core")
    testRuntimeOnly("org.junit.platform:junit-platform-launcher")
}

tasks.test {
    useJUnitPlatform()
}
// endregion
