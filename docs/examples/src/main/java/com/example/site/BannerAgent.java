// region banner-agent
package com.example.site;

import io.operatorlib.OperatorEnvironment;
import io.operatorlib.ResourceKey;
import io.operatorlib.agent.Agent;
import io.operatorlib.agent.AgentConfig;
import io.operatorlib.agent.Agents;
import io.operatorlib.spi.Scheduler;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** Runs beside the web server in its pod, and keeps a banner in the folder that the server serves. */
final class BannerAgent implements Agent {
    /** The configuration that the operator writes for the agents of a Site. */
    record Banner(long revision, String text) {}

    /** The state that an agent reports. */
    record State(long revision) {}

    static final int PORT = 8081;
    private static final Duration CHECK = Duration.ofMinutes(1);

    private final Path file;
    private final Scheduler.Gate wake;
    private final AgentConfig<Banner> config;
    private volatile long written;
    private volatile boolean ending;

    BannerAgent(OperatorEnvironment environment, ResourceKey map, Path file) {
        this.file = file;
        this.wake = environment.scheduler().gate();
        this.config = AgentConfig.follow(environment, map, Banner.class, Banner::revision, wake::open);
    }

    @Override
    public void run() throws InterruptedException {
        while (!ending) {
            long ticket = wake.ticket();
            config.latest().filter(banner -> banner.revision() > written).ifPresent(this::write);
            wake.await(ticket, CHECK);
        }
    }

    private void write(Banner banner) {
        try {
            Files.writeString(file, banner.text());
            written = banner.revision();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + file, e);
        }
    }

    @Override
    public void stop() {
        ending = true;
        wake.open();
    }

    @Override
    public Optional<State> state(long revision) {
        config.expect(revision);
        return written == 0 ? Optional.empty() : Optional.of(new State(written));
    }

    @Override
    public boolean ready() {
        return written > 0;
    }

    @Override
    public boolean alive() {
        return true;
    }

    static void main() throws InterruptedException {
        var environment = OperatorEnvironment.detect();
        var map = new ResourceKey(System.getenv("POD_NAMESPACE"), System.getenv("BANNER"));
        var agent = new BannerAgent(environment, map, Path.of("/www/banner.txt"));
        var address = new InetSocketAddress(System.getenv("POD_IP"), PORT);
        Agents.run(agent, System.getenv("POD_NAME"), address, environment.scheduler(), System.getenv("AGENT_TOKEN"));
    }
}
// endregion
